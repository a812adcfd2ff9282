// Plays scripts on one server, as a program would. Each step waits for its effect, so no reply depends on the machine's speed.

import pLimit from 'p-limit'
import { toldOf } from '../../support/assembly.ts'
import { somePlan } from '../../support/association.ts'
import { decisionsOf } from '../../support/decisions.ts'
import type { Member } from '../../support/meeting-client.ts'
import { openAsClerk } from '../../support/officers.ts'
import { until } from '../../support/until.ts'
import { addressOf, type Club, openClub } from './club.ts'
import type { Command, Election, Question, Script, Step } from './generator.ts'
import { atHome, inHall } from './people.ts'

/** `replies` has 'done' or a refusal's code for each request. A question has the `terms` taken from its draft, and its `pollend`. */
export type PlayedStep = Readonly<{ replies: string[]; mails?: number; terms?: Command; pollend?: Command }>

/** All that the program was told of one meeting. */
export type Played = Readonly<{
  steps: PlayedStep[]
  items: Command[]
  result: Command
  decisions: Command[]
  facts: Command
}>

/** While one meeting waits for its mails or its minutes, the others go on. */
const meetingsAtOnce = 5
const patienceMs = 30_000

/** An election's papers in the form that the server asks for. */
function entryOf(papers: number[][], { form, voters }: Command, { answers, election }: Command): Command {
  if (form === 'rankings') return { rankings: papers }
  if (form === 'votes') {
    const byName = voters.toSorted((one, other) => one.name.localeCompare(other.name))
    return { votes: byName.map(({ member }, place) => ({ member, answer: papers[place] })) }
  }
  const count = (mark: number): number[] =>
    answers.map((_, name) => papers.filter((paper) => paper[name] === mark).length)
  const blank = papers.filter((paper) => paper.every((mark) => mark === 0)).length
  return {
    totals: {
      papers: papers.length,
      blank,
      tally: count(1),
      ...(election.method === 'each' && { against: count(-1) }),
    },
  }
}

class Player {
  readonly #club: Club
  readonly #meeting: number
  readonly #desk: Member
  /** Lines that each have a member's address and link. */
  #links: string[] = []
  #commandCount = 0

  constructor(club: Club, meeting: number, desk: Member) {
    this.#club = club
    this.#meeting = meeting
    this.#desk = desk
  }

