import { undated, withDetails } from '../../../edge/text/undated.ts'
import type { MinutesFacts } from '../../minutes/facts.ts'
import { heldOf } from '../../minutes/restated/held.ts'
import { formatsOf } from '../record/formats.ts'
import { enteredTexts, restatedHeadTexts, statedHours } from './afterwards.ts'
import { type Block, type Fact, facts as factBlocks } from './block.ts'
import { censusText, quorumText } from './census.ts'
import { convening, firstCall } from './convened.ts'
import { longHead } from './long.ts'
import { spanText } from './times.ts'
import type { Wording } from './wording.ts'
import { officerFacts } from './officers.ts'
import type { Census } from '../../assembly/data.ts'
import { sittingDays } from '../../minutes/sittings.ts'
import { votesOf, withoutQuorum } from './votes.ts'

export const associationOf = ({ details, rules }: MinutesFacts): string =>
  details?.association || (rules.association ?? '')

/** What each sheet says, so that none can pass for a part of other minutes. */
export function footOf(facts: MinutesFacts, { t, times }: Wording): string {
  const day = facts.long?.closed ? times.date(facts.long.closed) : formatsOf(t).date(heldOf(facts).day)
  return [associationOf(facts), withDetails(undated(facts.meeting.name, day), [day])]
    .filter(Boolean)
    .join(', ')
}

/** Whose meeting it was, when and where, who led it, and whether it could decide. */
export function head(facts: MinutesFacts, wording: Wording, more: readonly Fact[]): Block[] {
  const { t, times } = wording
  const { opened, finished, rules, entitled, opening, meeting, details } = facts
  const first = opening?.entitled ?? entitled
  const hours = {
    span: spanText(times, opened, finished, '…'),
    zone: times.zone,
    scheduled: times.short(meeting.scheduled),
  }
  const whose: Fact[] = [
    [t('association'), associationOf(facts)],
    [t('register'), details?.register ?? ''],
    [t('body'), facts.body ?? ''],
  ]
  if (facts.long) return factBlocks([...whose, ...longHead(facts, facts.long, wording), ...more])
  return factBlocks([
    ...whose,
    [t('kind'), details?.kind ?? ''],
    [t('date'), sittingDays(facts).map(formatsOf(t).day).join('; ')],
    [t('time'), statedHours(facts, wording) ?? t('hours', hours)],
    [t('place'), details?.place ?? ''],
    [t('held'), facts.convened ? t(`held.${facts.convened.held}`) : ''],
    [t('participation'), rules.participation ?? ''],
    ...officerFacts(facts, wording),
    ...firstCall(facts, t),
    ...convening(facts, t),
    [
      t('votingList'),
      first === entitled
        ? t('members', { count: entitled })
        : t('listSizes', { opening: first, end: entitled }),
    ],
    [t('voteless'), votelessText(facts, wording)],
    [t('atOpening'), opening ? censusText(opening, t) : ''],
    [t('quorum'), opening ? quorumOfMeeting(facts, opening, t) : ''],
    [t('note'), [...enteredTexts(facts, wording), ...restatedHeadTexts(facts, t)].join(' ')],
    ...more,
  ])
}

/** The quorum at the opening says nothing of a later vote. */
function quorumOfMeeting(facts: MinutesFacts, opening: Census, t: Wording['t']): string {
  const numbers = opening.quorate ? withoutQuorum(votesOf(facts)).map(({ number }) => number) : []
  if (numbers.length === 0) return quorumText(opening, t)
  return t('quorum.notAlways', { n: numbers.length, numbers: t.list(numbers) })
}

const votelessText = ({ voteless, attendance }: MinutesFacts, { t }: Wording): string =>
  voteless
    ? t('voteless.count', { count: voteless, there: attendance.filter((one) => one.isVoteless).length })
    : ''
