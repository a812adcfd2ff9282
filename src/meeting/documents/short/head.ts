// The few lines above the items.

import { undated, withDetails } from '../../../edge/text/undated.ts'
import { incidentText } from '../../incidents/words.ts'
import type { LongFacts } from '../../minutes/facts.ts'
import { heldOf } from '../../minutes/restated/held.ts'
import { restatedHeadTexts, statedHours } from '../minutes/afterwards.ts'
import { asides, type Block, cautions, lines } from '../minutes/block.ts'
import { associationOf } from '../minutes/head.ts'
import { incidentWording, votersIn } from '../minutes/long.ts'
import { spanText } from '../minutes/times.ts'
import type { Vote } from '../minutes/votes.ts'
import { formatsOf } from '../record/formats.ts'
import { warningReader } from '../warnings/reader.ts'
import { capitalised } from '../warnings/sentences.ts'
import { leadingOfficers, peopleBlocks } from './people.ts'
import { noticeTexts, quorumTexts, votingTexts } from './terms.ts'
import type { ShortWording } from './texts.ts'

export const letterheadOf = ({ facts }: ShortWording): string =>
  [associationOf(facts), facts.details?.register].filter(Boolean).join(' · ')

function whenAndWhere(wording: ShortWording): string[] {
  const { facts, t, times } = wording
  const { opened, finished, details, long } = facts
  if (long)
    return [
      t('long.title'),
      `${times.moment(opened)} – ${long.ending === 'time' || !long.closed ? times.end(long.until) : times.moment(long.closed)} (${times.zone})`,
    ]
  const hours = statedHours(facts, wording)
  if (hours !== null) return [formatsOf(t).day(heldOf(facts).day), hours, details?.place ?? '']
  const span = spanText(times, opened, finished, '…')
  const day = span.includes(times.date(opened)) ? '' : times.day(opened)
  // Those who meet in one place know its time.
  return details?.place ? [day, span, details.place] : [day, `${span} (${times.zone})`]
}

/** Leaves out the body and the kind of meeting where its name has them. */
function subtitle(wording: ShortWording, withName: boolean): string {
  const { meeting, body = '', details } = wording.facts
  const isNew = (words: string): boolean => !meeting.name.toLowerCase().includes(words.toLowerCase())
  const what = [...new Set([body, details?.kind ?? ''])].filter(isNew)
  const when = whenAndWhere(wording)
  if (withName) return withDetails(undated(meeting.name, when.join(' ')), [...what, ...when])
  const line = withDetails('', [...what, ...when])
  // Some languages write weekdays in lower case. What an officer typed stays as it is.
  return what.length === 0 ? capitalised(line) : line
}

function longTexts(long: LongFacts, wording: ShortWording): string[] {
  const { facts, votes, t, short } = wording
  const turnouts = votes.flatMap(
    ({ poll }) => poll.decision?.outcome?.leastCast ?? poll.decision?.outcome?.leastShares ?? [],
  )
  const isQuorate = turnouts.length > 0 && turnouts.every(({ met }) => met)
  const endings = long.incidents.filter(({ type }) =>
    ['extended', 'endedEarly', 'calledOff', 'abandoned'].includes(type),
  )
  const isGivenUp = endings.some(({ type }) => type === 'calledOff' || type === 'abandoned')
  const wasPostKnown = long.incidents.some(({ type }) => type === 'postEntered')
  return [
    t('long.voted', { count: long.voted.members, all: votersIn(facts), paper: long.voted.onPaper }),
    ...(isQuorate ? [short('turnoutMet')] : []),
    ...endings.map((one) => incidentText(one, incidentWording(wording))),
    ...(isGivenUp && wasPostKnown ? [short('postKnown')] : []),
  ]
}

/** `votes` are those that the document prints. */
export function headBlocks(votes: readonly Vote[], wording: ShortWording): Block[] {
  const { facts, t } = wording
  const { long } = facts
  const isExtract = wording.reader === 'extract'
  const inCharge: Block[] = [{ type: 'runOn', rows: [[t('role.inCharge'), facts.chairs.join(', ')]] }]
  const sentences = long
    ? longTexts(long, wording)
    : [...noticeTexts(wording), ...restatedHeadTexts(facts, t), ...quorumTexts(wording)]
  const n = facts.circumstances?.unselected
  const common = warningReader(facts, wording).atAll(votes)
  const terms = [
    ...sentences,
    ...(n ? [t('circumstances.unselected', { n })] : []),
    ...votingTexts(votes, wording),
    ...common.sentences,
  ].join(' ')
  return [
    ...asides([subtitle(wording, isExtract)]),
    ...(long
      ? facts.chairs.length > 0
        ? inCharge
        : []
      : isExtract
        ? leadingOfficers(wording)
        : peopleBlocks(wording)),
    ...lines(terms === '' ? [] : [terms]),
    ...cautions(common.warnings),
  ]
}
