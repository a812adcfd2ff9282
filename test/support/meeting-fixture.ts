import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import type { Sql } from 'postgres'
import { setTimeout as wait } from 'node:timers/promises'
import { createAssociation, createMeeting } from './database.ts'
import type { TestUser, MeetingOptions, TestMeeting } from './database.ts'
import { join } from './meeting-client.ts'
import type { Frame, JoinOptions, Line, Member, PollState, Target } from './meeting-client.ts'
import { until } from './until.ts'
import { Deadline } from './timeouts.ts'

export type MeetingFixtureOptions = Omit<MeetingOptions, 'members' | 'admins' | 'proxynames'> & {
  /** The number of admins. They are the first members. */
  admins?: number
}

/**
 * A meeting with its own members, identified here by index. Member 0 is the chair, unless there are no
 * admins.
 */
export class MeetingFixture {
  readonly members: TestUser[]
  readonly #sql: Sql
  readonly #target: Target
  readonly #meeting: TestMeeting

  constructor(sql: Sql, target: Target, members: TestUser[], meeting: TestMeeting) {
    this.#sql = sql
    this.#target = target
    this.members = members
    this.#meeting = meeting
  }

  get id(): number {
    return this.#meeting.id
  }

  /** The member's user id, which identifies them in all frames. */
  user(index: number): number {
    return this.#testUser(index).id
  }

  name(index: number): string {
    return this.#testUser(index).name
  }

  key(index: number): string {
    return this.#meeting.keys.get(this.user(index)) ?? ''
  }

  keyId(index: number): number {
    return this.#meeting.keyIds.get(this.user(index)) ?? -1
  }

  /** Connects, without waiting for the join. */
  connect(index: number, options: JoinOptions = {}): Promise<Member> {
    return join(this.#target, this.id, this.key(index), options)
  }

  /** Connects and waits until the member has joined. */
  async join(index: number, options: JoinOptions = {}): Promise<Member> {
    const member = await this.connect(index, options)
    await member.next('messages')
    return member
  }

  /** Joins these members one after another, and waits until each knows of all the others. */
  async joinAll<const Indexes extends number[]>(
    ...indexes: Indexes
  ): Promise<{ [Place in keyof Indexes]: Member }> {
    const joined: Member[] = []
    for (const index of indexes) joined.push(await this.join(index))
    const last = await joined.at(-1)?.next('message')
    for (const member of joined) await member.line(last?.data.message ?? '')
    return joined as { [Place in keyof Indexes]: Member }
  }

  /** The record as it is stored. */
  async record(): Promise<{ id: number; text: string; sender: number | null }[]> {
    const sql = this.#sql
    return await sql<{ id: number; text: string; sender: number | null }[]>`
      select id, message as text, sender_id sender from membership_meetingmessagelog
      where meeting_id = ${this.id} order by id`
  }

  /** Returns the record's texts, without the markers of `settle`. */
  async texts(): Promise<string[]> {
    return (await this.record()).map(({ text }) => text).filter((text) => !isMark(text))
  }

  /** The state as it is stored: 0 pending, 1 open, 2 finished, 3 closed. */
  async state(): Promise<number | undefined> {
    const sql = this.#sql
    const [row] = await sql<{ state: number }[]>`select state from membership_meeting where id = ${this.id}`
    return row?.state
  }

  #testUser(index: number): TestUser {
    const testUser = this.members[index]
    if (!testUser) throw new Error(`the meeting has ${this.members.length} members, there is no ${index}`)
    return testUser
  }
}

export async function createMeetingFixture(
  sql: Sql,
  target: Target,
  size: number,
  { admins = 1, ...options }: MeetingFixtureOptions = {},
): Promise<MeetingFixture> {
  const members = await createAssociation(sql, size)
  const meeting = await createMeeting(sql, { ...options, members, admins: members.slice(0, admins) })
  return new MeetingFixture(sql, target, members, meeting)
}

const isMark = (text: string): boolean => text.startsWith('mark ')

/** Asserts that a member can join a meeting at the target and speak. */
export async function serves(sql: Sql, target: Target): Promise<void> {
  const meeting = await createMeetingFixture(sql, target, 1)
  const member = await meeting.join(0)
  await settle(member)
  await member.close()
}

/** Waits until everybody has all earlier frames, by sending a marker line from `speaker`. */
export async function settle(speaker: Member, ...others: Member[]): Promise<void> {
  const mark = `mark ${randomUUID()}`
  speaker.say(mark)
  for (const member of [speaker, ...others]) await member.line(mark)
}

/** Returns the frames that `watcher` receives during `action`. A line from `speaker` marks the end. */
export async function toldDuring(
  speaker: Member,
  watcher: Member,
  action: () => Promise<unknown>,
): Promise<Frame[]> {
  await settle(speaker, watcher)
  const from = watcher.frames.length
  await action()
  await settle(speaker, watcher)
  return watcher.frames.slice(from).filter((frame) => frame.type !== 'message' || !isMark(frame.data.message))
}

/** Waits for the next poll that a member receives and that satisfies `predicate`. */
export async function shown(
  member: Member,
  predicate: (poll: PollState) => boolean = () => true,
): Promise<PollState> {
  const { data } = await member.next('poll', ({ data }) => data !== null && predicate(data))
  assert.ok(data)
  return data
}

let addresses = 0

/**
 * Returns options for a fresh client address behind a proxy, because repeated failures from one address are delayed.
 */
export function elsewhere(): JoinOptions {
  const n = ++addresses
  return { headers: { 'x-forwarded-for': `203.0.${n >> 8}.${n & 255}` } }
}

/** Returns the text with which the server permanently disconnects a member. */
export async function disconnectText(member: Member): Promise<string> {
  const { data } = await member.next('disconnect')
  await until('the connection ends after the word', () => member.isClosed)
  const { code } = await member.closed
  assert.equal(code, 1006, 'the stock page takes any close frame as final, so there is none')
  assert.equal(member.frames.at(-1)?.type, 'disconnect', 'nothing comes after it')
  return data.message
}

/** Returns the server's response to a new connection. Fails if there is none. */
export async function answerTo(member: Member): Promise<'entered' | 'refused' | 'dropped'> {
  for (const deadline = new Deadline(10_000); !deadline.isOver; await wait(5)) {
    if (member.frames.some(({ type }) => type === 'messages')) return 'entered'
    if (member.frames.some(({ type }) => type === 'disconnect')) return 'refused'
    if (member.isClosed) return 'dropped'
  }
  throw new Error(`neither let in nor refused nor dropped: ${JSON.stringify(member.frames)}`)
}

/** Extracts the lines from frames. */
export function linesOf(frames: Frame[]): Line[] {
  return frames.flatMap((frame) => (frame.type === 'message' ? [frame.data] : []))
}
