import type { MinutesFacts } from '../../minutes/facts.ts'
import type { Officer } from '../../parts/office/data.ts'
import { type Block, type Fact, facts as factBlocks } from './block.ts'
import { censusText, quorumText } from './census.ts'
import { convening } from './convened.ts'
import { longHead } from './long.ts'
import { spanText } from './times.ts'
import type { Wording } from './wording.ts'

/** Whose meeting it was, when and where, who led it, and whether it could decide. */
export function head(facts: MinutesFacts, wording: Wording, more: readonly Fact[]): Block[] {
  const { t, times } = wording
  const { opened, finished, chairs, rules, entitled, opening, meeting, details } = facts
  const first = opening?.entitled ?? entitled
  const hours = {
    span: spanText(times, opened, finished, '…'),
    zone: times.zone,
    scheduled: times.short(meeting.scheduled),
  }
  const whose: Fact[] = [
    [t('association'), details?.association || (rules.association ?? '')],
    [t('register'), details?.register ?? ''],
    [t('body'), facts.body ?? ''],
  ]
  if (facts.long) return factBlocks([...whose, ...longHead(facts, facts.long, wording), ...more])
  return factBlocks([
    ...whose,
    [t('kind'), details?.kind ?? ''],
    [t('date'), times.day(opened)],
    [t('time'), t('hours', hours)],
    [t('place'), details?.place ?? ''],
    [t('held'), facts.convened ? t(`held.${facts.convened.held}`) : ''],
    [t('participation'), rules.participation ?? ''],
    [t('role.chair'), holdersOf(facts, 'chair', wording) || chairs.join(', ')],
    ...(['secretary', 'teller', 'usher', 'checker'] as const).map(
      (role) => [t(`role.${role}`), holdersOf(facts, role, wording)] as const,
    ),
    ...convening(facts, t),
    [
      t('votingList'),
      first === entitled
        ? t('members', { count: entitled })
        : t('listSizes', { opening: first, end: entitled }),
    ],
    [t('voteless'), votelessText(facts, wording)],
    [t('atOpening'), opening ? censusText(opening, t) : ''],
    [t('quorum'), opening ? quorumText(opening, t) : ''],
    ...more,
  ])
}

const votelessText = ({ voteless, attendance }: MinutesFacts, { t }: Wording): string =>
  voteless
    ? t('voteless.count', { count: voteless, there: attendance.filter((one) => one.isVoteless).length })
    : ''

/** Names who held an office, with their times unless they held it throughout. */
function holdersOf(
  { offices, officers, opened }: MinutesFacts,
  role: Officer['role'],
  { t, times }: Wording,
): string {
  const terms = offices ?? officers.map((one) => ({ ...one, from: opened, to: null }))
  return terms
    .filter((term) => term.role === role)
    .map(({ name, from, to }) =>
      to === null && (!offices || Date.parse(from) < Date.parse(opened))
        ? name
        : `${name} (${spanText(times, from, to, t('untilEnd'))})`,
    )
    .join(', ')
}
