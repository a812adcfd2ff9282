// Holds a meeting by the pages' own functions. Each wording has an amount of its own, by which it is found again.

import assert from 'node:assert/strict'
import { readInvitation } from '../../../../src/meeting/parts/agenda/invitation/invitation.ts'
import { wordingOf } from '../../../../src/meeting/parts/agenda/standing/wording.ts'
import { wordsBelow } from '../../../../src/page/client/ballot/words.ts'
import { titleAfterEdit } from '../../../../src/page/client/forms/prepare/item-changes.ts'
import { correctedAgenda, sentFields } from '../../../../src/page/client/forms/prepare/pasted-items.ts'
import { keyedLines, pastedOutline } from '../../../../src/page/client/forms/prepare/pasted-starts.ts'
import { termsToPut } from '../../../../src/page/client/forms/terms/terms.ts'
import type { Item } from '../../../../src/page/client/live/assembly/items.ts'
import type { Draft } from '../../../../src/page/client/live/protocol.ts'
import { receive, type State } from '../../../../src/page/client/live/state.ts'
import { actionsOf } from '../../../../src/page/client/meeting/desk/actions.ts'
import { declarationOf } from '../../../../src/page/client/meeting/desk/agreement.ts'
import { jointTerms } from '../../../../src/page/client/meeting/desk/joint.ts'
import { type Local, momentOf, phaseOf } from '../../../../src/page/client/meeting/desk/phase.ts'
import { reviewed, reviewOf } from '../../../../src/page/client/meeting/desk/review.ts'
import { annulmentFor } from '../../../../src/page/client/meeting/table/change.ts'
import {
  furtherWords,
  parentOfFurther,
  rewordingCommands,
} from '../../../../src/page/client/meeting/table/further.ts'
import { stateOf } from '../../../support/page-state.ts'
import { RealMeeting } from '../../../support/real-meeting.ts'
import { until } from '../../../support/until.ts'

export const amountsIn = (text: string): string[] => text.match(/£\d+/g) ?? []

let lastAmount = 1000
export const newAmount = (): string => `£${++lastAmount}`

const withNewAmount = (words: string): string => words.replace(/£\d+/, newAmount())

export class WordedMeeting extends RealMeeting {
  readonly faults: string[] = []
  /** The wording that each motion should have by now, and every wording that any has had. */
  readonly wordings = new Map<number, string>()
  readonly everMoved = new Set<string>()
  readonly carried = new Set<number>()
  /** What the meeting before has resolved. It may head what that has left open. */
  readonly resolvedBefore: string[] = []
  /** The amounts that amendments have put, and those that were corrected before. */
  readonly amendments: string[] = []
  readonly slips: string[] = []
  #state = stateOf([])
  #read = 0

  get state(): State {
    for (const frame of this.desk.frames.slice(this.#read))
      this.#state = receive(this.#state, frame, 0, () => '')
    this.#read = this.desk.frames.length
    return this.#state
  }

  at(id: number): Item {
    return this.state.agenda.find((item) => item.id === id)
  }

  get #newest(): number {
    return Math.max(...this.state.agenda.map(({ id }) => id))
  }

  #expect(id: number, words: string): number {
    this.wordings.set(id, words)
    this.everMoved.add(words)
    return id
  }

  /** Records a fault if a text has an amount that none of these wordings has. */
  allowOnly(wordings: readonly string[], outlet: string, text: string): void {
    const allowed = [...wordings, ...this.resolvedBefore].flatMap(amountsIn)
    if (amountsIn(text).some((amount) => !allowed.includes(amount))) this.faults.push(`${outlet}: ${text}`)
  }

  async paste(text: string): Promise<void> {
    const { items } = correctedAgenda(keyedLines(pastedOutline(text, readInvitation(text)), {}), {})
    await this.give({ type: 'items', items: items.map(sentFields) })
  }

  /** Takes the motions on the agenda as they are, and returns them. */
  noteMotions(): Item[] {
    const motions = this.state.agenda.filter(({ kind }) => kind === 'motion')
    for (const motion of motions) this.#expect(motion.id, wordingOf(motion))
    return motions
  }

  /** Begins an item, and presses one of the desk's buttons. */
  async press(id: number, button: string, typed: Partial<Local> = {}): Promise<void> {
    await this.give({ type: 'goto', item: id })
    const { state } = this
    const { main, beside, links } = actionsOf(
      state,
      phaseOf(state, { at: momentOf(state), isResultClosed: true, ...typed }),
    )
    const action = [main, beside, ...links].find((one) => one?.says === button)
    assert.ok(action, `${button} at ${JSON.stringify(this.at(id))}`)
    await this.give(...action.give)
  }

