import assert from 'node:assert/strict'
import type { Rejection } from '../../src/hub/rejection.ts'
import { buildAssembly, type StoredAssembly } from '../../src/meeting/assembly/state.ts'
import type { Assembly } from '../../src/meeting/model/assembly.ts'
import type { Change } from '../../src/meeting/model/change.ts'
import type { Poll, PackedPoll } from '../../src/meeting/model/poll.ts'
import type { Attendee, Meeting } from '../../src/meeting/model/view.ts'
import type { Credential } from '../../src/meeting/commands/attendance.ts'
import { withAwaited } from '../../src/meeting/commands/awaited.ts'
import { crowdOf } from '../../src/meeting/commands/crowd.ts'
import type { LineDraft } from '../../src/meeting/model/lines.ts'
import { saidIn } from '../../src/meeting/model/uncoded.ts'
import { refusalCodes } from '../../src/meeting/model/refusal-codes.ts'
import { refuse } from '../../src/meeting/model/rejections.ts'
import { unpackPoll } from '../../src/meeting/voting/poll.ts'

/** Builds a connected attendee, identifiable by name. Only Ada is an admin. */
export function attendeeOf(id: number, changes: Partial<Attendee> = {}): Attendee {
  return {
    id,
    name: ['Ada', 'Bob', 'Eve', 'Dan'][id - 1] ?? `Member ${id}`,
    color: String(id % 10),
    admin: id === 1,
    proxyName: null,
    key: `key of ${id}`,
    remote: `192.0.2.${id}`,
    presence: { type: 'here', subscriber: 100 + id },
    revision: 0,
    ...changes,
  }
}

export const ada: Attendee = attendeeOf(1)
export const bob: Attendee = attendeeOf(2)
export const eve: Attendee = attendeeOf(3)
export const dan: Attendee = attendeeOf(4)

/** Returns the attendee as away, with `until` as the deadline to reconnect. */
export const away = (attendee: Attendee, until: number): Attendee => ({
  ...attendee,
  presence: { type: 'away', until },
})

/** Builds an open meeting of Ada, Bob and Eve at revision 10, with nothing in progress. */
export function meetingOf(
  changes: Partial<Omit<Meeting, 'attendees' | 'departed' | 'banned' | 'awaited'>> & {
    attendees?: Attendee[]
    departed?: { who: Attendee; lostAt: number | null }[]
    banned?: number[]
  } = {},
): Meeting {
  const { attendees = [ada, bob, eve], departed = [], banned = [], ...others } = changes
  return withAwaited({
    id: 7,
    name: 'Assembly',
    state: 'open',
    crowd: crowdOf(5000),
    poll: null,
    endedPolls: new Map(),
    result: null,
    done: new Map(),
    forwarded: new Map(),
    lastLine: { id: 0, time: null },
    revision: 10,
    stateRevision: 0,
    banRevision: 0,
    followed: { fingerprint: '', revision: -1 },
    ...others,
    attendees: new Map(attendees.map((one) => [one.id, structuredClone(one)])),
    departed: new Map(
      departed.map(({ who: { id, name, color, admin, remote }, lostAt }) => [
        id,
        { id, name, color, admin, remote, lostAt },
      ]),
    ),
    banned: new Set(banned),
  })
}

/** Builds an assembly with a fixed roll, which is empty unless one is given. */
export const assemblyWith = (given: Pick<StoredAssembly, 'rules'> & Partial<StoredAssembly>): Assembly =>
  buildAssembly({ isFixed: true, recorded: true, roll: [], mandates: [], questions: [], ...given }, 0, 0)

/** A poll that ends at 100,000. `votes` maps each member to an answer's index. With `assembly` rules decide it. */
export const teaPoll = (
  votes: [member: number, answer: number][] = [],
  {
    assembly,
    ...changes
  }: Partial<Pick<Poll, 'id' | 'question' | 'answers' | 'endsAt'> & Pick<PackedPoll, 'assembly'>> = {},
): Poll => {
  const asked = { id: 5, question: 'Tea or coffee?', answers: ['Tea', 'Coffee'], endsInMs: 100_000 }
  return { ...unpackPoll({ ...asked, votes, ...(assembly && { assembly }) }, null, 0), ...changes }
}

/** Returns the stored credential of an attendee who may join the open meeting. */
export function credentialOf(attendee: Attendee, changes: Partial<Credential> = {}): Credential {
  const { id, name, color, admin, proxyName } = attendee
  return {
    id,
    name,
    color,
    admin,
    proxyName,
    key: `key of ${id}`,
    meeting: 7,
    allowRejoin: true,
    attends: false,
    banned: false,
    state: 'open',
    startsInMs: 0,
    ...changes,
  }
}

/** Asserts that the decision is a change, and returns it. */
export function outcomeOf(decided: Change | Rejection | null): Change {
  assert.ok(decided && 'write' in decided, `decided: ${JSON.stringify(decided)}`)
  return decided
}

/** The system line with this English. */
export const system = (text: string): LineDraft => ({ sender: null, text, ...saidIn(text) }) as LineDraft

/** The refusal with this English, which has no values but a field's name. */
export function refusalOf(text: string): Rejection {
  const [code] = Object.entries(refusalCodes).find(([, { english }]) => english === text) ?? []
  return code ? refuse(code as 'noPoll') : refuse('invalid', { field: text.replace('Invalid ', '') })
}

/** Runs `decide`, which must not change the view. */
export function withoutMutation<Outcome>(meeting: Meeting, decide: (meeting: Meeting) => Outcome): Outcome {
  const before = structuredClone(meeting)
  const outcome = decide(meeting)
  assert.deepEqual(meeting, before, 'a decision has changed the view')
  return outcome
}

/** Returns the texts of consecutive unmasked text frames (RFC 6455, 5.2). */
export function textsOf(bytes: Buffer): string[] {
  const texts: string[] = []
  for (let at = 0; at < bytes.length;) {
    assert.equal(bytes[at], 0x81)
    const short = bytes.readUInt8(at + 1)
    const begin = at + (short === 127 ? 10 : short === 126 ? 4 : 2)
    const length =
      short === 127
        ? Number(bytes.readBigUInt64BE(at + 2))
        : short === 126
          ? bytes.readUInt16BE(at + 2)
          : short
    at = begin + length
    texts.push(bytes.toString('utf8', begin, at))
  }
  return texts
}
