// Reads from a script what was done to one item, so that a rule can ask for the cause of a difference.

import { isDeepStrictEqual } from 'node:util'
import type { Answers } from './answers.ts'
import type { Command, Script, Step } from './generator.ts'

/** An item has the fields that the program has sent. Its id is its place, from 1. */
type Agenda = readonly Command[]

/** A step, the agenda after it, and what each build has answered. */
export type Moment = Readonly<{
  entry: string
  step: Step & Command
  agenda: Agenda
  was: Command
  now: Command
}>

export const isDone = ({ replies }: Command): boolean => replies[0] === 'done'

function agendaAfter(agenda: Agenda, { type, item, ...fields }: Command = {}): Agenda {
  const id = agenda.length + 1
  if (type === 'amend') return [...agenda, { ...fields, id, kind: 'amendment', parent: item }]
  if (type !== 'item') return agenda
  return item ? agenda.with(item - 1, { ...agenda[item - 1], ...fields }) : [...agenda, { ...fields, id }]
}

export function momentsOf({ steps }: Script, was: Answers, now: Answers): Moment[] {
  let agenda: Agenda = []
  return steps.map((step, place) => {
    const entry = `step ${place + 1}`
    if (step.type === 'give' && isDone(was[entry])) agenda = agendaAfter(agenda, step.command)
    return { entry, step, agenda, was: was[entry], now: now[entry] }
  })
}

export class ItemHistory {
  readonly id: number
  readonly moments: readonly Moment[]

  constructor(id: number, moments: readonly Moment[]) {
    this.id = id
    this.moments = moments
  }

  /** The item at a moment, by default at the end. */
  at({ agenda } = this.moments.at(-1)): Command | undefined {
    return agenda[this.id - 1]
  }

  /** The items above it, the nearest first. */
  above(moment?: Moment): ItemHistory[] {
    const id = this.at(moment)?.parent
    const parent = id && new ItemHistory(id, this.moments)
    return parent ? [parent, ...parent.above(moment)] : []
  }

  /** All items of its meeting. */
  all(): ItemHistory[] {
    return this.moments.at(-1).agenda.map(({ id }) => new ItemHistory(id, this.moments))
  }

  below(): ItemHistory[] {
    return this.all().filter((one) => one.above().some(({ id }) => id === this.id))
  }

  /** The item with those above and below it, but without those beside it. */
  line(): ItemHistory[] {
    return [...this.above(), this, ...this.below()]
  }

  /** The questions that name it, alone or among several. */
  get questions(): Moment[] {
    return this.moments.filter(
      ({ step: { type, command } }) =>
        type === 'put' && [command.item, ...(command.items ?? [])].includes(this.id),
    )
  }

  /** For each completed vote on it alone, whether today's build has it carried. */
  get results(): boolean[] {
    return this.questions
      .filter(({ step }) => !step.command.items)
      .flatMap(({ now }) => now.pollend?.outcome?.carried ?? [])
  }

  isPutBefore(motion: ItemHistory): boolean {
    const whole = motion.questions.findLast(({ step, now }) => isDone(now) && !step.command.items)
    return this.questions.length > 0 && this.moments.indexOf(this.questions[0]) < this.moments.indexOf(whole)
  }

  get creation(): Moment | undefined {
    return this.moments.find((moment) => this.at(moment))
  }

  get answering(): Moment | undefined {
    return this.moments.find(({ step }) => step.type === 'answer' && step.item === this.id)
  }

  get opening(): Moment {
    return this.moments.find(({ step }) => step.type === 'open')
  }

  get invitations(): Moment[] {
    return this.moments.filter(({ step }) => step.type === 'invite')
  }

  /** Its majority and manner by docs/clients/purposes.md, in the form of the answers' `terms`. */
  terms(moment?: Moment): string[] {
    const { draft, kind } = this.at(moment) ?? {}
    const sources = draft && !draft.inherits ? [this] : [this, ...this.above(moment)]
    const nearest = (term: string): string =>
      sources.map((one) => one.at(moment)?.draft?.[term]).find(Boolean)
    return [kind !== 'amendment' && nearest('majority'), nearest('manner')].filter(Boolean)
  }

  /** Whether a step between these moments has changed its terms, and not its own draft. */
  hasInherited(from: Moment, until = this.moments.at(-1)): boolean {
    const period = this.moments.slice(this.moments.indexOf(from), this.moments.indexOf(until) + 1)
    return period.slice(1).some((moment, place) => {
      const before = period[place]
      return (
        this.at(moment)?.draft === this.at(before)?.draft &&
        !isDeepStrictEqual(this.terms(moment), this.terms(before))
      )
    })
  }

  /** Whether it has inherited other terms between its votes in advance and the opening. */
  get hasInheritedLapse(): boolean {
    return this.answering !== undefined && this.hasInherited(this.answering, this.opening)
  }

  /** Whether it was added between these moments, or has another text, place or terms. */
  hasChanged(from: Moment, until: Moment): boolean {
    const offer = (moment: Moment): unknown[] => {
      const { text, parent, relation } = this.at(moment) ?? {}
      return [text, parent, relation, this.terms(moment)]
    }
    return !isDeepStrictEqual(offer(from), offer(until))
  }
}