  /** `wordings` are all that its ballot may show. */
  async #decide(draft: Draft, declared: object, wordings: readonly string[]): Promise<void> {
    const { terms } = reviewed(this.state, reviewOf(draft))
    const last = this.state.result?.id
    await this.give({ type: 'goto', item: terms.item }, declarationOf(terms, declared))
    const isTold = (id: number): boolean => this.at(id).voted
    await until(
      'the result',
      () => this.state.result?.id !== last && (terms.items ?? [terms.item]).every(isTold),
    )
    const { result, agenda } = this.state
    const { text } = wordsBelow(result, agenda)
    this.allowOnly(wordings, 'ballot', [result.question, text, ...result.answers].join(' | '))
    // In a choice, each wording follows the name of its answer.
    if (terms.kind === 'motion' && new Set(amountsIn(text)).size < amountsIn(text).length)
      this.faults.push(`twice on a ballot: ${text}`)
  }

  async vote(id: number, isCarried: boolean, typed = {}): Promise<void> {
    const terms = { ...termsToPut(this.at(id), this.state), ...typed }
    await this.#decide(terms, { result: isCarried ? 'carried' : 'rejected' }, [this.wordings.get(id)])
    if (isCarried) this.carried.add(id)
  }

  /** Carries all sub-items, or chooses the last. */
  async voteJointly(id: number, kind: 'motion' | 'choice'): Promise<void> {
    const terms = jointTerms(this.state, this.at(id), kind)
    const { items } = terms
    const declared =
      kind === 'motion' ? { result: 'carried' } : { result: 'chosen', winners: [items.length - 1] }
    await this.#decide(
      terms,
      declared,
      items.map((one) => this.wordings.get(one)),
    )
    for (const one of kind === 'motion' ? items : items.slice(-1)) this.carried.add(one)
  }

  async edit(id: number): Promise<void> {
    const item = this.at(id)
    const text = withNewAmount(wordingOf(item))
    const title = titleAfterEdit(item, text)
    const fields = item.text === '' ? { title: text } : { text, ...(title !== item.title && { title }) }
    await this.give({ type: 'goto', item: id }, { type: 'item', item: id, ...fields })
    this.#expect(id, text)
  }

  async amend(id: number, isEdited: boolean, isCarried: boolean): Promise<void> {
    const before = this.wordings.get(id)
    const text = withNewAmount(before)
    await this.press(id, 'do.addAmendment', { amending: { text, mover: 'Bo', known: this.#newest } })
    const amendment = this.#expect(this.#newest, text)
    if (isEdited) {
      await this.edit(amendment)
      this.slips.push(...amountsIn(text))
    }
    const after = this.wordings.get(amendment)
    this.amendments.push(...amountsIn(after))
    const terms = termsToPut(this.at(amendment), this.state)
    await this.#decide(terms, { result: isCarried ? 'carried' : 'rejected' }, [before, after])
    if (!isCarried) return
    await this.press(id, 'do.confirm')
    this.#expect(id, after)
  }

  /** Returns the ids of the parts. */
  async divide(id: number): Promise<number[]> {
    const dividing = [id, id].map((one) => withNewAmount(this.wordings.get(one)))
    await this.press(id, 'do.divide', { dividing })
    return dividing.map((text, n) => this.#expect(this.#newest - 1 + n, text))
  }

  async counter(id: number, hasOwnTitle: boolean): Promise<number> {
    const words = `That we pay only ${newAmount()}`
    const fields = hasOwnTitle ? { title: `Counter-motion ${this.#newest}`, text: words } : { title: words }
    await this.give({ type: 'item', kind: 'motion', parent: id, relation: 'rival', ...fields })
    return this.#expect(this.#newest, words)
  }

  async addFurther(after: number): Promise<number> {
    const words = `To pay the roofer ${newAmount()}`
    const parent = parentOfFurther(this.state.agenda, this.at(after))
    await this.give({ type: 'item', kind: 'motion', parent, relation: 'independent', ...furtherWords(words) })
    return this.#expect(this.#newest, words)
  }

  /** Presses "Change" at the table's last entry, and carries other words. */
  async change(id: number): Promise<void> {
    const { club, state } = this
    const { path } = await club.ok('POST', `/meetings/${this.id}/pass`)
    const { facts } = JSON.parse((await club.request('GET', `${path}/minutes.json`, {})).text)
    const typed = { question: withNewAmount(this.wordings.get(id)) }
    await this.give(
      ...annulmentFor(state, { replaces: state.result.id }),
      ...rewordingCommands(state.agenda, this.at(id), typed, facts),
    )
    await this.vote(this.#expect(id, typed.question), true, typed)
  }
}
