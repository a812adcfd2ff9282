// The result of a long vote as a meeting reads it out.
import { decisionTextsIn } from '../../secretariat/decisions.ts'
import type { MinutesFacts } from '../minutes/facts.ts'
import { decisionRows } from './minutes/decisions.ts'
import { type Vote, votesOf } from './minutes/votes.ts'
import type { MinutesTexts } from './minutes/wording.ts'
import { figuresOf } from './result-figures.ts'

/** An item's text has room for so many characters beside the check code. */
const maxResults = 9000

/** The verdict on a motion has its numbers already. Those that the rules withhold are left out. */
function figureLines(facts: MinutesFacts, vote: Vote | undefined, t: MinutesTexts): string[] {
  if (vote?.poll.decision?.kind === 'motion') return []
  const { bars, unit } = figuresOf(facts, vote)
  const counts = bars.flatMap(({ name, count, hasWon }) =>
    count === null ? [] : `${hasWon ? '✓ ' : ''}${t('labelled', { label: name, text: t.number(count) })}`,
  )
  if (counts.length === 0) return []
  return [
    counts.join(' · '),
    ...(unit === 'votes' ? [] : [decisionTextsIn(t.language)('public.unit', { unit })]),
  ]
}

export function announcementOf(facts: MinutesFacts, t: MinutesTexts): string {
  const rows = decisionRows(facts, votesOf(facts), t)
  const { turnout } = figuresOf(facts)
  if (rows.length === 0 || !turnout) return t('noDecisions')
  const voted = decisionTextsIn(t.language)('public.turnout', turnout)
  const full = rows.map(({ subject, result, vote }) =>
    [subject, result, ...figureLines(facts, vote, t)].join('\n'),
  )
  const brief = rows.map(({ subject, result }) => `${subject}\n${result}`)
  const texts = [[...full, voted], brief].map((parts) => parts.join('\n\n'))
  return texts.find(({ length }) => length <= maxResults) ?? t('long.tooManyResults')
}
