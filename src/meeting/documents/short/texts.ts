import { catalogue } from '../../../texts/catalogue.ts'
import english from '../../../texts/en/short.json' with { type: 'json' }
import type { Language } from '../../../texts/languages.ts'
import type { Texts } from '../../../texts/texts.ts'
import type { Minutes } from '../../minutes/facts.ts'
import { printedFacts } from '../../minutes/printed.ts'
import { type DecisionWording, decisionWording, type Reader } from '../decision/texts.ts'
import { type Vote, votesOf } from '../minutes/votes.ts'
import { withoutMendedEntries } from '../../minutes/mended-entries.ts'
import { withoutUnusedTerms } from '../../minutes/unused-terms.ts'

const shortTexts = catalogue('short', english)

/** One meeting, and all that is needed to print its short minutes in one language. */
export type ShortWording = DecisionWording &
  Readonly<{ votes: readonly Vote[]; short: Texts<typeof english> }>

export function shortWording(minutes: Minutes, language: Language, reader: Reader): ShortWording {
  const facts = withoutUnusedTerms(withoutMendedEntries(printedFacts(minutes)))
  return { ...decisionWording(facts, language, reader), votes: votesOf(facts), short: shortTexts(language) }
}
