// A seeded meeting that knows who is truly in the room. Its leavers disconnect before a vote and tell nobody, its sleepers
// are checked in, and its chair answers truthfully. It counts each vote by itself, and compares.

import assert from 'node:assert/strict'
import { houseRules } from './assembly.ts'
import { PureMeeting } from './pure-meeting.ts'
import { Random } from './random.ts'
import { attendeeOf } from './view.ts'

const chair = 1
const attending = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]
/** They never come, and may give a proxy. */
const principals = [13, 14, 15]
const everybody = [...attending, ...principals]
const rounds = 5

/** `page` is only connected, `phone` is also checked in, `asleep` is checked in with a locked phone, and `paper` has none. */
type Habit = 'page' | 'phone' | 'asleep' | 'paper'
type Manner = 'named' | 'hidden' | 'secret' | 'hands'

export class TrueRoom {
  readonly #random: Random
  readonly #seen: Set<string>
  readonly #meeting = new PureMeeting(everybody.map((id) => [id, attendeeOf(id).name, false, String(id)]))
  readonly #habits = new Map<number, Habit>()
  readonly #holders = new Map<number, number>()
  readonly #room = new Set<number>()
  readonly #quorum: { persons: number; at: 'vote'; represented: boolean }
  #poll = 0

  /** `seen` collects the situations that have come up. */
  constructor(seed: number, seen: Set<string>) {
    this.#random = new Random(seed)
    this.#seen = seen
    this.#quorum = { persons: 8 + this.#random.below(5), at: 'vote', represented: this.#random.chance(0.7) }
  }

