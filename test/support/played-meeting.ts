// Plays a short meeting on a real server, beside the reference.

import assert from 'node:assert/strict'
import type { Association } from './association.ts'
import { connect, type Member } from './meeting-client.ts'
import { checkItems } from './meeting-walk.ts'
import { give, openAsClerk } from './officers.ts'
import { RealMeeting } from './real-meeting.ts'
import { type Act, after, type Meeting } from './reference-meeting.ts'
import {
  commandOf,
  commandsAround,
  commandsToConfirm,
  commandsToEnd,
  commandsToPrepare,
  rules,
  stepsOf,
} from './short-meetings.ts'
import { until } from './until.ts'

/** The items by their ids, as a client has been told of them. */
export function agendaOf({ frames }: Member) {
  const agenda = {}
  for (const { type, data } of frames)
    if (type === 'agenda') for (const news of data.items) agenda[news.id] = { ...agenda[news.id], ...news }
  return agenda
}

export class PlayedMeeting extends RealMeeting {
  expected: Meeting
  /** Bo's phone, and the big screen. */
  watchers: Member[] = []
  readonly #polls: number[] = []
  readonly #asked = new Set<string>()

  static async begin(club: Association, ids: Record<string, number>, title: string, start: Meeting) {
    const meeting = Object.assign(new PlayedMeeting(club, ids), { expected: start })
    await meeting.call([], rules, { title })
    await meeting.give(...commandsToPrepare(start))
    await meeting.open(...Object.keys(ids))
    await meeting.give({ type: 'goto', item: 1 })
    await meeting.connect()
    return meeting
  }

  /** Connects the desk, the phone and the screen anew. */
  async connect(plenum = this.club.plenum): Promise<void> {
    const { club, id, ids } = this
    const keys = await club.keys(id)
    const { desk, path } = await openAsClerk(club, id)
    const join = async (to: string): Promise<Member> => {
      const client = await connect(plenum, `/ws${to}/0`, { protocols: ['plenum.v1'] })
      await client.next('agenda')
      return client
    }
    this.desk = plenum === club.plenum ? desk : await join(path)
    this.watchers = [
      await join(`/meeting/${id}/${keys.get(ids.Bo)}`),
      await join(`/meeting/${id}/${keys.get(ids.Ada)}/hall`),
    ]
    await this.checkFrames()
  }

  async checkFrames(): Promise<void> {
    for (const client of [this.desk, ...this.watchers]) {
      const check = async () => checkItems(this.expected, agendaOf(client), client === this.desk)
      const agrees = () =>
        check().then(
          () => true,
          () => false,
        )
      await until('the frames agree', agrees).catch(check)
    }
  }

  async play(...acts: Act[]): Promise<void> {
    for (const act of acts) {
      for (const step of stepsOf(this.expected, act)) if (!(await this.#step(step))) break
      await this.checkFrames()
    }
  }

  /** The server refuses a question that has just been asked. */
  #inNewWords(command) {
    const { question } = command
    if (question === undefined) return command
    const isKnown = this.#asked.has(question)
    this.#asked.add(question)
    return isKnown ? { ...command, question: `${question} (${this.#polls.length + 1})` } : command
  }

  /** Returns whether it was done. */
  async #step(step: Act): Promise<boolean> {
    const { expected: before, desk } = this
    const expected = after(before, step)
    const ids = { polls: this.#polls, leaver: Object.values(this.ids).at(-1) }
    const around = commandsAround(step, ids)
    const command = this.#inNewWords(commandOf(before, step, ids))
    await this.give(...around.slice(0, 1))
    const known = desk.frames.length
    const told = (...types: string[]) =>
      desk.frames.slice(known).find((one) => types.includes(one.type) && one.data)
    if (Array.isArray(expected)) {
      await assert.rejects(give(desk, command))
      assert.ok(expected.includes(desk.frames.findLast(({ type }) => type === 'error').code))
      await this.give(...around.slice(1))
      return false
    }
    await this.give(command)
    if (expected.votes.length > before.votes.length) {
      await until('the question', () => told('poll', 'pollend'))
      this.#polls.push(told('poll', 'pollend').data.id)
      await this.give(...commandsToEnd(step, this.#polls.at(-1)))
      await until('its end', () => told('pollend'))
    }
    await this.give(...around.slice(1), ...commandsToConfirm(before, expected))
    this.expected = expected
    return true
  }
}
