import assert from 'node:assert/strict'
import { test } from 'node:test'
import { casesOf } from '../../../../test/support/long-form.ts'
import { seed } from '../../../../test/support/random.ts'
import { SeededAssembly } from '../../../../test/support/seeded-assembly.ts'
import { attendeeOf, credentialOf } from '../../../../test/support/view.ts'
import { clerkIdOf } from '../../../secretariat/organiser-id.ts'

const clerk = clerkIdOf(1)
const ofDesk = [
  'open',
  'newpoll',
  'checkin',
  'mandate',
  'papercount',
  'confirmcount',
  'adopt',
  'openurn',
  'endpoll',
  'abortpoll',
  'tiebreak',
]

/** The chair's commands come from `desk`. A clerk there also tries to vote. */
class DelegatedAssembly extends SeededAssembly {
  readonly results: unknown[] = []

  playAt(desk: number): unknown[] {
    const { meeting } = this
    const ask = meeting.ask.bind(meeting)
    const credential = credentialOf(attendeeOf(clerk), { admin: true, isOrganiser: true, state: 'pending' })
    if (desk === clerk)
      meeting.run({ type: 'join', subscriber: 100 + clerk, first: 0, remote: '', gone: false, credential })
    meeting.ask = (member, frame) => {
      if (frame.type === 'open') meeting.view.assembly.admins = [1]
      if (desk === clerk && ['vote', 'paper', 'object'].includes(frame.type))
        for (const whose of [{}, { for: member }]) assert.notEqual(ask(clerk, { ...frame, ...whose }), 'done')
      return ask(member === 1 && ofDesk.includes(frame.type) ? desk : member, frame)
    }
    return this.play().results
  }

  override moreRules(): object {
    return { castingVoteOnly: this.random.chance(0.5) }
  }

  override checkResult({ census, outcome }): void {
    this.results.push({ census, outcome })
  }
}

test('a seeded assembly has the same attendance and results when a clerk runs it', () => {
  let compared = 0
  for (let n = seed; n < seed + casesOf(12); n++) {
    const results = new DelegatedAssembly(n).playAt(1)
    assert.deepEqual(new DelegatedAssembly(n).playAt(clerk), results, `seed ${n}`)
    compared += results.length
  }
  assert.ok(compared > casesOf(12))
})
