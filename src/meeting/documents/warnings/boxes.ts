// The boxes at a decision. Acts with the same lead share one.

import { catalogue } from '../../../texts/catalogue.ts'
import figuresInEnglish from '../../../texts/en/figures.json' with { type: 'json' }
import { incidentText } from '../../incidents/words.ts'
import type { Act } from '../../minutes/acts/data.ts'
import { type ActKind, isOfClass } from '../../minutes/acts/kinds.ts'
import type { MinutesPoll } from '../../minutes/facts.ts'
import type { Wording } from '../minutes/wording.ts'
import {
  type Acts,
  actSentences,
  type ActWording,
  capitalised,
  doneBy,
  groupedBy,
  incidentTexts,
  changeText,
  incidentOf,
  isOutsider,
  numbered,
} from './sentences.ts'
import { stoppedFigures } from './stopped-figures.ts'
import type { Warning } from './warning.ts'

const figureTexts = catalogue('figures', figuresInEnglish)

type BoxWording = ActWording & Pick<Wording, 'times'>

/** These share a lead, and their sentences say whose votes they were. */
const losses: ReadonlySet<ActKind> = new Set(['taken', 'removed', 'holderGone'])

function stoppedText({ former, tally }: Act, { facts, t }: ActWording): string {
  const { answers = [], decision } = facts.polls.find(({ id }) => id === former) ?? {}
  // Rules may keep an election's numbers out of the minutes.
  if (!tally || (decision?.election && facts.rules.elections?.showAll === false)) return t('box.stopped')
  const figures = stoppedFigures({ answers, roles: decision?.roles }, tally, figureTexts(t.language))
  return t('box.stoppedAt', { figures })
}

function leadOf(acts: Acts, { id, decision }: MinutesPoll, wording: ActWording): string {
  const { t, facts } = wording
  const [act] = acts
  const { kind, former = id } = act
  if (losses.has(kind)) return t('box.taken', numbered(acts, wording))
  if (kind === 'stopped') return stoppedText(act, wording)
  if (kind === 'noneInvited') return t(facts.long ? 'always.uninvitedVote' : 'always.uninvitedMeeting')
  const part = kind === 'candidates' && !decision?.election && !decision?.bloc ? 'answers' : kind
  const incident = incidentOf(act, wording)
  if (incident?.type === 'changed' && incident.since === 'source') return t('always.source', { part })
  const key = [`box.${part}`, `always.${part}`].find((one) => t.has(one))
  return key ? t(key, { ...numbered(acts, wording), isHere: String(former === id) }) : kind
}

function incidentDetail(act: Act, wording: BoxWording): string[] {
  const { kind } = act
  const incident = incidentOf(act, wording)
  const isForOutsiders = isOutsider(wording)
  if (!incident || ['added', 'extended', 'papers'].includes(kind)) return []
  if (isForOutsiders && (kind === 'voters' || kind === 'listedTwice')) return []
  if (incident.type === 'putDiffers') return [changeText(incident, wording)]
  // Several terms side by side are for the full version.
  if (incident.type === 'changed')
    return kind === 'terms' && `${incident.before}${incident.after}`.includes('; ')
      ? []
      : [changeText(incident, wording)]
  const { t, times } = wording
  return [
    incidentText(incident, {
      t: incidentTexts(t.language),
      time: times.moment,
      end: times.end,
      day: String,
      isForOutsiders,
    }),
  ]
}

function detailOf(acts: Acts, wording: BoxWording): string[] {
  const [{ kind, member, incident }] = acts
  if (member !== undefined && !isOutsider(wording)) return actSentences(acts, wording)
  if (incident === undefined || isOfClass(kind, 'byMargin')) return doneBy(acts, wording)
  return [...new Set(acts.flatMap((act) => incidentDetail(act, wording)))]
}

export function boxesAt(poll: MinutesPoll, all: readonly Act[], wording: BoxWording): Warning[] {
  const boxed = all.filter(({ boxedAt }) => boxedAt?.includes(poll.id))
  return groupedBy(boxed, (act) => leadOf([{ ...act, count: 1 }], poll, wording)).map((acts) => ({
    lead: capitalised(leadOf(acts, poll, wording)),
    detail: detailOf(acts, wording).join(' '),
  }))
}
