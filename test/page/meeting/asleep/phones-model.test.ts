// Phones are locked, discarded and woken at each step of open and secret votes, on three nodes that are killed in between.
// Some members are checked in at the door, and some are at home. The chair goes on without sleepers, marks some of them as
// gone, and switches one to a hand. The model knows only who is awake, checked in or gone, and what each has pressed.

import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { launchChromium, noChromium } from '../../../support/browser.ts'
import { confirm, goOn } from '../../../support/desk-page.ts'
import { isLong } from '../../../support/long-form.ts'
import { button, press } from '../../../support/in-sight.ts'
import { scrollAndPress } from '../../../support/preparing.ts'
import type { Phone } from '../../../support/phone.ts'
import { Random, seed } from '../../../support/random.ts'
import { castOn, hasGone, hasPapers, openSleepyHall } from '../../../support/sleepy-hall.ts'
import { until } from '../../../support/until.ts'

const answers = ['Yes', 'No', 'Abstain']
const proxies = 2
const leastForSecret = 5
/** A box that waits for nobody opens ten seconds after the last paper. */
const restMs = 11_000
const details = { place: 'The boathouse', call: 'https://call.example.org/rowers' }

/** `slept` and `cut short`: the chair goes on without some sleepers. In the second, she marks some as gone. */
type Vote = { mode: 'named' | 'secret'; course: 'whole' | 'slept' | 'cut short' | 'by hand' }

class Evening {
  readonly steps: string[] = []
  readonly #hall: Awaited<ReturnType<typeof openSleepyHall>>
  readonly #random: Random
  readonly #hasLatecomers: boolean
  readonly #atHome: Phone[]
  readonly #checkedIn = new Set<Phone>()
  readonly #gone = new Set<Phone>()
  /** Those without whom the last vote went on. They are the last to wake. */
  #skipped: Phone[] = []
  /** For the running vote: who has pressed which answer, and who has papers. */
  #pressed = new Map<Phone, number>()
  #drawn = new Set<Phone>()

  constructor(hall, random: Random, hasLatecomers: boolean) {
    this.#hall = hall
    this.#random = random
    this.#hasLatecomers = hasLatecomers
    this.#atHome = random.shuffled(hall.phones).slice(0, 4)
  }

