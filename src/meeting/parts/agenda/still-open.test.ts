import assert from 'node:assert/strict'
import { test } from 'node:test'
import { casesOf, isQuick } from '../../../../test/support/long-form.ts'
import { seed } from '../../../../test/support/random.ts'
import { SeededAssembly } from '../../../../test/support/seeded-assembly.ts'
import { isStillOpen } from './still-open.ts'
import { takeUp } from './take-up.ts'
import type { Agenda } from './types.ts'

const seen = new Set<string>()

/** Adds tasks and notes at any moment, and keeps items open before and after their votes. */
class OpenAssembly extends SeededAssembly {
  readonly open = new Set<number>()
  readonly notes: string[] = []
  #motion: number | null = null

  get parts() {
    return this.meeting.view.assembly.parts
  }

  #add(command: object): number {
    const id = this.parts.agenda.length + 1
    assert.equal(this.meeting.ask(1, { title: `${id}`, ...command }), 'done')
    return id
  }

  #mark(item: number, status: string | null, isCarried: boolean): void {
    const isTaken = this.meeting.ask(1, { type: 'keepopen', item, status }) === 'done'
    assert.equal(isTaken, status !== 'reading' || isCarried)
    if (!isTaken) return
    if (status === 'open' || status === 'reading') this.open.add(item)
    else this.open.delete(item)
    seen.add(String(status))
  }

  override stir(isCounted = false): void {
    super.stir(isCounted)
    const what = this.random.below(12)
    if (what === 0) this.open.add(this.#add({ type: 'task', parent: this.#motion, user: 1 }))
    if (what === 1) this.#mark(this.#add({ type: 'item' }), this.random.pick(['open', 'reading']), false)
    if (what === 2 && this.open.size > 0) this.#mark(this.random.pick([...this.open]), 'done', false)
    if (what !== 3) return
    this.notes.push(`Carried ${this.notes.length}`)
    assert.equal(this.meeting.ask(1, { type: 'minute', text: this.notes.at(-1) }), 'done')
  }

  override addTerms(terms): void {
    this.#motion =
      terms.kind === 'motion' ? this.#add({ type: 'item', kind: 'motion', text: 'Words.' }) : null
    Object.assign(terms, { item: this.#motion }, this.#motion && { purpose: 'motion' })
  }

  override checkResult({ outcome }): void {
    if (this.#motion !== null)
      this.#mark(this.#motion, this.random.pick(['open', 'reading', null]), outcome?.carried === true)
  }
}

const openIn = (agenda: Agenda) => agenda.filter((item) => isStillOpen(item, agenda))
const titlesOf = (agenda: Agenda) => new Set(openIn(agenda).map(({ title }) => Number(title)))

test('whatever happens, exactly what was left open is open on the next agenda, and no note is lost', () => {
  for (let n = 0; n < casesOf(40); n++) {
    const { parts, open, notes } = new OpenAssembly(seed * 10_000 + n).play()
    const { agenda, timedNotes } = parts
    const matters = openIn(agenda).map((item) => ({
      item,
      agenda,
      matter: `1.${item.id}`,
      meetingTitle: 'May',
    }))
    assert.deepEqual(
      titlesOf(takeUp([], matters, { tasksTitle: 'Tasks', before: null, firstId: 1 }) as Agenda),
      open,
      `assembly ${n}`,
    )
    assert.deepEqual(
      timedNotes.map(({ text }) => text),
      notes,
    )
  }
  if (isQuick) return
  assert.deepEqual([...seen].sort(), ['done', 'null', 'open', 'reading'])
})
