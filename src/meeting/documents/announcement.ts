// The result of a long vote as a meeting reads it out. Guests and other members hear it, so it is worded as for the public.
import { decisionTextsIn } from '../../secretariat/decisions.ts'
import type { MinutesFacts } from '../minutes/facts.ts'
import { type Decision, decisionsOf } from './decision/decision.ts'
import { decisionLines, withShortWords } from './decision/lines.ts'
import type { MinutesTexts } from './minutes/wording.ts'
import { figuresOf } from './result-figures.ts'

/** An item's text has room for so many characters beside the check code. */
const maxResults = 9000

export function announcementOf(facts: MinutesFacts, t: MinutesTexts): string {
  const decisions = decisionsOf(facts, t.language, 'public')
  const { turnout } = figuresOf(facts)
  if (decisions.length === 0 || !turnout) return t('noDecisions')
  const d = decisionTextsIn(t.language)
  const voters = [...(facts.body ? [d('voters', { body: facts.body })] : []), d('public.turnout', turnout)]
  const textOf = (all: readonly Decision[]): string =>
    [...all.map((one) => [one.name, ...decisionLines(one, t.language)]), voters]
      .map((lines) => lines.join('\n'))
      .join('\n\n')
  const texts = [decisions, decisions.map(withShortWords)].map(textOf)
  return texts.find(({ length }) => length <= maxResults) ?? t('long.tooManyResults')
}
