import type { Rules } from '../../assembly/data.ts'
import { sortedByLastName } from '../../model/last-name.ts'
import type { MinutesFacts, MinutesPoll } from '../../minutes/facts.ts'
import { formatsOf } from '../record/formats.ts'
import { type Block, table } from './block.ts'
import { namingIn } from './namesakes.ts'
import type { MinutesTexts, Wording } from './wording.ts'

/** What the rules say about votes in advance; '' if they allow none. */
export function advanceRulesText({ advance, mandates }: Rules, t: MinutesTexts): string {
  if (!advance) return ''
  const { days, quorum, replacedBy, byHolder, amended, otherNames } = advance
  return [
    days === null ? t('advance.untilMeeting') : t('advance.until', { days }),
    t('advance.quorum', { counts: String(quorum) }),
    t('advance.replacedBy', { replacedBy }),
    ...(mandates.allowed ? [t('advance.byHolder', { byHolder: String(byHolder) })] : []),
    t('advance.amended', { amended }),
    t('advance.otherNames', { otherNames }),
  ].join(' ')
}

/** Accounts for the votes in advance on a question's item. */
export function advanceTexts({ advance, decision }: MinutesPoll, t: MinutesTexts): string[] {
  const { leftOut = 0, changed = 0 } = decision?.census.advanceVotes ?? {}
  const { voters = [], lapsed = [], replaced = [] } = advance ?? {}
  const counts = {
    counted: voters.length,
    changed,
    lapsed: lapsed.length,
    replaced: replaced.length,
    leftOut,
  }
  return (['counted', 'changed', 'lapsed', 'replaced', 'leftOut'] as const).flatMap((what) =>
    counts[what] > 0 ? [t(`advance.${what}`, { count: counts[what] })] : [],
  )
}

/** For each member, what the incidents say of their votes, in order. */
function remarksIn({ incidents = [] }: MinutesFacts, { t, times }: Wording): Map<number, string[]> {
  const remarks = new Map<number, string[]>()
  for (const one of incidents) {
    if (!('titles' in one) && one.type !== 'advanceLeftOut') continue
    const remark = t('advance.remark', {
      type: one.type,
      time: times.moment(one.at),
      number: 'number' in one ? one.number : 0,
    })
    for (const member of one.members) remarks.set(member, [...(remarks.get(member) ?? []), remark])
  }
  return remarks
}

/** Who has voted in advance, when that was received, and which incidents concern it. */
export function advanceVoters(facts: MinutesFacts, wording: Wording): Block[] {
  const { t, times } = wording
  const voters = sortedByLastName(facts.advanceVoters ?? [], t.language)
  const named = namingIn(facts)
  const isWeighed = voters.some(({ weight }) => weight !== undefined)
  const remarks = remarksIn(facts, wording)
  return table(
    [
      t('name'),
      ...(isWeighed ? [t('shares')] : []),
      t('advance.received'),
      ...(remarks.size > 0 ? [t('incidents')] : []),
    ],
    voters.map(({ id, name, weight = '0', at, receivedOn, enteredBy = '' }) => [
      named(name, id),
      ...(isWeighed ? [t.number(weight)] : []),
      receivedOn
        ? t('advance.onForm', { day: formatsOf(t).date(receivedOn), by: enteredBy })
        : t('advance.online', { time: times.moment(at) }),
      ...(remarks.size > 0 ? [remarks.get(id)?.join(t.sign(';')) ?? ''] : []),
    ]),
  )
}
