import assert from 'node:assert/strict'
import { test } from 'node:test'
import { casesOf, isQuick } from '../../../../test/support/long-form.ts'
import { seed } from '../../../../test/support/random.ts'
import { SeededAssembly } from '../../../../test/support/seeded-assembly.ts'
import { adoptedText } from '../../documents/minutes/decisions.ts'
import { votesOf } from '../../documents/minutes/votes.ts'
import { textToShow } from '../../voting/words.ts'

const seen = new Set<string>()

/** Each motion and choice takes two of three sub-items under a new heading. */
class JointAssembly extends SeededAssembly {
  #taken: number[] = []

  get #agenda() {
    return this.meeting.view.assembly.parts.agenda
  }

  override addTerms(terms): void {
    this.#taken = []
    if (terms.kind !== 'motion' && terms.kind !== 'choice') return
    const item = this.#agenda.length + 1
    const ids = [item + 1, item + 2, item + 3]
    const relation = terms.kind === 'choice' ? 'rival' : 'independent'
    const clauses = ids.map((id) => ({
      title: 'Clause',
      text: `<${id}>`,
      kind: 'motion',
      level: 2,
      relation,
    }))
    this.meeting.ask(1, { type: 'items', items: [{ title: 'Heading' }, ...clauses] })
    this.#taken = ids.toSpliced(this.random.below(3), 1)
    Object.assign(terms, { item, items: this.#taken })
  }

  override checkResult(result): void {
    if (this.#taken.length === 0) return
    const idsIn = (text: string): number[] => Array.from(text.matchAll(/<(\d+)>/g), ([, id]) => Number(id))
    assert.deepEqual(idsIn(textToShow(this.poll, this.#agenda.at(-4)).text), this.#taken)
    const { carried, winner } = result.outcome ?? {}
    const due = this.#taken.filter((_, n) => carried && (result.kind === 'motion' || n === winner))
    const [vote] = votesOf({ polls: [{ ...result, decision: result }], items: this.#agenda } as never)
    assert.deepEqual(idsIn(adoptedText(vote)), due)
    for (const { id, voted, outcome } of this.#agenda.slice(-3)) {
      assert.equal(outcome?.verdict === 'carried', due.includes(id))
      assert.equal(voted, Boolean(result.outcome) && this.#taken.includes(id))
    }
    seen.add(`${result.kind} ${due.length}`)
  }
}

test('whatever happens, exactly those sub-items are carried and resolved that were shown and won', () => {
  for (let n = 0; n < casesOf(100); n++)
    assert.doesNotThrow(() => new JointAssembly(seed * 10_000 + n).play(), `assembly ${n}`)
  if (isQuick) return
  assert.deepEqual([...seen].sort(), ['choice 0', 'choice 1', 'motion 0', 'motion 2'])
})
