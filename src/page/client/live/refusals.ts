import type { CodeFor } from '../../../meeting/model/refusal-codes.ts'
import english from '../../../texts/en/refusals.json' with { type: 'json' }
import type rulings from '../../../texts/en/rulings.json'
import { catalogue } from '../kit/texts.ts'
import type { Refusal } from './state.ts'

const t = catalogue(english satisfies Record<Exclude<CodeFor<'people'>, keyof typeof rulings>, string>)

/** The refusals of requests that this page never sends: it is then older or newer than the server. */
const misunderstood: Record<CodeFor<'clients'>, true> = {
  invalidJson: true,
  notObject: true,
  unknownCommand: true,
  notText: true,
  invalid: true,
  missing: true,
  invalidAnswer: true,
  rulesNotObject: true,
  secretAt: true,
  endElsewhere: true,
  endAt: true,
  electionAt: true,
  rankedMajority: true,
  noUnranked: true,
  notSealed: true,
  noBooth: true,
}

/** Whether the words that every member loads have this refusal. */
export const isCommonRefusal = ({ code = '' }: Refusal): boolean => t.has(code)

/** Why a command was refused, in the reader's words. A refusal that this page does not know is quoted. */
export function refusalText({ code = '', values, text = '' }: Partial<Refusal>): string {
  if (t.has(code)) return t(code, values)
  return Object.hasOwn(misunderstood, code) ? t('reload') : t('unknown', { text })
}

/** A longer question is cut, so that a notice leaves room for the next ballot. */
const maxNamed = 60

/** A question as a notice names it. */
export function named({ question }: { question: string }): { question: string } {
  const letters = Array.from(question)
  return { question: letters.length > maxNamed ? `${letters.slice(0, maxNamed).join('')}…` : question }
}
