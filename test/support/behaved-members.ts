import assert from 'node:assert/strict'
import type { TestUser, TestMeeting } from './database.ts'
import { join } from './meeting-client.ts'
import type { Member } from './meeting-client.ts'
import type { Plenum } from './server.ts'

/** Well-behaved members who talk and vote. Nothing that other clients do may disturb them. */
export class BehavedMembers {
  /** The question of the latest poll. */
  question = 'Nothing so far?'
  readonly #people: { id: number; member: Member }[]
  readonly #said: string[] = []
  readonly #timeoutMs: number

  private constructor(people: { id: number; member: Member }[], timeoutMs: number) {
    this.#people = people
    this.#timeoutMs = timeoutMs
  }

  /** Joins two or more members to an open meeting. The first must be its admin. */
  static async join(
    plenum: Plenum,
    meeting: TestMeeting,
    testUsers: readonly TestUser[],
    timeoutMs = 5000,
  ): Promise<BehavedMembers> {
    const people = []
    for (const { id } of testUsers)
      people.push({ id, member: await join(plenum, meeting.id, meeting.keys.get(id)) })
    for (const { member } of people) await member.next('messages')
    return new BehavedMembers(people, timeoutMs)
  }

  /** Each member sends a line that all receive, and all but the chair vote in a poll that the chair opens. */
  async confer(): Promise<void> {
    const timeoutMs = this.#timeoutMs
    for (const { member } of this.#people) {
      const text = `line ${this.#said.length}`
      this.#said.push(text)
      member.say(text)
      for (const listener of this.#people)
        await listener.member.next('message', ({ data }) => data.message === text, timeoutMs)
    }
    const [chair, ...voters] = this.#people
    if (!chair) throw new Error('nobody is here')
    this.question = `Question ${this.#said.length}?`
    chair.member.send({ type: 'newpoll', question: this.question, answers: ['yes', 'no'], minutes: 5 })
    for (const { id, member } of voters) {
      await member.next('poll', ({ data }) => data?.question === this.question, timeoutMs)
      member.send({ type: 'vote', question: this.question, vote: 0 })
      await chair.member.next('poll', ({ data }) => data?.voted?.includes(id) ?? false, timeoutMs)
    }
    chair.member.send({ type: 'abortpoll' })
    for (const { member } of this.#people) await member.next('poll', ({ data }) => data === null, timeoutMs)
  }

  /**
   * Asserts that nobody was disconnected or refused, and that no message was duplicated, reordered or lost.
   */
  assertUndisturbed(): void {
    for (const { id, member } of this.#people) {
      const who = `member ${id}`
      assert.equal(member.isClosed, false, `${who} was cut off`)
      const refusals = member.frames.filter(({ type }) => type === 'error' || type === 'disconnect')
      assert.deepEqual(refusals, [], who)
      for (const frame of member.frames)
        if (frame.type === 'status') assert.deepEqual(frame.data, { isopen: true, isfinished: false }, who)
      const lines = member.lines()
      for (const [index, { id }] of lines.entries())
        assert.ok(
          id > (lines[index - 1]?.id ?? 0),
          `${who} was told line ${id} after ${lines[index - 1]?.id}`,
        )
      const counts = new Map<string, number>()
      for (const { message } of lines) counts.set(message, (counts.get(message) ?? 0) + 1)
      // Members who joined later got the first lines as history.
      for (const text of this.#said) assert.equal(counts.get(text), 1, `${who} was told '${text}'`)
    }
  }
}
