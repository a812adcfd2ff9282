import { catalogue } from '../../../texts/catalogue.ts'
import figures from '../../../texts/en/figures.json' with { type: 'json' }
import english from '../../../texts/en/outcomes.json' with { type: 'json' }
import type { Language } from '../../../texts/languages.ts'
import type { Texts } from '../../../texts/texts.ts'
import type { MinutesFacts } from '../../minutes/facts.ts'
import { venueOf } from '../../minutes/venue.ts'
import { timesOf } from '../minutes/times.ts'
import { minutesTexts, type Wording } from '../minutes/wording.ts'
import { formatsOf } from '../record/formats.ts'

export const outcomeTexts = catalogue('outcomes', english)
/** Apart from the outcomes, which members' pages load too. */
export const figureTexts = catalogue('figures', figures)

/** All but members are outsiders. The reader of an `extract` learns what officers did, and the public only a warning's lead. */
export type Reader = 'member' | 'extract' | 'public'

/** For whom, and in which language, the decisions of one meeting are worded. */
export type DecisionWording = Wording &
  Readonly<{
    facts: MinutesFacts
    reader: Reader
    /** Set if the document says once that outcomes without figures were declared. */
    hasManyDeclarations?: boolean
    outcomes: Texts<typeof english>
    figureTexts: Texts<typeof figures>
  }>

export function decisionWording(facts: MinutesFacts, language: Language, reader: Reader): DecisionWording {
  const t = minutesTexts(language)
  return {
    facts,
    reader,
    isForOutsiders: reader !== 'member',
    t,
    times: timesOf(facts, formatsOf(t)),
    venue: venueOf(facts),
    outcomes: outcomeTexts(language),
    figureTexts: figureTexts(language),
  }
}
