import assert from 'node:assert/strict'
import { test } from 'node:test'
import { casesOf, isQuick } from '../../../../test/support/long-form.ts'
import { seed } from '../../../../test/support/random.ts'
import { SeededAssembly } from '../../../../test/support/seeded-assembly.ts'
import { hidesConnections } from '../ballot/hidden-connections.ts'

const chair = 1
const hourMs = 3_600_000
const seen = new Set<string>()
const usesPage = (member: number): boolean => member % 4 !== 0

/** Takes breaks between its votes, forgets some of them, and keeps its own list of who has not come back. */
class AdjourningAssembly extends SeededAssembly {
  readonly notBack = new Set<number>()
  readonly known = new Set<number>()
  /** Who has opened their page since this was last cleared. */
  readonly opened = new Set<number>()
  isAdjourned = false

  override moreRules(): object {
    return {
      quorum: { at: this.random.pick(['opening', 'vote']), need: [1, 2], atLeast: true, represented: true },
    }
  }

  override come(one: number): void {
    if (this.banned.has(one)) return
    const { view } = this.meeting
    const isHidden = view.attendees.has(one) && hidesConnections(view)
    const entry = this.known.has(one) ? this.random.pick(['opened', 'reconnected'] as const) : 'opened'
    this.meeting.come(one, usesPage(one) ? entry : undefined)
    this.here.add(one)
    this.known.add(one)
    if (entry === 'opened') this.opened.add(one)
    if (isHidden) return
    if (usesPage(one) && this.isAdjourned) this.notBack.add(one)
    else if (!usesPage(one) || entry === 'opened') this.notBack.delete(one)
    else if (this.notBack.has(one)) seen.add('reconnection')
  }

  #give(command: object, answer = 'done'): void {
    assert.equal(this.meeting.ask(chair, command), answer)
  }

  #tryToDecide(refusal: string): void {
    this.#give({ type: 'newpoll', kind: 'motion', question: 'Now?', minutes: 1, anyway: true }, refusal)
  }

  #sendHome(kept: ReadonlySet<number>): void {
    for (const one of this.known)
      if (!kept.has(one) && (usesPage(one) || !this.here.has(one))) this.notBack.add(one)
  }

  #checkResumed(wasLong: boolean): void {
    this.notBack.delete(chair)
    const { present, represented, needed, quorate } = this.meeting.view.assembly.census
    if (wasLong) assert.equal(quorate, present + represented >= needed, 'no earlier quorum holds')
  }

  #takeBreak(): void {
    const proxies = () => Array.from(this.meeting.view.assembly.mandates.keys())
    const before = proxies()
    this.#give({ type: 'adjourn' })
    this.isAdjourned = true
    this.ways.clear()
    this.#sendHome(new Set())
    this.come(this.random.pick(this.members))
    assert.deepEqual(proxies(), before)
    const hours = this.random.pick([1, 14])
    this.meeting.wait(hours * hourMs)
    for (let n = 0; n < 4; n++) this.stir()
    this.#tryToDecide('adjourned')
    this.#give({ type: 'resume' })
    this.isAdjourned = false
    this.#checkResumed(hours > 6)
    seen.add(`break of ${hours}`)
  }

  #forgetToAdjourn(): void {
    this.meeting.wait(14 * hourMs)
    this.#tryToDecide('longSilence')
    const old = Array.from(this.ways.keys())
    this.opened.clear()
    this.come(this.random.pick(this.members))
    const arrival = this.random.pick(this.members)
    if (!old.includes(arrival)) this.checkIn(arrival, 'device')
    const yes = this.random.chance(0.6)
    this.#give({ type: 'wasadjourned', yes })
    seen.add(`answer ${yes}`)
    if (!yes) return
    for (const one of old) this.ways.delete(one)
    this.#sendHome(new Set([...this.opened].filter(usesPage)))
    this.#checkResumed(true)
  }

  override stir(isCounted = false): void {
    const { random, meeting } = this
    const mayBreak = !this.poll && !this.isAdjourned && !meeting.view.result?.outcome?.tied
    const asked = [...this.notBack].filter((one) => this.here.has(one))
    if (mayBreak && random.chance(0.15)) this.#takeBreak()
    else if (mayBreak && random.chance(0.1)) this.#forgetToAdjourn()
    else if (asked.length > 0 && !this.isAdjourned && !isCounted && random.chance(0.4)) {
      const one = random.pick(asked)
      assert.equal(meeting.ask(one, { type: 'back' }), 'done')
      this.notBack.delete(one)
      seen.add('back')
    } else super.stir(isCounted)
    this.check()
  }

  #isPresent(one: number): boolean {
    return this.ways.has(one) || (this.meeting.view.attendees.has(one) && !this.notBack.has(one))
  }

  override check(): void {
    const { present } = this.meeting.view.assembly.standings
    assert.deepEqual(present, new Set(this.members.filter((one) => this.#isPresent(one))))
  }

  override use(by: number, member: number, vote: unknown): string {
    const answer = super.use(by, member, vote)
    const hasVote = this.poll.kind && !this.meeting.view.poll?.ledger.entries.get(member)?.by
    if (this.notBack.has(by) && !this.ways.has(by) && hasVote) assert.notEqual(answer, 'done')
    return answer
  }
}

test('whatever happens around a break, exactly those count who have arrived since', () => {
  for (let n = 0; n < casesOf(60); n++)
    assert.doesNotThrow(() => new AdjourningAssembly(seed * 10_000 + n).play(), `assembly ${n}`)
  if (isQuick) return
  const expected = ['answer false', 'answer true', 'back', 'break of 1', 'break of 14', 'reconnection']
  assert.deepEqual([...seen].sort(), expected)
})
