import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Checker } from '../../../src/meeting/parts/ballot/check.ts'
import { checkBallots } from '../../../src/meeting/parts/ballot/published.ts'
import type { Ballot } from '../../../src/meeting/parts/ballot/texts.ts'
import { ask, enroll, toldOf } from '../../support/assembly.ts'
import { fetch } from '../../support/fetch.ts'
import { isLong } from '../../support/long-form.ts'
import { connect, type Member } from '../../support/meeting-client.ts'
import { createMeetingFixture, type MeetingFixture } from '../../support/meeting-fixture.ts'
import { moveTime } from '../../support/move-time.ts'
import { NodesFixture, openNodes } from '../../support/nodes.ts'
import { passNight } from '../../support/overnight.ts'
import { Random } from '../../support/random.ts'
import { checkerOf, makePaper, secretPollOf, secretRules, stampOf } from '../../support/secret-vote.ts'
import { openServerFixture } from '../../support/server-fixture.ts'
import { currentRuntime, type Plenum } from '../../support/server.ts'
import { until } from '../../support/until.ts'
import { verifyBoth } from '../../support/verifiers.ts'

// Members act only on what the server tells them, as pages do. The model knows nothing of the server's code: it follows
// who is where, who holds whose proxy, and which votes were accepted. Its numbers are places: a substitute and a delegate
// change theirs.

const seeds = Array.from({ length: isLong ? 40 : 3 }, (_, n) => n + 1)
const stepsPerPhase = 16
const everybody = [0, 1, 2, 3, 4, 5, 6, 7, 8]
/** They are there when a question is put, and give no proxies. Member 0 is the chair. */
const regulars = [0, 1, 2, 3, 4]
/** They first come after the opening, if at all. */
const latecomers = [5, 6, 7, 8]

/** They have no device, and agree to be few on paper in the secret votes. */
const onPaper = [9, 10]
/** They are members without a vote: by their status, by their age, and by a future day of joining. They attend all the time. */
const voteless = [12, 13, 14]
/** A substitute waits here, and then the delegate who has given up a place. */
const bench = voteless[0]
/** They vote in advance, and keep those votes in any place. The last of them comes without a phone, and always when the hall is counted. */
const inAdvance = [4, 5, 6, 8, 11]
const advanceAnswer = (one: number, item: number): number => (one + item) % 3
/** The items that were answered in advance. */
const items = { named: 1, secret: 2, hidden: 3, acclamation: 4, hands: 5 }
/** A motion that was answered in advance too, and its competing amendments by the sums that they propose. */
const feeItem = 6
const amendments = new Map([
  [110, 7],
  [120, 8],
  [130, 9],
])
const feeText = (sum: number): string => `The fee is ${sum}. It is due in May.`
/** It lasts once it is reached, and is three fifths of all members. */
const quorum = { at: 'opening', need: [3, 5], atLeast: true, represented: true }
const needed = 9
const breaks = ['lunch', 'night', 'forgotten', 'forgotten without check-ins', 'all stayed'] as const
/** Each member's weight, as a fraction. */
const weights = [
  [1n, 10n],
  [1n, 5n],
  [3n, 10n],
  [25n, 2n],
  [1n, 1_000_000n],
  [7n, 1n],
  [33n, 8n],
  [0n, 1n],
  [9n, 4n],
  [101n, 20n],
  [3n, 1n],
  [2n, 1n],
]
const sharesOf = (members: number[]): bigint[] =>
  members.reduce(([a, b], one) => [a * weights[one][1] + weights[one][0] * b, b * weights[one][1]], [0n, 1n])
const compare = ([a, b]: bigint[], [c, d]: bigint[]): number => Math.sign(Number(a * d - c * b))
function fractionOf(text: string): bigint[] {
  const [whole, decimals = ''] = text.split('.')
  return [BigInt(whole + decimals), 10n ** BigInt(decimals.length)]
}
/** More than two fifths of the electors' shares, and at least a third of the heads that vote. */
const majority = {
  ...{ base: 'present', need: [2, 5], atLeast: false, tie: 'fails', by: 'shares' },
  and: { base: 'cast', need: [1, 3], atLeast: true },
}

const byHeads = { base: 'cast', need: [1, 3], atLeast: false, tie: 'fails' }

/** `hands` is a named vote by heads, in which the hall gives totals. */
type Mode = 'named' | 'hidden' | 'secret' | 'hands'
type Break = (typeof breaks)[number]
/** A vote on the fee. `sum` is the one in the words that are put. */
type OnFee = { item: number; purpose: string; question: string; sum: number }
type Use = { by: number; answer: number; paper?: Awaited<ReturnType<typeof makePaper>>; ballot?: Ballot }

