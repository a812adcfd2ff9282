import { electionLimits, majorityAmong } from '../../../../meeting/long/secret/data.ts'
import { longLimits } from '../../../../meeting/long/data.ts'
import { maxNames } from '../../../../meeting/voting/marks.ts'
import { faultOf } from '../../live/prepared.ts'
import { usualLimits } from '../../live/protocol.ts'
import { type Edited, type EditedQuestion, hasNominations } from './edited.ts'
import { t } from './texts.ts'
import { wallNow } from './times.ts'

const isTooLong = (text: string): boolean => Array.from(text).length > longLimits.text

export const limitsOf = ({ kind }: EditedQuestion['terms']): typeof usualLimits =>
  kind === 'choice' ? { ...usualLimits, answers: maxNames } : usualLimits

function faultIn({ terms, text, nominations }: EditedQuestion): string | null {
  const fault = faultOf(nominations ? { ...terms, answers: ['?'] } : terms, limitsOf(terms))
  if (fault?.type === 'answers')
    return terms.election
      ? t('fault.names', { max: maxNames })
      : t('fault.answers', { max: limitsOf(terms).answers })
  if (fault && fault.type !== 'minutes') return t(`fault.${fault.type}`)
  return isTooLong(text) ? t('fault.text', { max: longLimits.text }) : null
}

/** The first reason why the server would refuse this vote, in words that say where to look. */
export function firstFault(edited: Edited): string | null {
  const { text, questions, when, until, nominationsUntil, zone, terms, keys, chairs } = edited
  const now = wallNow(zone)
  if (isTooLong(text)) return t('fault.text', { max: longLimits.text })
  for (const [at, question] of questions.entries()) {
    const fault = faultIn(question)
    if (fault !== null) return t('fault.in', { n: at + 1, fault })
  }
  if (chairs.length === 0) return t('fault.chairs')
  if (until <= (when ?? now) || until <= now) return t('fault.until')
  if (hasNominations(edited) && nominationsUntil > (when ?? now)) return t('fault.nominations')
  const daysLeft = (Date.parse(`${when ?? now}Z`) - Date.parse(`${nominationsUntil}Z`)) / 86_400_000
  if (hasNominations(edited) && daysLeft < (terms.acceptDays ?? 0)) return t('fault.acceptDays')
  if (terms.names !== 'secret' || keys.holders !== 'tellers') return null
  const { length } = keys.tellers
  if (length <= keys.threshold || length > electionLimits.tellers.most) return t('refused.badTellers')
  return keys.threshold < majorityAmong(length) ? t('keys.minority') : null
}
