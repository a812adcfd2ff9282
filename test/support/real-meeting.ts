// Holds a meeting by the protocol, as an organiser at the desk does. Items are named by their titles, and people by their names.

import assert from 'node:assert/strict'
import { houseRules, toldOf } from './assembly.ts'
import { type Association, openAssociation } from './association.ts'
import { LongVote } from './long-vote.ts'
import type { Member } from './meeting-client.ts'
import { finishedMinutes, give, openAsClerk } from './officers.ts'
import { until } from './until.ts'

const named = ['Ada', 'Bo', 'Cleo', 'Dag', 'Eli', 'Fay', 'Gus', 'Hana', 'Ivo', 'Jo']

export const memberNames = (count: number): string[] =>
  Array.from({ length: count }, (_, n) => named[n] ?? `Member ${n + 1}`)

export const report = (title: string, more = {}) => ({ kind: 'report', title, text: '', ...more })
export const motion = (title: string, text: string, more = {}) => ({ kind: 'motion', title, text, ...more })
export const election = (title: string, more = {}) => ({ kind: 'election', title, text: '', ...more })
export const subItems = (...items: object[]) => items.map((item) => ({ ...item, level: 2 }))

export const occurrences = (text: string, words: string): number => text.split(words).length - 1

export const wasDeclared = 'Declared by the chair, without a count.'

/** Each of these is how exactly one decision begins. */
export function assertDecided(decisions: string[], ...beginnings: string[]): void {
  for (const words of beginnings)
    assert.equal(
      decisions.filter((one) => one.startsWith(words)).length,
      1,
      [words, '', ...decisions].join('\n'),
    )
}

export class RealMeeting {
  readonly club: Association
  readonly ids: Record<string, number>
  id = 0
  desk: Member

  constructor(club: Association, ids: Record<string, number>) {
    this.club = club
    this.ids = ids
  }

  static async found(t, size: number, organiser: string): Promise<RealMeeting> {
    return await RealMeeting.foundIn(await openAssociation(t, ['-rate', '0']), size, organiser)
  }

  static async foundIn(club: Association, size: number, organiser: string): Promise<RealMeeting> {
    await club.ok('PUT', '/association', { name: 'The society', language: 'en', zone: 'UTC', organiser })
    const names = memberNames(size)
    const ids = await club.addMembers(names.map((name) => ({ name })))
    return new RealMeeting(club, Object.fromEntries(names.map((name, n) => [name, ids[n]])))
  }

  async call(items: object[], rules = {}, plan = {}): Promise<void> {
    this.id = await this.club.schedule(this.ids.Ada, plan)
    this.desk = (await openAsClerk(this.club, this.id)).desk
    await this.give({ type: 'rules', rules: { ...houseRules, quorum: null, ...rules } })
    await toldOf(this.desk, 'assembly')
    if (items.length > 0) await this.give({ type: 'items', items })
  }

  give(...commands: object[]): Promise<void> {
    return give(this.desk, ...commands)
  }

  /** The last that the desk was told of the item with this title. */
  item(title: string) {
    const news = this.desk.frames.filter(({ type }) => type === 'agenda').flatMap(({ data }) => data.items)
    const { id } = news.findLast((one) => one.title === title) ?? assert.fail(`no item "${title}"`)
    return Object.assign({}, ...news.filter((one) => one.id === id))
  }

  /** Gives a command that names an item. */
  on(title: string, type: string, fields = {}): Promise<void> {
    return this.give({ type, item: this.item(title).id, ...fields })
  }

  add(item: object, under?: string): Promise<void> {
    return this.give({ type: 'item', ...item, ...(under && { parent: this.item(under).id }) })
  }

  async take(title: string, notes?: string): Promise<void> {
    if (this.item(title).state !== 'now') await this.on(title, 'goto')
    if (notes) await this.on(title, 'item', { notes })
  }

  arrive(...names: string[]): Promise<void> {
    return this.give(...names.map((name) => ({ type: 'checkin', user: this.ids[name], way: 'paper' })))
  }