class Assembly {
  readonly #house: NodesFixture
  /** Whether attending replaces a vote in advance, or only voting again does. */
  readonly #replacedBy: string
  readonly #meeting: MeetingFixture
  readonly #random: Random
  /** How often each accident happened. */
  readonly #seen: Map<string, number>
  readonly #here = new Map<number, Member>()
  /** The ids of all who have ever joined or been checked in. */
  readonly #hasCome = new Set<number>()
  readonly #lost = new Set<number>()
  /** They have yet to arrive since the last break, whether they are connected or not. */
  readonly #notBack = new Set<number>()
  readonly #inHall = new Set<number>()
  readonly #breaks: Break[]
  #isQuorumReached = true
  /** The member in each place. */
  readonly #seated = [...weights.keys(), ...voteless]
  readonly #holders = new Map<number, number>()
  /** The meeting has allowed their proxies, so these stay with a holder who gives up their place. */
  readonly #waived = new Set<number>()
  /** Who has the role of chair, and who has given their proxy to whoever has it, the oldest first. */
  #presiding = 0
  readonly #forChair = new Set<number>()
  /** Their proxies wait for a chair who may hold them. */
  readonly #resting = new Set<number>()
  /** The urn answers in batches, seconds apart, so nobody waits for a stamp. */
  readonly #posted: Promise<string>[] = []
  #poll = {
    id: 0,
    question: '',
    answers: [0, 1, 2],
    checker: null as Checker | null,
    isUrnOpen: false,
    isOver: true,
  }
  /** The members who could vote at some moment of the question, and the votes cast or papers drawn. */
  #electors = new Set<number>()
  #used = new Map<number, Use>()
  /** The members who are not of the class that votes on the question, or are barred. The barred cast no proxies either. */
  #outside: number[] = []
  #barred: number[] = []
  #followsSecretCount = false
  #lastItem = Math.max(...amendments.values())

  constructor(
    house: NodesFixture,
    replacedBy: string,
    meeting: MeetingFixture,
    random: Random,
    seen: Map<string, number>,
  ) {
    this.#house = house
    this.#replacedBy = replacedBy
    this.#meeting = meeting
    this.#random = random
    this.#seen = seen
    this.#breaks = random.shuffled(breaks)
  }

  async play(): Promise<void> {
    for (const one of regulars) await this.#come(one)
    const given = weights.map(([a, b], one) => ({
      user: this.#meeting.user(one),
      weight: Number(a) / Number(b),
    }))
    const advance = {
      days: null,
      quorum: true,
      replacedBy: this.#replacedBy,
      byHolder: true,
      amended: 'lapse',
      otherNames: 'lapse',
    }
    const draft = { question: 'Which?', kind: 'choice', answers: ['A', 'B', 'C'], majority }
    const majorities = { ordinary: { ...secretRules.majorities.ordinary, tie: 'fails' } }
    for (const command of [
      {
        type: 'rules',
        rules: { ...secretRules, quorum, majorities, quorumBase: 'members', votingAge: 16, advance },
      },
      { type: 'weights', weights: given },
      ...Object.keys(items).map((title) => ({
        type: 'item',
        kind: 'motion',
        title,
        draft: {
          ...draft,
          question: `Which, ${title}?`,
          ...(title === 'hands' && { majority: byHeads }),
          ...(title === 'secret' && { majority: null }),
        },
      })),
      { type: 'item', kind: 'motion', title: 'Fee', text: feeText(100) },
      ...Array.from(amendments.keys(), (sum) => ({
        type: 'amend',
        item: feeItem,
        title: `Fee of ${sum}`,
        text: feeText(sum),
      })),
    ])
      await this.#chair(command)
    for (const one of inAdvance) await this.#voteInAdvance(one)
    await this.#chair({ type: 'open' })
    for (const mode of ['named', 'hidden', 'hands'] as const) await this.#decide(mode)
    await this.#decideFee()
    await this.#acclaim()
    await this.#decide('secret')
    this.#followsSecretCount = true
    await this.#decide('secret', { bloc: ['Ann', 'Ben'] })
    await this.#chair({ type: 'annul', poll: this.#poll.id, reason: 'Ben had withdrawn' })
    await this.#chair({ type: 'finish' })
    const path = `/meeting/${this.#meeting.id}/${this.#meeting.key(0)}/minutes.json`
    const { status, texts } = await verifyBoth(JSON.parse((await this.#node.get(path)).body))
    assert.equal(status, 0, texts.join('\n'))
    for (const text of texts)
      assert.equal(/annulled by .*; elected: "Ann", "Ben"/.test(text), this.#isCarried, text)
    for (const member of this.#here.values()) await member.close()
  }

  get #node(): Plenum {
    return this.#house.nodes.at(-1)
  }

  get #isCarried(): boolean {
    const [yes, no] = [0, 1].map((n) => [...this.#used.values()].filter(({ answer }) => answer === n).length)
    return yes > no
  }

  #user(one: number): number {
    return this.#meeting.user(this.#seated[one])
  }

  async #voteInAdvance(one: number): Promise<void> {
    const answers = [...Object.values(items), feeItem].map((item) => ({
      item,
      choice: advanceAnswer(one, item),
    }))
    const origin = `http://${this.#node.listen}`
    const reply = await fetch(
      `${origin}/meeting/${this.#meeting.id}/${this.#meeting.key(one)}/vote.answers`,
      {
        method: 'POST',
        headers: { origin },
        body: JSON.stringify({ answers }),
      },
    )
    assert.equal(reply.status, 200, await reply.text())
  }

  /** Whoever has a vote can stop an acclamation. One that nobody stops elects without a count, and no vote in advance is in it. */
  async #acclaim(): Promise<void> {
    for (const one of [...regulars, ...voteless]) await this.#arrive(one)
    for (const isObjected of [true, false]) {
      const question = `Cem by acclamation, after ${this.#poll.id}?`
      const terms = {
        type: 'newpoll',
        kind: 'motion',
        manner: 'assent',
        bloc: ['Cem'],
        item: items.acclamation,
        question,
        minutes: 30,
      }
      assert.match(await ask(this.#page(0), terms), /^Votes in advance cannot count where nothing is counted/)
      await this.#chair({ ...terms, advanceKnown: true })
      const { id: poll } = await secretPollOf(this.#page(0), question)
      this.#poll.id = poll
      const late = latecomers[poll % latecomers.length]
      await this.#arrive(late)
      assert.notEqual(await ask(this.#page(1), { type: 'vote', question, vote: 1 }), 'done')
      assert.notEqual(await ask(this.#page(voteless[0]), { type: 'object', poll }), 'done')
      assert.equal(
        await ask(this.#page(isObjected ? late : 0), { type: isObjected ? 'object' : 'adopt', poll }),
        'done',
      )
      const { outcome } = (await this.#page(0).next('pollend', ({ data }) => data.id === poll)).data
      assert.deepEqual(
        [outcome?.assent, outcome?.carried, outcome?.advance],
        isObjected ? [undefined, undefined, undefined] : [true, true, undefined],
      )
    }
  }

  /** Once an amendment is carried, each of the others is put only in new words, or falls. */
  async #decideFee(): Promise<void> {
    let fee = 100
    const settlings = this.#random.shuffled(['reword', 'fall'])
    for (const [sum, item] of this.#random.shuffled([...amendments])) {
      const onFee = { item, purpose: 'amendment', question: `Fee of ${sum}`, sum }
      const words = { item, original: feeText(fee), text: feeText(sum) }
      if (fee !== 100) {
        const { purpose, question } = onFee
        await this.#isRefused({ item, purpose, question }, /send reword or fall/)
        const type = settlings.pop()
        await this.#chair({ type, ...words })
        this.#count(`amendment: ${type}`)
        if (type === 'fall') continue
      } else assert.match(await ask(this.#page(0), { type: 'fall', item }), /still in the motion$/)
      await this.#decide('hands', { onFee })
      if (!this.#isCarried) continue
      fee = sum
      await this.#chair({ type: 'item', item: feeItem, text: feeText(fee) })
    }
    const onFee = { item: feeItem, purpose: 'motion', question: 'Fee', sum: fee }
    await this.#decide('hands', { onFee })
  }

  async #isRefused(terms: object, why: RegExp): Promise<void> {
    const question = { type: 'newpoll', kind: 'motion', question: 'Now?', minutes: 30, item: null, ...terms }
    assert.match(await ask(this.#page(0), question), why)
  }

  /** The member on the bench takes a place, and gives theirs back now and then. */
  async #substitute(): Promise<void> {
    const open = [...weights.keys()].filter((one) => one !== 0 && one !== this.#presiding)
    const own = this.#seated[bench]
    const place = open.includes(own) && this.#random.chance(0.4) ? own : this.#random.pick(open)
    if (this.#inHall.has(place)) await this.#checkIn(place, null)
    const [user, replaces] = [this.#user(bench), this.#user(place)]
    await this.#chair({ type: 'roll', user, entitled: true, replaces, confirmed: true })
    this.#count(place === own ? 'place handed back' : 'place taken')
    if (inAdvance.includes(this.#seated[place])) this.#count('vote in advance goes with delegate')
    for (const [principal, holder] of this.#holders) {
      if (principal === place || (holder === place && !this.#waived.has(principal))) {
        this.#endProxy(principal)
        this.#count('proxy ends with place')
      } else if (holder === place || holder === bench)
        this.#holders.set(principal, holder === place ? bench : place)
    }
    this.#endProxy(place)
    this.#followChair()

    const substitute = this.#page(bench)
    const delegate = this.#here.get(place)
    ;[this.#seated[place], this.#seated[bench]] = [this.#seated[bench], this.#seated[place]]
    this.#here.set(place, substitute)
    if (delegate) this.#here.set(bench, delegate)
    else this.#here.delete(bench)
    for (const people of [this.#lost, this.#notBack]) if (people.delete(place)) people.add(bench)
    // Without a vote, a delegate who comes late has to be let in.
    if (!this.#hasCome.has(replaces)) {
      await (await this.#meeting.connect(this.#seated[bench])).next('disconnect')
      await this.#chair({ type: 'admit', user: replaces })
    }
    await this.#arrive(bench)
    if (!everybody.includes(place)) await this.#go(place, 'left')
  }

  /** A bar takes the vote of a substitute, whether it names them or the delegate who first had their place. */
  #chooseBarred(): { places: number[]; named: number[] } {
    const taken = [...weights.keys()].filter((place) => this.#seated[place] !== place)
    if (taken.length === 0) return { places: [], named: [] }
    const place = this.#random.pick(taken)
    const isDelegate = this.#seated[bench] === place && this.#random.chance(0.5)
    this.#count(isDelegate ? 'barred delegate' : 'barred substitute')
    if (isDelegate) return { places: [bench, place], named: [bench] }
    // That substitute may be the delegate of another place.
    return { places: taken.filter((one) => [place, this.#seated[place]].includes(one)), named: [place] }
  }

  async #takeBreak(kind: Break): Promise<void> {
    this.#count(`break: ${kind}`)
    const isAdjourned = kind === 'lunch' || kind === 'night'
    if (isAdjourned) await this.#chair({ type: 'adjourn' })
    if (kind === 'forgotten without check-ins') for (const one of this.#inHall) await this.#checkIn(one, null)
    if (kind !== 'lunch') await this.#restart(() => passNight(this.#house.fixture.db.sql, this.#meeting.id))
    if (!isAdjourned) await toldOf(this.#page(0), 'silence')
    await this.#isRefused({ anyway: true }, isAdjourned ? /is adjourned$/ : /send wasadjourned/)

    const [opener, ...sleepers] = this.#random.shuffled(everybody.filter((one) => !this.#here.has(one)))
    if (opener !== undefined) await this.#come(opener, 'opened')
    for (const one of sleepers) if (this.#lost.has(one) && this.#random.chance(0.5)) await this.#come(one)
    if (isAdjourned) await this.#chair({ type: 'resume' })
    else {
      await this.#chair({ type: 'wasadjourned', yes: kind !== 'all stayed' })
      if (kind === 'all stayed') return
    }
    // Opening a page during a break is no arrival.
    for (const one of this.#here.keys())
      if (one !== 0 && (isAdjourned || one !== opener)) this.#notBack.add(one)
    if (kind === 'lunch') for (const one of this.#lost) this.#notBack.add(one)
    else this.#lost.clear()
    this.#inHall.clear()
    if (kind !== 'lunch') this.#isQuorumReached = false
  }

  /** Members come one by one until there is a quorum. */
  async #reachQuorum(): Promise<void> {
    for (const one of [0, ...this.#random.shuffled(everybody)]) {
      await this.#arrive(one)
      const { counted } = this.#attendance()
      await this.#chair({ type: 'census' })
      const lines = this.#page(0).lines()
      const { message } = lines.findLast(({ message }) => /^(For the quorum|Present or)/.test(message))
      assert.match(message, new RegExp(`^[\\w ]+: ${counted} of ${weights.length} `))
      if (this.#isQuorumReached && counted < needed) this.#count('quorum lasts')
      this.#isQuorumReached ||= counted >= needed
      if (this.#isQuorumReached) return
      await this.#isRefused({}, /quorum/)
      this.#count('no quorum after a night')
    }
  }

  #attendance(): { present: number; counted: number } {
    const places = [...weights.keys()]
    const isPresent = (one?: number): boolean => this.#inHall.has(one) || this.#hasArrived(one)
    const counts = (one: number): boolean =>
      isPresent(one) || isPresent(this.#holders.get(one)) || inAdvance.includes(this.#seated[one])
    return { present: places.filter(isPresent).length, counted: places.filter(counts).length }
  }

  async #checkIn(one: number, way: 'paper' | null): Promise<void> {
    await this.#chair({ type: 'checkin', user: this.#user(one), way })
    this.#hasCome.add(this.#user(one))
    if (way) this.#inHall.add(one)
    else this.#inHall.delete(one)
  }

  /** Adds the votes in advance on an item that have to count to those that were cast, and returns their members. */
  #addAdvance(item: number, atStart: number[]): number[] {
    const standing = [...weights.keys()].filter(
      (one) =>
        inAdvance.includes(this.#seated[one]) &&
        !this.#outside.includes(one) &&
        !this.#used.has(one) &&
        (this.#replacedBy === 'voting' || (!atStart.includes(one) && this.#voterOf(one) === undefined)),
    )
    for (const one of standing) {
      this.#electors.add(one)
      this.#used.set(one, { by: one, answer: advanceAnswer(this.#seated[one], item) })
    }
    return standing
  }

  /** What happens between two votes. */
  async #prepare(mode: Mode, isOnBloc: boolean): Promise<void> {
    for (const one of [...regulars, ...voteless]) await this.#arrive(one)
    if (mode === 'hidden') await this.#overloadNextChair()
    await this.#passChair(mode === 'hidden' || isOnBloc ? 'elected' : 'appointed')
    for (const _ of latecomers) await this.#changeProxy()
    await this.#substitute()
    const kind = this.#breaks.pop()
    if (kind) await this.#takeBreak(kind)
    await this.#reachQuorum()
    for (const one of voteless) await this.#arrive(one)
    // A class needs its own quorum, and a ballot box enough voters.
    if (mode === 'hidden' || mode === 'secret') for (const one of regulars) await this.#arrive(one)
    for (const one of onPaper) await this.#checkIn(one, 'paper')
  }

  async #decide(mode: Mode, { bloc, onFee }: { bloc?: string[]; onFee?: OnFee } = {}): Promise<void> {
    await this.#prepare(mode, bloc !== undefined)
    const question = onFee?.question ?? (bloc ? 'Ann and Ben?' : `Which, ${mode}?`)
    const item = onFee?.item ?? items[mode]
    this.#outside = mode === 'hidden' ? [1, 8] : []
    // A class lists those who had its places at first.
    const members = [...weights.keys()]
      .filter((one) => !this.#outside.includes(one))
      .map((one) => this.#meeting.user(one))
    const bar = mode === 'named' || mode === 'hands' ? this.#chooseBarred() : null
    this.#barred = bar?.places ?? []
    this.#outside.push(...this.#barred)
    await this.#chair({
      type: 'newpoll',
      ...(onFee ? { kind: 'motion', purpose: onFee.purpose } : { kind: 'choice', answers: ['A', 'B', 'C'] }),
      ...(bloc && { kind: 'motion', roles: ['yes', 'no', 'abstain'], bloc }),
      ...(!bloc && { item, advanceKnown: mode !== 'named' || this.#barred.length > 0 }),
      barred: bar?.named.map((one) => this.#user(one)) ?? [],
      mode: mode === 'hands' ? 'named' : mode,
      hallTotals: true,
      question,
      minutes: 30,
      ...(mode === 'secret' && { fewAgree: true }),
      ...(mode !== 'secret' && !onFee && { majority: mode === 'hands' ? byHeads : majority }),
      ...(mode === 'hidden' && { class: { name: 'Rowers', members } }),
    })
    const told = await secretPollOf(this.#page(0), question)
    assert.equal(
      told.hallTotals,
      mode === 'secret' ? undefined : mode === 'hands',
      'unequal shares take names',
    )
    const checker = mode === 'secret' ? await checkerOf(this.#meeting.id, told) : null
    assert.deepEqual(
      [told.census?.entitled, told.census?.members],
      [members.length, mode === 'hidden' ? undefined : weights.length + voteless.length],
    )
    if (mode !== 'hidden') assert.equal(told.census?.present, this.#attendance().present)
    if (onFee) assert.equal(told.text, feeText(onFee.sum))
    for (const one of [...voteless, ...this.#outside].filter((one) => this.#here.has(one)))
      assert.notEqual(await ask(this.#page(one), { type: 'vote', question, vote: 0 }), 'done')
    this.#poll = {
      id: told.id,
      question,
      // Most are in favour, so that amendments overtake each other.
      answers: onFee ? [0, 0, 0, 0, 1, 2] : [0, 1, 2],
      checker,
      isUrnOpen: false,
      isOver: false,
    }
    const atStart = everybody.filter((one) => this.#voterOf(one) !== undefined)
    this.#electors = new Set()
    this.#used = new Map()
    await this.#countPapers(mode)
    const tooLate = inAdvance.at(-1)
    await this.#checkIn(tooLate, 'paper')
    await this.#settle()
    await this.#playPhase()
    if (checker) {
      if (!this.#poll.isUrnOpen) await this.#chair({ type: 'openurn', poll: told.id })
      await this.#settle()
      await this.#playPhase()
      assert.ok(
        Array.from(this.#used.values()).every(({ by, ballot }) => ballot ?? onPaper.includes(by)),
        'every paper could be cast',
      )
    } else if (!this.#poll.isOver) await this.#chair({ type: 'endpoll', poll: told.id, to: 'count' })
    // Nobody has answered in advance on another sum.
    const countsAdvance = mode !== 'secret' && (!onFee || onFee.sum === 100)
    await this.#checkResult(mode, countsAdvance ? this.#addAdvance(item, atStart) : [])
    await this.#checkIn(tooLate, null)
  }

  async #countPapers(mode: Mode): Promise<void> {
    const { id: poll } = this.#poll
    const votes = onPaper
      .filter((one) => !this.#barred.includes(one))
      .map((one) => {
        const answer = (poll + one) % 3
        this.#electors.add(one)
        this.#used.set(one, { by: one, answer })
        return { member: this.#user(one), answer }
      })
    const tally = [0, 1, 2].map((n) => votes.filter(({ answer }) => answer === n).length)
    const count =
      mode === 'secret' || mode === 'hands' ? { totals: { papers: votes.length, tally } } : { votes }
    await this.#chair({ type: 'papercount', poll, ...count })
    await this.#chair({ type: 'confirmcount', poll, version: 1 })
  }

  #checkShares({ shares, thresholds, winner }, before: number[]): void {
    const voters = [0, 1, 2].map((n) =>
      [...this.#used].flatMap(([one, { answer }]) => (answer === n ? [one] : [])),
    )
    const assertShares = (told: string, members: number[]): void =>
      assert.equal(
        compare(fractionOf(told), sharesOf(members)),
        0,
        `${told} are the shares of ${members.join()}`,
      )
    for (const [n, members] of voters.entries()) {
      assertShares(shares.tally[n], members)
      assertShares(
        shares.parts.paper[n],
        members.filter((one) => onPaper.includes(one)),
      )
      assertShares(
        shares.parts.advance?.[n] ?? '0',
        members.filter((one) => before.includes(one)),
      )
    }
    assertShares(shares.electors, [...this.#electors])
    const [first, second] = voters.toSorted((one, other) => compare(sharesOf(other), sharesOf(one)))
    const [all, per] = sharesOf([...this.#electors])
    const met = [compare(sharesOf(first), [all * 2n, per * 5n]) > 0, first.length * 3 >= this.#used.size]
    assert.deepEqual(
      thresholds.map((one) => one.met),
      met,
    )
    const isWon = !met.includes(false) && compare(sharesOf(first), sharesOf(second)) > 0
    assert.equal(winner, isWon ? voters.indexOf(first) : null)
  }

  /** Accidents happen while people vote. Then those who are cut off, or have something to do, come back and do it. */
  async #playPhase(): Promise<void> {
    const random = this.#random
    const restartAt = random.below(stepsPerPhase * 5)
    for (let step = 0; step < stepsPerPhase && !this.#poll.isOver; step++) {
      const one = 1 + random.below(everybody.length - 1)
      if (step === restartAt) await this.#restart()
      else if (random.chance(0.2)) await this.#changeProxy()
      else if (!this.#here.has(one)) await this.#come(one)
      else if (this.#notBack.has(one) && random.chance(0.5)) await this.#arrive(one)
      else if (random.chance(0.6)) await this.#act(one, random.chance(0.3))
      else await this.#go(one, random.chance(0.7) ? 'lost' : 'left')
      await this.#settle()
    }
    const withPapers = Array.from(this.#used.values()).flatMap(({ by, paper, ballot }) =>
      paper && !ballot ? [by] : [],
    )
    // Those who are here vote first, so the question has to wait for the others.
    for (const one of new Set([...this.#here.keys(), ...regulars, ...this.#lost, ...withPapers])) {
      if (this.#poll.isOver) break
      await this.#arrive(one)
      await this.#settle()
      await this.#act(one, false)
      await this.#settle()
    }
  }

  /** Who can cast this member's vote now. */
  #voterOf(member: number): number | undefined {
    return this.#castersOf(member).find((one) => this.#hasArrived(one))
  }

  #castersOf(member: number): number[] {
    const holder = this.#holders.get(member)
    return holder === undefined || this.#barred.includes(holder) ? [member] : [member, holder]
  }

  #hasArrived(one: number): boolean {
    return this.#here.has(one) && !this.#notBack.has(one)
  }

  /** Waits until everybody has been told everything, and checks what they were told. */
  async #settle(): Promise<void> {
    const poll = this.#poll
    await this.#chair({ type: 'census' })
    // Another node hears of it a little later.
    const last = this.#page(0).lines().at(-1).id
    for (const page of this.#here.values()) await until('the census', () => page.lines().at(-1)?.id >= last)
    const [row] = await this.#house.fixture.db.sql<{ isOver: boolean; isUrnOpen: boolean }[]>`
      select ended_at is not null "isOver", urn_opened_at is not null "isUrnOpen" from plenum.poll where id = ${poll.id}`
    Object.assign(poll, row)
    if (!poll.isUrnOpen && !poll.isOver)
      for (const one of everybody)
        if (this.#voterOf(one) !== undefined && !this.#outside.includes(one)) this.#electors.add(one)
    const open = Array.from(this.#electors).filter((one) => !this.#used.has(one))
    if (poll.isOver) {
      const mayStillVote = (one: number): boolean =>
        this.#castersOf(one).some((caster) => this.#here.has(caster) || this.#lost.has(caster))
      const unused = everybody.filter((one) => !this.#used.has(one) && !this.#outside.includes(one))
      if (!poll.checker) assert.deepEqual(unused.filter(mayStillVote), [], 'the question waits for these')
      return
    }
    for (const [one, page] of this.#here) {
      await page.caughtUp()
      const due = open.filter((member) => this.#voterOf(member) === one)
      assert.deepEqual(this.#listed(one, 'open'), due.toSorted(byNumber), `the open votes of ${one}`)
      if (this.#notBack.has(one)) this.#count('asked whether back')
      const used = everybody.filter((member) => this.#used.get(member)?.by === one)
      assert.deepEqual(
        this.#listed(one, poll.checker ? 'drawn' : 'cast'),
        used,
        `the votes that ${one} has used`,
      )
      if (used.some((member) => this.#voterOf(member) !== one))
        this.#count(poll.checker ? 'paper outlives proxy' : 'vote outlives proxy')
    }
  }

  #listed(one: number, state: string): number[] {
    const told = this.#page(one).frames.findLast((frame) => frame.type === 'votes')?.data
    const votes = told?.poll === this.#poll.id ? told.votes : []
    return [...everybody, ...voteless].filter((member) =>
      votes.some((vote) => vote.for === this.#user(member) && vote.state === state),
    )
  }

  /** A member does all that their page offers. If `isCut`, the connection fails as the first command is sent. */
  async #act(one: number, isCut: boolean): Promise<void> {
    const { id: poll, question, answers, checker, isUrnOpen, isOver } = this.#poll
    if (isOver) return
    if (isUrnOpen) return await this.#castPapers(one)
    for (const member of this.#listed(one, 'open')) {
      const use: Use = {
        by: one,
        answer: this.#random.pick(answers),
        ...(checker && { paper: await makePaper(checker) }),
      }
      const asked = use.paper
        ? { type: 'paper', blinded: use.paper.blinded }
        : { type: 'vote', question, vote: use.answer }
      const command = { ...asked, poll, for: this.#user(member) }
      this.#used.set(member, use)
      if (!isCut) {
        assert.equal(await ask(this.#page(one), command), 'done')
        continue
      }
      this.#count('answer lost')
      const named = { ...command, id: `cut-${poll}-${member}` }
      await new Promise((sent) => this.#page(one).ws.send(JSON.stringify(named), sent))
      await this.#go(one, 'lost')
      await this.#settle()
      await this.#come(one)
      // A page resends a command that had no answer. A paper has to reach it without that.
      if (checker) return
      const page = this.#page(one)
      page.send(named)
      await page.next('ack', ({ data }) => data.id === named.id)
      return
    }
  }

  async #castPapers(one: number): Promise<void> {
    const { id } = this.#poll
    for (const member of this.#listed(one, 'drawn')) {
      const use = this.#used.get(member)
      assert.ok(use?.paper)
      const told = this.#page(one).frames.filter((frame) => frame.type === 'paper')
      const paper = told.find(({ data }) => data.poll === id && data.for === this.#user(member))
      assert.ok(paper, `${one} was sent the paper of ${member}`)
      if (use.ballot) continue
      use.ballot = await (await use.paper.unblind(paper.data.signed))(use.answer)
      this.#posted.push(stampOf(this.#node, id, use.ballot))
    }
  }

  async #checkResult(mode: Mode, before: number[]): Promise<void> {
    const { sql } = this.#house.fixture.db
    await Promise.all(this.#posted)
    const { id, checker } = this.#poll
    const uses = Array.from(this.#used).sort(([one], [other]) => this.#user(one) - this.#user(other))
    const { data } = await this.#page(0).next('pollend', ({ data }) => data.id === id)
    assert.deepEqual(
      data.tally,
      [0, 1, 2].map((n) => uses.filter(([, { answer }]) => answer === n).length),
    )
    assert.equal(data.outcome.advance?.cast ?? 0, before.length)
    if (data.kind === 'motion') assert.equal(data.outcome.carried, this.#isCarried)
    this.#poll.isOver = true
    const user = (one: number): number => this.#user(one)
    if (!checker) {
      if (mode !== 'hands') this.#checkShares(data.outcome, before)
      const stored = await sql`
        select member_id::int member, coalesce(by_id, member_id)::int by, answer from plenum.vote
        where poll_id = ${id} order by member_id`
      const named = uses.filter(([member]) => mode !== 'hands' || !onPaper.includes(member))
      const expected = named.map(([member, { by, answer }]) => ({
        member: user(member),
        by: user(by),
        answer,
      }))
      return assert.deepEqual([...stored], expected)
    }
    const { body } = await this.#node.get(
      `/meeting/${this.#meeting.id}/${this.#meeting.key(0)}/ballots/${id}.json`,
    )
    const { list } = (await checkBallots(body)) ?? {}
    assert.deepEqual(data.outcome?.hall?.tally, [null, null, null])
    const online = uses.filter(([member]) => !onPaper.includes(member))
    assert.deepEqual(
      list?.papers.map(({ id }) => id),
      online.map(([member]) => user(member)),
    )
    assert.deepEqual(
      new Map(list.ballots.map(({ pk, choice }) => [pk, choice])),
      new Map(online.map(([, { ballot, answer }]) => [ballot?.pk, answer])),
    )
  }

  /** The next chair gets more proxies than the rules allow, so that one for whoever chairs has to rest. */
  async #overloadNextChair(): Promise<void> {
    const [first, ...others] = latecomers
    const next = (this.#presiding % 3) + 1
    const record = (one: number, holder, more = {}) =>
      this.#chair({ type: 'mandate', principal: this.#user(one), holder, ...more })
    assert.ok(others.length > secretRules.mandates.perHolder)
    for (const one of latecomers) await record(one, null)
    this.#forChair.clear()
    this.#resting.clear()
    this.#waived.clear()
    await record(first, 'chair')
    this.#holders.set(first, this.#presiding)
    this.#forChair.add(first)
    for (const one of others) {
      await record(one, this.#user(next), { waiver: 'The meeting agreed' })
      this.#holders.set(one, next)
      this.#waived.add(one)
    }
    await this.#chair({ type: 'visitor', name: 'The manager' })
  }

  /** The proxies for whoever chairs go to the next chair, as far as the rules let one member hold them. */
  async #passChair(way: 'elected' | 'appointed'): Promise<void> {
    this.#followChair()
    const former = this.#presiding
    this.#presiding = (former % 3) + 1
    if (way === 'elected') await this.#electChair()
    else
      for (const one of [this.#presiding, former])
        await this.#chair({
          type: 'appoint',
          role: 'chair',
          user: this.#user(one),
          appointed: one !== former,
        })
    this.#followChair()
  }

  /** The role and the desk come with the acceptance, and the former chair loses both. */
  async #electChair(): Promise<void> {
    const item = ++this.#lastItem
    const name = this.#meeting.name(this.#seated[this.#presiding])
    const question = `${name} in the chair?`
    await this.#chair({ type: 'item', kind: 'election', title: question })
    await this.#chair({
      type: 'newpoll',
      kind: 'motion',
      item,
      question,
      bloc: [name],
      office: 'chair',
      declared: { result: 'carried' },
    })
    await this.#page(0).next('pollend', ({ data }) => data.question === question)
    assert.equal(await ask(this.#page(this.#presiding), { type: 'census' }), 'Permission denied')
    await this.#chair({ type: 'accept', item, name, accepts: true })
    for (const one of regulars.slice(1))
      assert.equal(
        await ask(this.#page(one), { type: 'census' }),
        one === this.#presiding ? 'done' : 'Permission denied',
      )
  }

  #followChair(): void {
    for (const principal of [...this.#forChair, ...this.#resting]) {
      if (this.#holders.get(principal) === this.#presiding) continue
      const held = [...this.#holders.values()].filter((holder) => holder === this.#presiding)
      if (held.length < secretRules.mandates.perHolder) {
        this.#holders.set(principal, this.#presiding)
        this.#count('proxy follows chair')
        this.#resting.delete(principal)
        this.#forChair.add(principal)
      } else {
        this.#holders.delete(principal)
        this.#forChair.delete(principal)
        this.#resting.add(principal)
        this.#count('proxy rests')
      }
    }
  }

  /** A proxy that has been used is the likeliest to change. */
  async #changeProxy(): Promise<void> {
    const represented = latecomers.filter((one) => (this.#used.get(one)?.by ?? one) !== one)
    const principal = this.#random.pick([...latecomers, ...represented, ...represented])
    const holder = this.#holders.has(principal) && this.#random.chance(0.6) ? null : 1 + this.#random.below(3)
    const letter = { principal: this.#user(principal), holder: holder && this.#user(holder) }
    const answer = await ask(this.#page(0), {
      type: 'mandate',
      ...letter,
      ...(holder === this.#presiding && { holder: 'chair' }),
    })
    if (answer !== 'done') return assert.match(answer, / holds as many votes as the rules allow$/)
    this.#count(holder === null ? 'proxy taken back' : 'proxy given')
    this.#endProxy(principal)
    if (holder === this.#presiding) this.#forChair.add(principal)
    if (holder !== null) this.#holders.set(principal, holder)
    if (this.#poll.isOver) this.#followChair()
  }

  #endProxy(principal: number): void {
    for (const proxies of [this.#holders, this.#forChair, this.#resting, this.#waived])
      proxies.delete(principal)
  }

  /** A page that has lost its connection reconnects by itself, which is no arrival. */
  async #come(one: number, entry = this.#lost.has(one) ? 'reconnected' : 'opened'): Promise<void> {
    if (this.#here.has(one)) return
    const path = `/ws/meeting/${this.#meeting.id}/${this.#meeting.key(this.#seated[one])}/0?page=${entry}`
    const page = await connect(this.#house, path, { protocols: ['plenum.v1'] })
    await page.next('messages')
    this.#here.set(one, page)
    this.#hasCome.add(this.#user(one))
    this.#lost.delete(one)
    if (entry === 'opened') this.#notBack.delete(one)
  }

  async #arrive(one: number): Promise<void> {
    await this.#come(one)
    if (this.#notBack.delete(one)) assert.equal(await ask(this.#page(one), { type: 'back' }), 'done')
  }

  /** Around a secret vote, the server keeps a lost connection to itself. These members come back at once. */
  #isLossHidden(one: number): boolean {
    const { checker, isUrnOpen } = this.#poll
    const hasDrawn = [...this.#used.values()].some(({ by }) => by === one)
    return this.#followsSecretCount || (checker !== null && (isUrnOpen || hasDrawn))
  }

  async #go(one: number, how: 'lost' | 'left'): Promise<void> {
    const page = this.#page(one)
    await (how === 'lost' ? page.reset() : page.close(1000))
    this.#here.delete(one)
    if (how === 'lost' && this.#isLossHidden(one)) {
      this.#count('hidden loss')
      return await this.#come(one)
    }
    if (how === 'lost') this.#lost.add(one)
    this.#count(how)
    await this.#page(0).next('removeuser', ({ data }) => data.id === this.#user(one))
  }

  async #restart(meanwhile?: () => Promise<void>): Promise<void> {
    this.#count('restart')
    await Promise.all(this.#posted)
    const nodes = [...this.#house.nodes]
    await Promise.all(nodes.map((node) => node.kill()))
    await meanwhile?.()
    const hidden = [...this.#here.keys()].filter((one) => this.#isLossHidden(one))
    for (const one of this.#here.keys()) this.#lost.add(one)
    this.#here.clear()
    for (const node of nodes) await this.#house.restart(node)
    for (const one of hidden) await this.#come(one)
    await until('all others are given up', async () => {
      const stayed = await this.#house.fixture.db.sql`
        select from plenum.attendance where meeting_id = ${this.#meeting.id} and left_at is null`
      return stayed.length === hidden.length
    })
    await this.#come(0)
  }

  async #chair(command: object): Promise<void> {
    assert.equal(await ask(this.#page(0), command), 'done')
  }

  #page(one: number): Member {
    return this.#here.get(one) ?? assert.fail(`${one} is not here`)
  }

  #count(accident: string): void {
    this.#seen.set(accident, (this.#seen.get(accident) ?? 0) + 1)
  }
}

const byNumber = (one: number, other: number): number => one - other

test('whatever accidents happen, each member is offered their votes, and each vote that is cast counts once', async (t) => {
  // Without a grace period, every lost connection is one that lasts too long.
  const alone = new NodesFixture(await openServerFixture(t, { grace: 0 }))
  alone.nodes.push(await alone.fixture.start())
  const pair = await openNodes(t, [currentRuntime(), currentRuntime()], { grace: 0 })
  const seen = new Map<string, number>()
  for (const seed of seeds) {
    const house = seed % 2 === 0 ? pair : alone
    const { fixture } = house
    const meeting = await createMeetingFixture(fixture.db.sql, house, weights.length + voteless.length)
    await moveTime(fixture.db.sql, meeting.id)`
      update membership_meeting set dateandtime = now() + interval '10 minutes' where id = ${meeting.id}`
    await enroll(fixture.db.sql, meeting, [...weights.keys(), ...voteless])
    const [passive, child, newcomer] = voteless.map((one) => meeting.user(one))
    await fixture.db.sql`update membership_member set paiduntil = null where user_id = ${passive}`
    await fixture.db.sql`
      insert into plenum.member (member_id, entitled, is_voteless, born_on, joined_on)
      values (${passive}, false, true, null, null), (${child}, true, false, current_date, null),
        (${newcomer}, true, false, null, current_date + 3)`
    const replacedBy = seed % 4 < 2 ? 'attending' : 'voting'
    const assembly = new Assembly(house, replacedBy, meeting, new Random(seed), seen)
    await t.test(`the assembly of seed ${seed}`, () => assembly.play())
  }
  t.diagnostic(JSON.stringify(Object.fromEntries(seen)))
  const expected = [
    ...['answer lost', 'hidden loss', 'left', 'lost', 'restart'],
    ...['proxy follows chair', 'proxy given', 'proxy rests', 'proxy taken back'],
    ...['paper outlives proxy', 'vote outlives proxy'],
    ...breaks.map((kind) => `break: ${kind}`),
    ...['asked whether back', 'no quorum after a night', 'quorum lasts'],
    ...['place taken', 'place handed back', 'proxy ends with place', 'vote in advance goes with delegate'],
    ...['barred delegate', 'barred substitute', 'amendment: fall', 'amendment: reword'],
  ]
  assert.deepEqual(Array.from(seen.keys()).sort(), expected.sort())
})
