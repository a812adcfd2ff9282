// runner: slow
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { seed } from '../../../../test/support/random.ts'
import { SeededAssembly } from '../../../../test/support/seeded-assembly.ts'
import { adoptedText } from '../../documents/minutes/decisions.ts'
import { votesOf } from '../../documents/minutes/votes.ts'
import type { MinutesFacts } from '../../minutes/facts.ts'
import { findStandings } from '../../minutes/standings.ts'
import { figuresOf } from '../../documents/result-figures.ts'

const seen = new Set<string>()
const clauses = [2, 3, 4]
const hasQuorum = ({ census, outcome }) => census.quorate && outcome.leastCast?.met !== false

/** Three clauses under one heading are declared, counted, challenged and annulled, alone and in pairs. */
class DeclaringAssembly extends SeededAssembly {
  /** The result of each question on them. */
  readonly #results = new Map()
  /** The polls that should not be annulled, each with its clauses. */
  readonly #standing = new Map<number, number[]>()
  /** The clauses that only a count may decide. */
  readonly #counted = new Set<number>()
  readonly #demandable = new Set<number>()
  #taken: number[] = []

  get #assembly() {
    return this.meeting.view.assembly
  }

  #takeClauses(): object {
    const { random } = this
    this.#taken = random.chance(0.7) ? [random.pick(clauses)] : clauses.toSpliced(random.below(3), 1)
    const [item, other] = this.#taken
    return other ? { item: 1, items: this.#taken } : { item, text: `<${item}>` }
  }

  #declare(): void {
    const result = this.random.pick(['carried', 'carried', 'rejected', 'disposed'])
    const terms = {
      question: `D${this.#results.size}`,
      declared: { result, words: 'so' },
      ...this.#takeClauses(),
    }
    const answer = this.meeting.ask(1, { type: 'newpoll', kind: 'motion', ...terms })
    seen.add(answer)
    const settled = [...this.#counted, ...Array.from(this.#standing.values()).flat()]
    const isFree = this.#taken.every((id) => !settled.includes(id))
    assert.equal(answer === 'done', isFree && this.#assembly.census.quorate, answer)
    if (answer !== 'done') return
    const told = this.meeting.told('everyone', 'pollend')
    assert.deepEqual([told.outcome.carried, told.tally], [result === 'carried', [null, null, null]])
    this.#results.set(told.id, told)
    this.#standing.set(told.id, this.#taken)
    this.#demandable.add(told.id)
  }

  #demand(poll: number): void {
    const answer = this.meeting.ask(1, { type: 'demandcount', poll })
    assert.equal(answer === 'done', this.#demandable.has(poll), answer)
    if (answer === 'done') for (const id of this.#standing.get(poll)) this.#counted.add(id)
  }

  override stir(isCounted = false): void {
    super.stir(isCounted)
    if (this.poll) return
    const { meeting, random } = this
    const motions = clauses.map((id) => ({
      title: `Clause ${id}`,
      text: `<${id}>`,
      kind: 'motion',
      level: 2,
    }))
    if (this.#assembly.parts.agenda.length === 0)
      meeting.ask(1, { type: 'items', items: [{ title: 'Heading' }, ...motions] })
    const poll = random.pick([0, ...this.#standing.keys()])
    const act = random.below(6)
    if (act < 3) this.#declare()
    if (act === 3) this.#demand(poll)
    if (act === 4 && meeting.ask(1, { type: 'annul', poll, reason: 'A slip' }) === 'done')
      this.#standing.delete(poll)
    if (act === 5) {
      for (const item of [1, null]) meeting.ask(1, { type: 'goto', item })
      this.#demandable.clear()
    }
    this.#checkResolved()
  }

  override addTerms(terms): void {
    this.#taken = []
    if (terms.kind === 'motion' && terms.manner !== 'assent') Object.assign(terms, this.#takeClauses())
  }

  override checkResult(result): void {
    if (this.#taken.length === 0) return
    for (const id of this.#taken) this.#counted.add(id)
    if (!result.outcome) return
    this.#results.set(result.id, result)
    for (const [poll, ids] of this.#standing)
      if (this.#results.get(poll).declared && ids.some((id) => this.#taken.includes(id))) {
        assert.deepEqual(ids, this.#taken)
        if (hasQuorum(this.#results.get(poll)) && !hasQuorum(result)) continue
        this.#standing.delete(poll)
        seen.add('replaced')
      }
    this.#standing.set(result.id, this.#taken)
    this.#checkResolved()
  }

  #checkResolved(): void {
    const { decided, parts } = this.#assembly
    const polls = Array.from(this.#results.values(), (result) => ({
      ...result,
      decision: result,
      annulled: !decided.has(result.id),
    }))
    const meeting = { polls, items: parts.agenda, seals: [] }
    const facts = { ...meeting, standings: findStandings(meeting) } as unknown as MinutesFacts
    for (const vote of votesOf(facts)) {
      const { id, outcome } = this.#results.get(vote.poll.id)
      const resolved = Array.from(adoptedText(vote).matchAll(/<(\d)>/g), ([, clause]) => Number(clause))
      const stands = (clause: number): boolean => {
        const on = polls.filter((one) => this.#standing.get(one.id)?.includes(clause))
        return (on.findLast(hasQuorum) ?? on.at(-1))?.id === id
      }
      assert.deepEqual(resolved, outcome.carried ? clauses.filter(stands) : [])
      const { bars, isDeclared } = figuresOf(facts, vote)
      assert.deepEqual([bars.length, isDeclared], outcome.declared ? [0, true] : [3, undefined])
    }
  }
}

test('only words that were put and carried, or declared carried, are resolved, and no declaration overrules a count', () => {
  for (let n = 0; n < 100; n++)
    assert.doesNotThrow(() => new DeclaringAssembly(seed * 10_000 + n).play(), `assembly ${n}`)
  for (const met of ['done', 'replaced', 'countedBefore', 'decidedBefore']) assert.ok(seen.has(met), met)
})
