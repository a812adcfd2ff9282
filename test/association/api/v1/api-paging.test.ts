import assert from 'node:assert/strict'
import { test } from 'node:test'
import { decide } from '../../../support/decisions.ts'
import { motion } from '../../../support/long-vote.ts'
import { connectProgram } from '../../../support/program.ts'
import { sharedAssociation } from '../../../support/shared-association.ts'

test('decisions that are added or erased between two pages make none repeat or go missing', async () => {
  const club = await sharedAssociation()
  const [chair] = await club.addMembers([{ name: 'Ada' }])
  const program = await connectProgram(club, 'Website')
  const hold = (...subjects: string[]) =>
    decide(club, { chair, questions: subjects.map((one) => motion(one)) }, [])
  await hold('D', 'E', 'F', 'G')
  const newer = await hold('A', 'B', 'C')
  const first = await program.ok('GET', '/decisions?limit=3')
  await club.ok('DELETE', `/meetings/${newer.id}`)
  const second = await program.ok('GET', `/decisions?limit=2&cursor=${first.next}`)
  assert.deepEqual(
    second.decisions.map(({ subject }) => subject),
    ['D', 'E'],
  )
  await hold('X')
  const third = await program.ok('GET', `/decisions?limit=2&cursor=${second.next}`)
  assert.deepEqual([third.decisions.map(({ subject }) => subject), third.next], [['F', 'G'], null])
})
