// The notes that stand at a decision however wide its margin is.

import { catalogue } from '../../../../texts/catalogue.ts'
import incidentsInEnglish from '../../../../texts/en/incidents.json' with { type: 'json' }
import { type Incident, isStillListedTwice } from '../../../incidents/kinds.ts'
import { incidentText } from '../../../incidents/words.ts'
import type { MinutesFacts, MinutesPoll } from '../../../minutes/facts.ts'
import { missingPostalPapers } from '../../../minutes/postal.ts'
import type { Wording } from '../../minutes/wording.ts'
import type { Warning } from '../warning.ts'
import { changedPassages, isSlip, type Passage } from '../../../minutes/changed-words.ts'
import { type Irregularity, irregularityIn } from './incident-weights.ts'
import { isOnSameMatter, itemsOf, titlesOf } from './scope.ts'
import { incidentsIn } from './touches.ts'
import { type WarningTexts, warningTexts } from './words.ts'

const incidentTexts = catalogue('incidents', incidentsInEnglish)

const maxPassages = 3

const namingVoters: ReadonlySet<Irregularity['lead']> = new Set(['voters', 'listedTwice'])

function concerns(
  { title, item, number, only }: Irregularity,
  facts: MinutesFacts,
  poll: MinutesPoll,
): boolean {
  const { decision } = poll
  if (only === 'elections') return decision?.election !== undefined
  if (only === 'castingVotes') return decision?.outcome?.tiebreak?.by === 'chair'
  if (only === 'seenTotals') return facts.long?.terms.showsTotals === true
  if (number !== undefined) return number === decision?.number
  if (decision?.purpose === 'side' && (item ?? title) !== undefined) return false
  if (item !== undefined && poll.item === null) return poll.question === title
  if (item !== undefined) return itemsOf(facts, poll).some(({ id }) => id === item)
  return title === undefined || titlesOf(facts, poll).includes(title)
}

function changeText(change: Passage, t: WarningTexts): string {
  const passages = changedPassages(change)
  const n = passages.length - maxPassages
  const sentences = passages
    .slice(0, maxPassages)
    .map(({ before, after }) => t('changed', { before: before || '–', after: after || '–' }))
  return [...sentences, ...(n > 0 ? [t('changed.more', { n })] : [])].join(' ')
}

function detailOf(incident: Incident, { lead, change }: Irregularity, wording: Wording): string {
  const { t, times, isForOutsiders = false } = wording
  if (isForOutsiders && namingVoters.has(lead)) return ''
  if (change !== undefined) return change ? changeText(change, warningTexts(t.language)) : ''
  return incidentText(incident, {
    t: incidentTexts(t.language),
    time: times.moment,
    end: times.end,
    day: (day) => day,
    isForOutsiders,
  })
}

/** One note for each lead, however many incidents lie behind it. */
export function irregularitiesAt(facts: MinutesFacts, poll: MinutesPoll, wording: Wording): Warning[] {
  const t = warningTexts(wording.t.language)
  const { reopened, uninvited, noneInvited } = facts.circumstances ?? {}
  const details = new Map<string, Set<string>>()
  // The head of the minutes has the chair's statement on an invitation that went out in another way.
  const isStated = Boolean(facts.convened?.invitedOn ?? facts.convened?.invitedBy)
  if ((uninvited ?? noneInvited) && !isStated)
    details.set(t(facts.long ? 'always.uninvitedVote' : 'always.uninvitedMeeting'), new Set())
  // Only the minutes print the annulled vote itself. A declaration that gave way to a count is the ordinary course.
  const annulled = facts.polls.filter((other) => other.annulled && !other.annulled.replacedBy)
  if (annulled.some((other) => isOnSameMatter(facts, poll, other)))
    details.set(t('always.annulled'), new Set())
  if (reopened) details.set(t('always.reopened'), new Set())
  const missing = missingPostalPapers(facts.long, poll)
  if (missing > 0) details.set(t('always.papersMissing', { n: missing }), new Set())
  const incidents = incidentsIn(facts)
  for (const incident of incidents) {
    const found = irregularityIn(incident)
    if (!found || !concerns(found, facts, poll)) continue
    if (found.lead === 'words' && found.change && isSlip(found.change)) continue
    if (found.lead === 'listedTwice' && !isStillListedTwice(incident, incidents)) continue
    const isOfAnswers = found.lead === 'candidates' && !poll.decision?.election && !poll.decision?.bloc
    const part = isOfAnswers ? 'answers' : found.lead
    const isOfCopy = incident.type === 'changed' && incident.since === 'source'
    const lead = isOfCopy ? t('always.source', { part }) : t(`always.${part}`)
    details.set(lead, (details.get(lead) ?? new Set<string>()).add(detailOf(incident, found, wording)))
  }
  return Array.from(details, ([lead, sentences]) => ({
    lead,
    detail: [...sentences].filter(Boolean).join(' '),
  }))
}
