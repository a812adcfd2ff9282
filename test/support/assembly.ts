import assert from 'node:assert/strict'
import type { Sql } from 'postgres'
import type { PartEvents } from '../../src/meeting/assembly/data.ts'
import type { Rules } from '../../src/meeting/assembly/rules.ts'
import type { Frame, Member } from './meeting-client.ts'
import type { MeetingFixture } from './meeting-fixture.ts'
import { until } from './until.ts'

/** Half of the members are a quorum, the chair decides a tie, and statutes need two thirds. */
export const houseRules: Rules = {
  version: 1,
  preset: null,
  source: '',
  quorum: { at: 'vote', need: [1, 2], atLeast: true, represented: true },
  call: 1,
  firstCall: null,
  secondCall: null,
  mandates: { allowed: true, perHolder: 2, until: 'end', presence: 'suspends' },
  latecomersVote: true,
  majorities: {
    ordinary: { base: 'decided', need: [1, 2], atLeast: false, tie: 'chair' },
    statutes: { base: 'decided', need: [2, 3], atLeast: true, tie: 'fails' },
  },
}

/** Makes these the only members entitled to vote: paid up, and on the meeting's list. */
export async function enroll(sql: Sql, meeting: MeetingFixture, indexes: readonly number[]): Promise<void> {
  const members = indexes.map((index) => meeting.user(index))
  await sql`update membership_member set paiduntil = '2999-12-31' where user_id = any(${members}::bigint[])`
  await sql`update membership_meeting set allmembers = false where id = ${meeting.id}`
  await sql`
    insert into membership_meeting_members (meeting_id, member_id)
    select ${meeting.id}, member from unnest(${members}::bigint[]) member`
}

let asked = 0

/** Sends a `plenum.v1` command and waits for its reply: 'done', or the reason for refusal. */
export async function ask(member: Member, command: object): Promise<string> {
  const id = `ask-${++asked}`
  member.send({ ...command, id })
  const isAnswer = (frame: Frame): boolean =>
    (frame.type === 'ack' && frame.data.id === id) || (frame.type === 'error' && frame.id === id)
  await until(`an answer to ${JSON.stringify(command)}`, () => member.frames.some(isAnswer))
  const answer = member.frames.find(isAnswer)
  return answer?.type === 'error' ? answer.msg : 'done'
}

/** Waits for a matching event from an assembly part, such as the offices. It may have arrived already. */
export async function toldOf<Name extends keyof PartEvents>(
  member: Member,
  name: Name,
  is: (data: PartEvents[Name]) => boolean = () => true,
): Promise<PartEvents[Name]> {
  const find = (): PartEvents[Name] | undefined =>
    (member.frames as readonly { type: string; data?: unknown }[])
      .filter(({ type }) => type === name)
      .map(({ data }) => data as PartEvents[Name])
      .find(is)
  await until(`${name} for a member`, () => find() !== undefined)
  const found = find()
  assert.ok(found)
  return found
}
