// Phones are locked, discarded and woken at each step of open and secret votes, on three nodes that are killed in between.
// The model knows only who is awake, whom the chair has passed over, and what each has pressed.

import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { launchChromium, noChromium } from '../../../support/browser.ts'
import { confirm, goOn } from '../../../support/desk-page.ts'
import { isLong } from '../../../support/long-form.ts'
import type { Phone } from '../../../support/phone.ts'
import { Random, seed } from '../../../support/random.ts'
import { castOn, hasPapers, openSleepyHall } from '../../../support/sleepy-hall.ts'
import { until } from '../../../support/until.ts'

const answers = ['Yes', 'No', 'Abstain']
const proxies = 2
const leastForSecret = 5
/** A box that waits for nobody opens ten seconds after the last paper. */
const restMs = 11_000

class Evening {
  readonly steps: string[] = []
  readonly #hall: Awaited<ReturnType<typeof openSleepyHall>>
  readonly #random: Random
  readonly #passedOver = new Set<Phone>()
  /** For the running vote: who has pressed which answer, and who has papers. */
  #pressed = new Map<Phone, number>()
  #drawn = new Set<Phone>()

  constructor(hall, random: Random) {
    this.#hall = hall
    this.#random = random
  }

  get #awaited(): Phone[] {
    return this.#hall.phones.filter((phone) => !this.#passedOver.has(phone))
  }

  get #awake(): Phone[] {
    return this.#hall.phones.filter(({ state }) => state === 'awake')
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
    if (act === 'wake') this.#passedOver.delete(phone)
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

  async hold(motion: number, isSecret: boolean, isCutShort: boolean): Promise<void> {
    const hall = this.#hall
    this.#pressed = new Map()
    const awake = isSecret ? leastForSecret : 1 + this.#random.below(3)
    const order = this.#random.shuffled(hall.phones)
    await Promise.all(order.map((phone, n) => (n < awake ? this.#do(phone, 'wake') : this.#sleep(phone))))
    await hall.givenUp()
    await hall.review(motion)
    await goOn(hall.desk, 'Start the vote')
    await until('the question', async () => (await hall.stored())?.number === motion)
    const awaited = order.filter((phone) => this.#awaited.includes(phone))
    const late = isCutShort ? awaited.slice(awake).slice(-1) : []
    const voters = awaited.filter((phone) => !late.includes(phone))
    if (isSecret) await this.#handOut(voters, late)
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
    await (isSecret ? this.#closeBox(isCutShort) : this.#endOpenVote(voters, late))
  }

  async #handOut(voters: Phone[], late: Phone[]): Promise<void> {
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
    if (late.length > 0) await this.#goOnWithout(late, 'Open the ballot box')
    await until('the box opens', async () => (await hall.stored()).isBoxOpen, 30_000)
  }

  async #goOnWithout(late: Phone[], press: string): Promise<void> {
    const { desk, nameOf } = this.#hall
    await goOn(desk, press)
    for (const phone of late) {
      await desk.getByRole('dialog').getByText(nameOf(phone)).waitFor()
      this.#passedOver.add(phone)
      this.steps.push(`pass over ${nameOf(phone)}`)
    }
    await confirm(desk, press)
  }

  get #tally(): number[] {
    const pressed = Array.from(this.#pressed.keys())
    return answers.map((_, n) => this.#votesOf(pressed.filter((phone) => this.#pressed.get(phone) === n)))
  }

  /** The chair has all phones unlocked, which sends whatever a killed node has lost. */
  async #endOpenVote(voters: Phone[], late: Phone[]): Promise<void> {
    const { desk, result } = this.#hall
    await Promise.all(voters.map((phone) => this.#do(phone, 'wake')))
    if (late.length > 0) {
      await desk
        .getByText(`${this.#votesOf(voters)} of ${this.#votesOf([...voters, ...late])} have voted`)
        .waitFor()
      await this.#goOnWithout(late, 'End and count')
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
    if (missing > 0)
      await desk.getByText(`${missing === 1 ? 'One ballot is' : `${missing} ballots are`} missing`).waitFor()
    if (missing === 0 || !isCutShort) {
      await Promise.all(Array.from(this.#drawn, (phone) => this.#do(phone, 'wake')))
      return assert.deepEqual(await result(), { ending: 'voted', tally: this.#tally })
    }
    await this.#goOnWithout([], 'End and count')
    const lacking = (await result()).tally.map((votes, n) => this.#tally[n] - votes)
    assert.ok(lacking.every((votes) => votes >= 0))
    assert.equal(
      lacking.reduce((sum, votes) => sum + votes),
      missing,
    )
  }
}

suite(
  'each vote is counted once or shown as missing, and only the chair ends one early',
  { skip: noChromium },
  async () => {
    const browser = await launchChromium()
    after(() => browser.close())
    for (let played = seed; played < seed + (isLong ? 5 : 1); played++)
      test(`the evening of seed ${played}`, async (t) => {
        const random = new Random(played)
        const votes = random.shuffled(
          ['named', 'secret'].flatMap((mode) => [true, false].map((isCutShort) => ({ mode, isCutShort }))),
        )
        const motions = votes.map(({ mode }) => ({ mode }))
        const evening = new Evening(
          await openSleepyHall(t, browser, { phones: 7, proxies, nodes: 3, motions }),
          random,
        )
        for (const [n, { mode, isCutShort }] of votes.entries()) {
          let isHeld = false
          await t.test(`a ${mode} vote${isCutShort ? ' that the chair cuts short' : ''}`, async (t) => {
            try {
              await evening.hold(n + 1, mode === 'secret', isCutShort)
              isHeld = true
            } finally {
              t.diagnostic(evening.steps.splice(0).join(', '))
            }
          })
          if (!isHeld) return
        }
      })
  },
)
