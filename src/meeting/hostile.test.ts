import assert from 'node:assert/strict'
import { test } from 'node:test'
import { wildText } from '../../test/support/hostile.ts'
import { casesOf, isLong, isQuick } from '../../test/support/long-form.ts'
import { Random } from '../../test/support/random.ts'
import { secretRules } from '../../test/support/secret-vote.ts'
import { assemblyWith, attendeeOf, meetingOf } from '../../test/support/view.ts'
import { isRejection } from '../hub/rejection.ts'
import { countAssembly } from './assembly/state.ts'
import { toBase64url } from './parts/ballot/texts.ts'
import type { Meeting } from './model/view.ts'
import { isQuestion, parseRequest } from './commands/protocol.ts'
import type { CommandJob } from './commands/jobs.ts'
import { decideRun, type MeetingDecision, factsOf } from './commands/batch.ts'
import type { Command, V1Command } from './commands/commands.ts'
import { due } from './commands/due.ts'
import { apply } from './commands/view.ts'

const meetings = isLong ? 40 : casesOf(3)
const users = [1, 2, 3, 4, 5, 6]
const roll = users.map((id): [number, string, boolean] => [id, `Member ${id}`, false])
const timing = { graceMs: 0, joinWindowMs: null, closeAfterMs: 0 }

/** Returns an open assembly whose second member is a teller. */
function openMeeting(): Meeting {
  const parts = { office: [{ user: 2, name: 'Bob', role: 'teller' as const }] }
  const meeting = meetingOf({
    assembly: assemblyWith({ rules: secretRules, roll, parts }),
    attendees: users.map((id) => attendeeOf(id, { admin: id < 3 })),
  })
  countAssembly(meeting, 0)
  return meeting
}

/** Simulates the commit of a decision. */
function carryOut(meeting: Meeting, decision: Pick<MeetingDecision, 'write' | 'facts'>, now: number): void {
  const { write } = decision
  const isSecret = write?.openPoll?.assembly?.terms.mode === 'secret'
  const key = toBase64url(new Uint8Array(294).fill(255))
  const committed = write && {
    lines: [],
    poll: write.openPoll ? { id: now, endsInMs: write.openPoll.minutes * 60_000 } : null,
    roll,
    ...(isSecret && { keys: { key, stampKey: key, keyHash: '' } }),
    signed: write.ballot?.papers?.map(({ blinded }) => blinded) ?? [],
  }
  for (const fact of factsOf(meeting, decision, committed)) apply(meeting, fact, now)
}

/** Picks an authorized sender: anybody else is refused before the command is examined. */
function whoMay(command: Command | V1Command, random: Random): number {
  if (command.type !== 'ballot') return random.pick(users)
  const asked = command.command
  if (asked.type === 'drawPaper') return isRejection(asked.paper) ? 1 : asked.paper.member
  return asked.type === 'openUrn' ? 1 : 2
}

test('any command in an assembly is either done or refused, even in secret votes that tellers seal and sign', () => {
  const done = new Set<string>()
  for (let seed = 0; seed <= meetings; seed++) {
    const random = new Random(seed)
    const meeting = openMeeting()
    for (let n = 1; n <= 5000 && meeting.state === 'open'; n++) {
      const now = n * 1000
      const known = { users, question: meeting.poll?.question ?? '', poll: meeting.poll?.id ?? 0 }
      const { command } = parseRequest(wildText(random, { ...known, isAssembly: true }), true)
      if (command === null || isRejection(command) || isQuestion(command)) continue
      // These commands would end the meeting and its questions too soon.
      if (command.type === 'finish' || command.type === 'kick' || command.type === 'abortPoll') continue
      if (command.type === 'endPoll' && meeting.poll?.secret?.phase === 'papers') continue
      // With members on paper too few would be left for a secret vote, so only the last meeting has a hall.
      if (command.type === 'part' && command.part === 'hall' && seed < meetings) continue
      const member = random.chance(0.8) ? whoMay(command, random) : random.pick(users)
      const job: CommandJob = { type: 'command', subscriber: 100 + member, member, command, id: null }
      const decision = decideRun(meeting, [job], now, timing)
      carryOut(meeting, decision, now)
      const name = 'command' in command && 'type' in command.command ? command.command.type : command.type
      if (!decision.answers.some(({ type }) => type === 'rejected')) done.add(name)
      done.add(meeting.poll?.secret?.phase ?? '')
      const next = due(meeting, now, new Map(), { of: (all) => all }, 0)
      if (next) carryOut(meeting, next.change, now)
    }
  }
  if (isQuick) return
  const expected = ['sealUrn', 'drawPaper', 'countersign', 'urn', 'nominate', 'stand', 'checkin']
  assert.deepEqual(
    expected.filter((name) => !done.has(name)),
    [],
  )
})