  async play(step: Step): Promise<PlayedStep> {
    switch (step.type) {
      case 'give':
        return { replies: [await this.#give(step.command)] }
      case 'invite': {
        const before = this.#mails().length
        this.#links = await this.#invite(step.by)
        return { replies: ['done'], mails: this.#mails().length - before }
      }
      case 'answer':
        return { replies: await this.#answer(step.item, step.choices) }
      case 'open':
        return { replies: await this.#open() }
      case 'put':
        return await this.#put(step)
      case 'proxy': {
        const { ids } = this.#club
        const command = {
          type: 'mandate',
          principal: ids[step.principal],
          holder: step.holder && ids[step.holder],
        }
        return { replies: [await this.#give(command)] }
      }
      case 'elect':
        return await this.#elect(step)
    }
  }

  /** The agenda as the desk knows it now. */
  items(): Command[] {
    const items = new Map<number, Command>()
    for (const item of this.#told('agenda').flatMap((data) => data.items))
      items.set(item.id, { ...items.get(item.id), ...item })
    return [...items.values()]
  }

  #told(type: string, since = 0): Command[] {
    return this.#desk.frames
      .slice(since)
      .flatMap((frame: Command) => (frame.type === type && frame.data) || [])
  }

  async #next(type: string, since: number, isIt: (data: Command) => boolean = () => true): Promise<Command> {
    await until(`the frame ${type}`, () => this.#told(type, since).some(isIt), patienceMs)
    return this.#told(type, since).find(isIt)
  }

  async #give(command: Command): Promise<string> {
    const id = `command-${++this.#commandCount}`
    let reply: Command | undefined
    let since = this.#desk.frames.length
    this.#desk.send({ ...command, id })
    const isAnswered = (): boolean => {
      reply = this.#desk.frames.slice(since).find((frame: Command) => (frame.id ?? frame.data?.id) === id)
      since = this.#desk.frames.length
      // A busy database can make the server ask for the command again.
      if (reply?.again) this.#desk.send({ ...command, id })
      return reply !== undefined && !reply.again
    }
    await until(`a reply to ${JSON.stringify(command)}`, isAnswered, patienceMs)
    return reply.type === 'ack' ? 'done' : (reply.code ?? reply.msg)
  }

  #mails(): Club['mails'] {
    return this.#club.mails.filter(({ link }) => link.includes(`/join/${this.#meeting}/`))
  }

  async #invite(by: string): Promise<string[]> {
    const { organiser, run } = this.#club
    const path = `/meetings/${this.#meeting}/invitations`
    if (by === 'command') return (await run('links', String(this.#meeting))).split('\n')
    if (by === 'download') return (await organiser.call('GET', `${path}/links.csv`)).text.split('\n')
    const before = this.#mails().length
    const { queued } = await organiser.ok('POST', `${path}/mails`, {
      whom: before > 0 ? 'toUpdate' : 'toInvite',
    })
    const areSent = async (): Promise<boolean> =>
      this.#mails().length >= before + queued && (await organiser.ok('GET', path)).counts.waiting === 0
    await until('the invitations are sent', areSent, patienceMs)
    return this.#mails().map(({ to, link }) => `${to[0]} ${link}`)
  }

  async #answer(item: number, choices: number[]): Promise<string[]> {
    const replies = []
    for (const [place, name] of atHome.entries()) {
      const [, key] = /\/join\/\d+\/([\w-]+)/.exec(this.#links.find((line) => line.includes(addressOf(name))))
      const { status, json, text } = await this.#club.organiser.request(
        'POST',
        `/meeting/${this.#meeting}/${key}/vote.answers`,
        { 'content-type': 'application/json' },
        { answers: [{ item, choice: choices[place] }] },
      )
      replies.push(status === 200 ? 'done' : `${status} ${json?.code ?? text}`)
    }
    return replies
  }

  async #open(): Promise<string[]> {
    const checkIn = (name: string) =>
      this.#give({ type: 'checkin', user: this.#club.ids[name], way: 'paper' })
    const replies = [...(await Promise.all(inHall.map(checkIn))), await this.#give({ type: 'open' })]
    await toldOf(this.#desk, 'assembly', ({ forecast }) => !forecast)
    return replies
  }

  async #put({ command, usesDraft, counts }: Question): Promise<PlayedStep> {
    const draft = usesDraft ? this.items().find(({ id }) => id === command.item)?.draft : null
    const terms = {
      ...(draft?.majority && { majority: draft.majority }),
      ...(draft?.manner && !command.declared && { manner: draft.manner }),
    }
    const since = this.#desk.frames.length
    const replies = [await this.#give({ ...command, ...terms })]
    if (replies[0] !== 'done') return { replies, terms }
    if (!command.declared) replies.push(...(await this.#count(await this.#next('poll', since), counts)))
    return { replies, terms, pollend: await this.#next('pollend', since) }
  }

  /** A tie gets one lot, whose effect is in the decision. */
  async #elect({ command, papers }: Election): Promise<PlayedStep> {
    const since = this.#desk.frames.length
    const replies = [await this.#give(command)]
    if (replies[0] !== 'done') return { replies, terms: {} }
    const { id: poll } = await this.#next('poll', since)
    const hall = await this.#next('papercount', since, (one) => one.poll === poll)
    replies.push(
      await this.#give({ type: 'papercount', poll, ...entryOf(papers.slice(0, hall.size), hall, command) }),
    )
    replies.push(await this.#give({ type: 'confirmcount', poll, version: 1 }))
    if (replies.at(-1) !== 'done') replies.push(await this.#give({ type: 'abortpoll', poll }))
    const pollend = await this.#next('pollend', since, ({ id }) => id === poll)
    const { tied, election } = pollend.outcome ?? {}
    if (tied)
      replies.push(await this.#give({ type: 'tiebreak', poll, by: 'lot', answer: election.runOff[0] }))
    return { replies, terms: {}, pollend }
  }

  /** Enters the hall's counts. A vote that gets no confirmed count is cancelled. */
  async #count({ id: poll, answers, manner }: Command, counts: number[][]): Promise<string[]> {
    const replies = []
    for (const count of counts) {
      const cast = count.flatMap((hands, answer) => Array.from({ length: hands }, () => answer))
      const entry = manner
        ? { totals: { papers: cast.length, tally: answers.map((_, answer) => count[answer] ?? 0) } }
        : { votes: cast.map((answer, place) => ({ member: this.#club.ids[inHall[place]], answer })) }
      replies.push(await this.#give({ type: 'papercount', poll, ...entry }))
    }
    if (counts.length > 0)
      replies.push(await this.#give({ type: 'confirmcount', poll, version: counts.length }))
    if (replies.at(-1) !== 'done') replies.push(await this.#give({ type: 'abortpoll', poll }))
    return replies
  }
}

async function hold(club: Club, script: Script) {
  const { id } = await club.organiser.ok('POST', '/meetings', { ...somePlan, chairs: [club.ids[inHall[0]]] })
  const { desk } = await openAsClerk(club.organiser, id)
  const player = new Player(club, id, desk)
  const steps: PlayedStep[] = []
  try {
    for (const step of script.steps) steps.push(await player.play(step))
  } catch (cause) {
    const step = JSON.stringify(script.steps[steps.length])
    throw new Error(`seed ${script.seed} cannot be played beyond ${step}`, { cause })
  }
  await desk.close()
  return { id, steps, items: player.items() }
}

async function readMinutes({ organiser, program }: Club, meeting: number) {
  let result: Command | null
  const hasResult = async (): Promise<boolean> => {
    result = (await program.ok('GET', `/meetings/${meeting}`)).result
    return result !== null
  }
  await until('the result', hasResult, patienceMs)
  const { path } = await organiser.ok('POST', `/meetings/${meeting}/pass`)
  const { facts } = (await organiser.request('GET', `${path}/minutes.json`, {})).json
  return { result, facts }
}

async function readDecisions(club: Club, query = ''): Promise<Command[]> {
  const { decisions, next } = await club.program.ok('GET', `/decisions?limit=100${query}`)
  return next === null ? decisions : [...decisions, ...(await readDecisions(club, `&cursor=${next}`))]
}

export async function playAll(bundle: string, scripts: readonly Script[]): Promise<Played[]> {
  const ends: (() => Promise<void>)[] = []
  const limit = pLimit(meetingsAtOnce)
  try {
    const club = await openClub({ after: (end) => ends.unshift(end) }, bundle)
    const held = await limit.map(scripts, (script) => hold(club, script))
    const minutes = []
    for (const { id } of held) minutes.push(await readMinutes(club, id))
    // No reply says that the list is complete, so this waits for the table.
    await decisionsOf(club.organiser)
    const decisions = await readDecisions(club)
    return held.map(({ id, ...told }, place) => ({
      ...told,
      ...minutes[place],
      decisions: decisions.filter(({ meeting }) => meeting === id),
    }))
  } finally {
    limit.clearQueue()
    for (const end of ends) await end()
  }
}