  play(): void {
    const random = this.#random
    const habits = random.pick<Habit[]>([
      ['page'],
      ['phone', 'phone', 'asleep'],
      ['page', 'phone', 'phone', 'asleep', 'paper'],
      ['paper'],
    ])
    for (const one of attending) this.#habits.set(one, one === chair ? 'page' : random.pick(habits))
    this.#meeting.come(chair)
    this.#give(chair, { type: 'rules', rules: { ...houseRules, quorum: this.#quorum, secretVotes: true } })
    for (const one of attending) this.#enter(one)
    for (const [n, holder] of random.shuffled(attending).slice(0, random.below(4)).entries()) {
      this.#holders.set(principals[n], holder)
      this.#give(chair, { type: 'mandate', principal: principals[n], holder })
    }
    this.#give(chair, { type: 'open' })
    for (let round = 0; round < rounds; round++) {
      for (const one of attending.slice(1))
        if (this.#room.has(one) && random.chance(0.1)) this.#goHome(one)
        else if (!this.#room.has(one) && random.chance(0.3)) this.#enter(one)
      this.#meeting.wait(random.pick([0, 10_000, 100_000]))
      this.#decide()
    }
  }

  #give(as: number, command: object): void {
    assert.equal(this.#meeting.ask(as, command), 'done', JSON.stringify(command))
  }

  readonly #isAwake = (one: number): boolean => ['page', 'phone'].includes(this.#habits.get(one))

  #enter(one: number): void {
    const habit = this.#habits.get(one)
    this.#room.add(one)
    if (this.#isAwake(one)) this.#meeting.come(one)
    if (habit !== 'page')
      this.#give(chair, { type: 'checkin', user: one, way: habit === 'paper' ? 'paper' : 'device' })
  }

  #goHome(one: number): void {
    this.#room.delete(one)
    if (this.#isAwake(one))
      this.#meeting.run({ type: 'ended', subscriber: 100 + one, member: one, how: 'lost' })
  }

  /** The chair's answer on the people whom the desk names. */
  readonly #goneAmong = (people: { id: number }[] = []): number[] =>
    people.map(({ id }) => id).filter((one) => !this.#room.has(one))

  #decide(): void {
    const [random, meeting] = [this.#random, this.#meeting]
    const barred = random.chance(0.3) ? [random.pick(attending.slice(1))] : []
    const awake = attending.filter(
      (one) => this.#room.has(one) && this.#isAwake(one) && !barred.includes(one),
    )
    const manner = random.pick<Manner>(['named', 'hidden', 'hands', awake.length >= 5 ? 'secret' : 'hands'])
    const isByShares = (manner === 'named' || manner === 'hidden') && random.chance(0.3)
    const majority = {
      base: random.pick(['present', 'present', 'decided']),
      need: [1, 2],
      atLeast: false,
      tie: 'fails',
      ...(isByShares && { by: 'shares' }),
    }
    const question = `Question ${++this.#poll}`
    const logged = meeting.log.length
    this.#give(chair, {
      type: 'newpoll',
      kind: 'motion',
      question,
      minutes: 5,
      majority,
      barred,
      anyway: true,
      fewAgree: true,
      ...(manner === 'hands' ? { manner } : { mode: manner }),
    })
    if (random.chance(0.2)) meeting.reload()
    const latecomer = attending.find((one) => this.#habits.get(one) === 'page' && !this.#room.has(one))
    if (latecomer && meeting.view.poll.census.quorate && random.chance(0.3)) this.#enter(latecomer)

    const there = new Set(this.#room)
    const casterOf = (member: number): number => this.#holders.get(member) ?? member
    const attendance = everybody.filter((member) => there.has(casterOf(member)))
    const electors = attendance.filter((member) => !barred.includes(casterOf(member)))
    const answers = new Map(
      electors
        .filter((member) => manner === 'hands' || this.#habits.get(casterOf(member)) !== 'asleep')
        .filter(() => manner === 'secret' || random.chance(0.9))
        .map((member) => [member, Number(random.chance(0.35))]),
    )
    const wasAsked = this.#hold({ manner, question, answers, casterOf })

    const weigh = (members: number[]): number => members.reduce((all, one) => all + (isByShares ? one : 1), 0)
    const yes = weigh([...answers.keys()].filter((member) => answers.get(member) === 0))
    const base = weigh(majority.base === 'present' ? electors : [...answers.keys()])
    const counted = this.#quorum.represented ? attendance.length : there.size
    const truth = { carried: yes * 2 > base, quorate: counted >= this.#quorum.persons }
    const { outcome, census } = meeting.view.result
    const told = { carried: outcome.carried, quorate: (outcome.attendance?.census ?? census).quorate }
    const acts = meeting.log.slice(logged).flatMap((entry) => entry.acts?.map(({ kind }) => kind) ?? [])
    const isTrue = told.carried === truth.carried && told.quorate === truth.quorate
    const about = `${question}, ${manner}: ${JSON.stringify({ told, truth, acts })}`
    assert.ok(outcome.electors >= electors.length, `somebody in the room was taken out. ${about}`)
    if (wasAsked) assert.ok(isTrue, `the chair was asked. ${about}`)
    else assert.ok(isTrue || acts.includes('presenceUnconfirmed'), `the minutes are silent. ${about}`)
    for (const kind of acts) this.#seen.add(`${manner} ${kind}`)
    if (!isTrue) this.#seen.add(`${manner} untrue`)
  }

  /** Casts the votes and ends the question. Returns whether the desk could ask about everybody who may have gone. */
  #hold({ manner, question, answers, casterOf }): boolean {
    const [random, meeting, poll] = [this.#random, this.#meeting, this.#poll]
    const isInHall = (member: number): boolean =>
      manner === 'hands' || this.#habits.get(casterOf(member)) === 'paper'
    const online = [...answers].filter(([member]) => !isInHall(member))
    const inHall = [...answers].filter(([member]) => isInHall(member))
    const isChairAsked = random.chance(0.75)
    let wasAsked = isChairAsked
    const answerOnMissing = (): { gone?: number[] } => {
      const { persons, silent } = meeting.look().missing
      return isChairAsked ? { gone: this.#goneAmong([...persons.people, ...(silent?.people ?? [])]) } : {}
    }

    if (manner === 'secret') {
      for (const [member] of online)
        this.#give(casterOf(member), { type: 'paper', poll, for: member, blinded: 'Q'.repeat(342) })
      this.#give(chair, { type: 'openurn', ...answerOnMissing() })
      const ballots = online.map(([member, choice]) => ({ hash: `${member}`, digest: '', body: '', choice }))
      meeting.run({ type: 'cast', poll, ballots })
    } else {
      // Somebody who has seen the totals, and walks out, still counts.
      const walker = attending.find(
        (one) => one !== chair && this.#room.has(one) && this.#isAwake(one) && !answers.has(one),
      )
      for (const [member, vote] of online)
        this.#give(casterOf(member), { type: 'vote', question, vote, for: member })
      if (walker && manner !== 'hands' && random.chance(0.5)) {
        this.#goHome(walker)
        meeting.wait(31_000)
      }
    }

    if (meeting.view.poll?.ledger.inHall > 0) {
      const tally = [0, 1, 2].map((answer) => inHall.filter(([, given]) => given === answer).length)
      const count =
        manner === 'hands' || manner === 'secret'
          ? { totals: { papers: inHall.length, tally } }
          : { votes: inHall.map(([member, answer]) => ({ member, answer })) }
      this.#give(chair, { type: 'papercount', poll, ...count })
      const { silent } = meeting.told('admins', 'papercount')
      const gone = isChairAsked && silent && { gone: this.#goneAmong(silent.people) }
      this.#give(chair, { type: 'confirmcount', poll, version: 1, ...gone })
      // A show of hands asks about nobody who has a phone.
      if (
        manner === 'hands' &&
        attending.some((one) => !this.#room.has(one) && this.#habits.get(one) !== 'paper')
      )
        wasAsked = false
    }

    // An open vote that ends by itself asks nothing.
    if (!meeting.view.poll) return wasAsked && (manner === 'secret' || manner === 'hands')
    if (isChairAsked) this.#give(chair, { type: 'endpoll', ...answerOnMissing() })
    else meeting.wait(300_000)
    return wasAsked
  }
}
