import assert from 'node:assert/strict'
import { test } from 'node:test'
import { agendaLines } from '../record/lines/agenda.ts'
import { assemblyLines } from '../record/lines/assembly.ts'
import { electionLines } from '../record/lines/election.ts'
import { isForAdmins } from './crowd.ts'

test('no name or title can cause a line with a vote’s keys, a result or an item to be hidden from a crowd', () => {
  const said = Object.keys({ ...agendaLines, ...assemblyLines, ...electionLines })
    .filter((line) => !line.startsWith('{}'))
    .map((line) => line.replaceAll('{}', 'Ada voted No').replaceAll('#', '3'))
  const votes = ['Ada voted No', 'Theo voted for Ada: No']
  assert.deepEqual(
    [...said, ...votes].filter((message) => isForAdmins({ from: -1, message })),
    votes,
  )
})