  leave(...names: string[]): Promise<void> {
    return this.give(...names.map((name) => ({ type: 'checkin', user: this.ids[name], way: null })))
  }

  /** Gives out the members' links, as an invitation does, and opens the meeting. */
  async open(...present: string[]): Promise<void> {
    await this.club.ok('GET', `/meetings/${this.id}/invitations/links.csv`)
    await this.arrive(...present)
    await this.give({ type: 'open' })
    await toldOf(this.desk, 'assembly', ({ forecast }) => !forecast)
  }

  /** Takes an item and puts it. `settle` gets the poll's id, and leads to its end. Returns the outcome. */
  async put(title: string, terms: object, settle?: (poll: number) => Promise<void>) {
    await this.take(title)
    const known = this.desk.frames.length
    const newest = (type: string) =>
      this.desk.frames.slice(known).find((one) => one.type === type && one.data)?.data
    await this.on(title, 'newpoll', { kind: 'motion', question: title, minutes: 5, ...terms })
    if (settle) {
      await until('the question', () => newest('poll'))
      await settle(newest('poll').id)
    }
    await until('the result', () => newest('pollend'))
    return newest('pollend').outcome
  }

  count(title: string, terms: object, entry: object) {
    return this.put(title, terms, (poll) =>
      this.give({ type: 'papercount', poll, ...entry }, { type: 'confirmcount', poll, version: 1 }),
    )
  }

  hands(title: string, tally: number[], terms = {}) {
    const papers = tally.reduce((sum, hands) => sum + hands)
    return this.count(title, { manner: 'hands', ...terms }, { totals: { papers, tally } })
  }

  assent(title: string, terms = {}) {
    return this.put(title, { manner: 'assent', ...terms }, (poll) => this.give({ type: 'adopt', poll }))
  }

  declare(title: string, declared: object, terms = {}) {
    return this.put(title, { declared, ...terms })
  }

  async nominate(title: string, name: string, { accept = true, ...backing } = {}): Promise<void> {
    await this.take(title)
    await this.on(title, 'nominate', { user: this.ids[name], ...backing })
    await this.on(title, 'stand', { user: this.ids[name], accept })
  }

  async accept(title: string, ...names: string[]): Promise<void> {
    for (const name of names) await this.on(title, 'accept', { name, accepts: true })
  }

  /** Moves an amendment that edits a motion's text, and has its mover accept it. */
  async amendAmicably(title: string, mover: string, change: string, text: string): Promise<void> {
    await this.take(title)
    await this.on(title, 'amend', { original: this.item(title).text, text, title: change, mover })
    await this.declare(change, { result: 'accepted' })
  }

  /** Both verifiers have to accept the minutes. `decisions` has a line for each entry of the association's list. */
  async finish() {
    const { club, id } = this
    const { file, text } = await finishedMinutes(club, id, this.desk)
    const vote = new LongVote(club, id, (await club.ok('POST', `/meetings/${id}/pass`)).path)
    await until(
      'the decisions are listed',
      async () =>
        (await club.db.sql`select from plenum.minutes where meeting_id = ${id} and is_listed`).count > 0,
    )
    const rows = await club.db.sql`select * from plenum.decision where meeting_id = ${id} order by place`
    const decisions = rows
      .filter(({ verdict }) => verdict !== 'noted')
      .map(({ verdict, subject, worded, wording, result }) =>
        [worded?.name ?? subject, verdict, wording, result.en.replaceAll('\u00a0', ' ')]
          .filter(Boolean)
          .join(' | '),
      )
    const extract = async (title: string) =>
      (await vote.minutes(`minutes.extract?item=${this.item(title).id}`)).text.replaceAll(/<[^>]*>/g, ' ')
    const short = (await vote.minutes('minutes.txt?form=short')).text
    return { short, facts: file.facts, text: text.replaceAll(/ [-.=]{4,}/g, ''), decisions, extract, vote }
  }
}