  get #awake(): Phone[] {
    return this.#hall.phones.filter(({ state }) => state === 'awake')
  }

  /** What the desk and the phones that are awake show. */
  async screens(): Promise<string> {
    const pages = [this.#hall.desk, ...this.#awake.map(({ page }) => page)]
    return JSON.stringify(await Promise.all(pages.map((page) => page.locator('body').innerText())))
  }

  #votesOf(phones: Iterable<Phone>): number {
    return Array.from(phones).reduce(
      (sum, phone) => sum + (phone === this.#hall.phones[0] ? 1 + proxies : 1),
      0,
    )
  }

  async #do(phone: Phone, act: 'lock' | 'discard' | 'wake'): Promise<void> {
    this.steps.push(`${act} ${this.#hall.nameOf(phone)}`)
    await phone.does(act)
    if (act === 'wake') this.#gone.delete(phone)
  }

  #sleep(phone: Phone): Promise<void> {
    return this.#do(phone, this.#random.pick(['lock', 'lock', 'discard'] as const))
  }

  /** Something happens to one of these phones, or to the servers. */
  async #stir(phones: Phone[]): Promise<void> {
    const random = this.#random
    const { house, desk } = this.#hall
    if (random.chance(0.8)) {
      const phone = random.pick(phones)
      return await (phone.state === 'awake' ? this.#sleep(phone) : this.#do(phone, 'wake'))
    }
    const nodes = random.chance(0.5) ? [...house.nodes] : [random.pick(house.nodes)]
    this.steps.push(`restart ${nodes.length}`)
    await Promise.all(nodes.map((node) => node.kill()))
    await Promise.all(nodes.map((node) => house.restart(node)))
    for (const page of [desk, ...this.#awake.map(({ page }) => page)])
      await page.getByText('Connected', { exact: true }).waitFor()
  }

  async #checkIn(phone: Phone): Promise<void> {
    this.steps.push(`check in ${this.#hall.nameOf(phone)}`)
    await this.#hall.checkIn(phone)
    this.#checkedIn.add(phone)
    this.#gone.delete(phone)
  }

  /** Starts a vote, and returns those who are to be offered its ballot. */
  async #start(motion: number, order: Phone[]): Promise<Phone[]> {
    const hall = this.#hall
    const awaited = order.filter((phone) => !this.#gone.has(phone))
    const shutOut = this.#hasLatecomers
      ? []
      : awaited.filter((phone) => phone.state !== 'awake' && !this.#checkedIn.has(phone))
    await hall.givenUp()
    await hall.review(motion)
    if (shutOut.length > 0) await this.#goOnWithout(shutOut, true, 'Start the vote', 'Start without them')
    else await goOn(hall.desk, 'Start the vote')
    await until('the question', async () => (await hall.stored())?.number === motion)
    return awaited.filter((phone) => !shutOut.includes(phone))
  }

  async hold(motion: number, { mode, course }: Vote): Promise<void> {
    const hall = this.#hall
    const random = this.#random
    const isSecret = mode === 'secret'
    const isCutShort = course === 'slept' || course === 'cut short'
    this.#pressed = new Map()
    const inHall = random.pick(hall.phones.filter((phone) => !this.#atHome.includes(phone)))
    const byHand = course === 'by hand' ? [inHall] : []
    if (!this.#checkedIn.has(inHall) && (byHand.length > 0 || (motion > 1 && random.chance(0.5))))
      await this.#checkIn(inHall)
    const awake = isSecret ? leastForSecret : 1 + random.below(3)
    const last = new Set([...this.#skipped, ...byHand])
    const order = [...random.shuffled(hall.phones.filter((phone) => !last.has(phone))), ...last]
    await Promise.all(order.map((phone, n) => (n < awake ? this.#do(phone, 'wake') : this.#sleep(phone))))
    const awaited = await this.#start(motion, order)
    const late = isCutShort ? random.shuffled(awaited.slice(awake)).slice(0, 1 + random.below(2)) : []
    const voters = awaited.filter((phone) => !late.includes(phone) && !byHand.includes(phone))
    this.#skipped = late
    if (byHand.length > 0) await this.#switchToHand(inHall, awaited)
    if (isSecret) await this.#handOut(voters, late, course === 'cut short')
    for (const [n, phone] of voters.entries()) {
      await this.#stir(voters)
      assert.equal((await hall.stored()).ending, null, `the vote waits for ${hall.nameOf(phone)}`)
      await this.#do(phone, 'wake')
      const answer = this.#random.below(answers.length)
      this.#pressed.set(phone, answer)
      await castOn(phone, answers[answer])
      // With nobody awake a vote never ended early, so the last of those who were awake at the start stays so.
      if (isSecret || n !== awake - 1) await this.#sleep(phone)
    }
    await (isSecret ? this.#closeBox(isCutShort) : this.#endOpenVote(voters, late, course === 'cut short'))
    if (byHand.length > 0) await this.#checkIn(inHall)
  }

  /** With a call, the desk offers a hand only for those who are checked in. */
  async #switchToHand(phone: Phone, missing: Phone[]): Promise<void> {
    const { desk, nameOf, phones, meeting } = this.#hall
    const links = (name: string) => desk.getByRole('button', { name: `Votes by hand: ${name}` })
    const others = desk.locator('.desk-missing summary')
    await desk.locator('.desk-missing li').first().waitFor()
    if ((await others.count()) > 0) await press(others)
    for (const one of missing)
      assert.equal(await links(nameOf(one)).count(), Number(this.#checkedIn.has(one)))
    await scrollAndPress(button(desk, `Votes by hand: ${nameOf(phone)}`))
    await scrollAndPress(button(desk, 'Enter them yourself'))
    const answer = this.#random.below(answers.length)
    this.#pressed.set(phone, answer)
    this.steps.push(`${nameOf(phone)} by hand`)
    const represented =
      phone === phones[0]
        ? Array.from({ length: proxies }, (_, n) => meeting.name(phones.length + 1 + n))
        : []
    for (const name of [nameOf(phone), ...represented])
      await scrollAndPress(button(desk.getByRole('group', { name: new RegExp(`^${name}`) }), answers[answer]))
    await scrollAndPress(button(desk, /^Enter (\d) of \1/))
    await goOn(desk, 'Confirm the count in the hall')
  }

  async #handOut(voters: Phone[], late: Phone[], marksSome: boolean): Promise<void> {
    const hall = this.#hall
    this.#drawn = new Set()
    for (const phone of voters) {
      if (this.#drawn.size === leastForSecret) {
        await wait(restMs)
        assert.equal((await hall.stored()).isBoxOpen, false, `the box waits for ${hall.nameOf(phone)}`)
      }
      await this.#do(phone, 'wake')
      await Promise.any([hasPapers(phone), phone.page.getByRole('radio', { name: 'Yes' }).waitFor()])
      this.#drawn.add(phone)
      await this.#stir([...this.#drawn])
    }
    if (late.length > 0) await this.#goOnWithout(late, marksSome, 'Open the ballot box')
    await until('the box opens', async () => (await hall.stored()).isBoxOpen, 30_000)
  }

  /** The dialog has to name just these. Whoever is marked as gone is checked out. */
  async #goOnWithout(late: Phone[], marksSome: boolean, action: string, yes = action): Promise<void> {
    const { desk, nameOf } = this.#hall
    const dialog = desk.getByRole('dialog')
    await goOn(desk, action)
    for (const phone of late) await dialog.getByText(nameOf(phone)).first().waitFor()
    if (marksSome)
      await until('a tick for each', async () => (await dialog.getByRole('checkbox').count()) === late.length)
    for (const [n, phone] of late.entries()) {
      const isGone = marksSome && (n === 0 || this.#random.chance(0.3))
      this.steps.push(`${isGone ? 'mark as gone' : 'skip'} ${nameOf(phone)}`)
      if (!isGone) continue
      await scrollAndPress(hasGone(desk, nameOf(phone)))
      this.#gone.add(phone)
      this.#checkedIn.delete(phone)
    }
    await confirm(desk, yes)
  }

  get #tally(): number[] {
    const pressed = Array.from(this.#pressed.keys())
    return answers.map((_, n) => this.#votesOf(pressed.filter((phone) => this.#pressed.get(phone) === n)))
  }

  /** The chair has all phones unlocked, which sends whatever a killed node has lost. */
  async #endOpenVote(voters: Phone[], late: Phone[], marksSome: boolean): Promise<void> {
    const { desk, result } = this.#hall
    await Promise.all(voters.map((phone) => this.#do(phone, 'wake')))
    if (late.length > 0) {
      await desk
        .getByText(`${this.#votesOf(voters)} of ${this.#votesOf([...voters, ...late])} have voted`)
        .waitFor()
      await this.#goOnWithout(late, marksSome, 'End and count')
    }
    assert.deepEqual(await result(), { ending: late.length > 0 ? 'ended' : 'voted', tally: this.#tally })
  }

  /** A ballot can be missing only if its node was killed. The chair then wakes the phones, or counts without it. */
  async #closeBox(isCutShort: boolean): Promise<void> {
    const { desk, stored, result } = this.#hall
    await wait(restMs)
    const { ending, inBox } = await stored()
    const missing = ending ? 0 : this.#votesOf(this.#drawn) - inBox
    this.steps.push(`${missing} missing`)
    if (missing > 0) await desk.getByText(`Ballots in the box: ${inBox} of the ${inBox + missing} `).waitFor()
    if (missing === 0 || !isCutShort) {
      await Promise.all(Array.from(this.#drawn, (phone) => this.#do(phone, 'wake')))
      return assert.deepEqual(await result(), { ending: 'voted', tally: this.#tally })
    }
    await this.#goOnWithout([], true, 'End and count')
    const lacking = (await result()).tally.map((votes, n) => this.#tally[n] - votes)
    assert.ok(lacking.every((votes) => votes >= 0))
    assert.equal(
      lacking.reduce((sum, votes) => sum + votes),
      missing,
    )
  }
}

const votesOf = (...votes: [Vote['mode'], Vote['course']][]): Vote[] =>
  votes.map(([mode, course]) => ({ mode, course }))

/** Where latecomers vote, some sleep through the first vote, and the next has to wait for them all the same. */
function planEvening(random: Random, hasLatecomers: boolean): Vote[] {
  if (!hasLatecomers)
    return votesOf(['named', 'whole'], ['named', 'by hand'], ['named', 'cut short'], ['secret', 'whole'])
  return [
    ...votesOf(['named', 'slept']),
    ...random.shuffled(votesOf(['named', 'whole'], ['secret', 'whole'])),
    ...random.shuffled(votesOf(['named', 'cut short'], ['secret', 'cut short'], ['named', 'by hand'])),
  ]
}

suite(
  'whoever has not gone is offered each ballot or named at its start, and each vote is counted once or shown as missing',
  { skip: noChromium },
  async () => {
    const browser = await launchChromium()
    after(() => browser.close())
    for (let played = seed; played < seed + (isLong ? 5 : 1); played++)
      for (const latecomersVote of [true, false])
        test(`the evening of seed ${played}, ${latecomersVote ? 'with' : 'without'} latecomers`, async (t) => {
          const random = new Random(played)
          const votes = planEvening(random, latecomersVote)
          const motions = votes.map(({ mode }) => ({ mode }))
          const plan = { phones: 7, proxies, nodes: 3, details, rules: { latecomersVote }, motions }
          const evening = new Evening(await openSleepyHall(t, browser, plan), random, latecomersVote)
          for (const [n, vote] of votes.entries()) {
            let isHeld = false
            await t.test(`a ${vote.mode} vote: ${vote.course}`, async (t) => {
              try {
                await evening.hold(n + 1, vote)
                isHeld = true
              } finally {
                t.diagnostic(evening.steps.splice(0).join(', '))
                if (!isHeld) t.diagnostic(await evening.screens())
              }
            })
            if (!isHeld) return
          }
        })
  },
)
