// The sentences about touched votes. They state facts, and blame nobody.

import { catalogue } from '../../../../texts/catalogue.ts'
import english from '../../../../texts/en/warnings.json' with { type: 'json' }
import type { Texts } from '../../../../texts/texts.ts'
import type { MinutesFacts } from '../../../minutes/facts.ts'
import type { Touch } from './touch.ts'
import { byMember, headsOf } from './touches.ts'
import type { Doubt } from './weigh.ts'

export const warningTexts = catalogue('warnings', english)
export type WarningTexts = Texts<typeof english>

const erasedName = '...'

const capitalised = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

const countOf = (members: readonly Touch[][]): number => members.reduce((all, one) => all + headsOf(one), 0)

/** `count` is the number as it is written, which is in a word up to ten. */
function numbered(members: readonly Touch[][], t: WarningTexts): { n: number; count: string } {
  const n = countOf(members)
  return { n, count: t('count', { n }) }
}

const isOpenEnded = (members: readonly Touch[][]): string =>
  String(members.some(([one]) => one?.count === null))

/** How many votes were touched, without a claim about any result. */
export function summary(touches: readonly Touch[], t: WarningTexts): string {
  const members = byMember(touches)
  const uninvited = members.filter((own) => own.every(({ kind }) => kind === 'uninvited'))
  const entered = members.filter((own) => own.some(({ kind }) => kind !== 'uninvited'))
  const parts = [
    ...(entered.length > 0 ? [t('entries', { ...numbered(entered, t), atLeast: isOpenEnded(entered) })] : []),
    ...(uninvited.length > 0 ? [t('uninvited', numbered(uninvited, t))] : []),
  ]
  return `${capitalised(parts.join(t('and')))}.`
}

export const doubtText = (doubt: Doubt, touches: readonly Touch[], t: WarningTexts): string =>
  doubt === 'unknown' ? summary(touches, t) : capitalised(t(`could.${doubt}`, numbered(byMember(touches), t)))

function timeOf(
  { kind, at, isOnlySealed }: Touch,
  { opened, long }: MinutesFacts,
): 'before' | 'meeting' | 'vote' | 'unknown' {
  if (at === undefined) return kind === 'readdressed' || kind === 'accountChanged' ? 'unknown' : 'before'
  // Moments have whole seconds. Within that of the opening, the log tells of what came before it.
  if (Date.parse(at) < Date.parse(opened) || (isOnlySealed && at === opened)) return 'before'
  return long ? 'vote' : 'meeting'
}

/** Leaves out a touch of which another says more: who has done it. */
function withoutRepeats(own: readonly Touch[]): Touch[] {
  return own.filter(
    (touch) => touch.by !== undefined || !own.some(({ kind, by }) => kind === touch.kind && by),
  )
}

function namesOf(members: readonly Touch[][], t: WarningTexts, maxNames: number): string {
  const names = members
    .flatMap(([one]) => (one?.name && one.name !== erasedName ? one.name : []))
    .slice(0, maxNames)
  const n = countOf(members) - names.length
  if (n === 0) return t.list(names)
  const rest = { n, count: t('count', { n }), atLeast: isOpenEnded(members) }
  return names.length === 0 ? t('members', rest) : t.list([...names, t('others', { n, count: rest.count })])
}

/** One sentence for each kind of act by each officer. Holders are named only while there are few of them, and a reason only if there is one. */
export function actSentences(
  touches: readonly Touch[],
  facts: MinutesFacts,
  t: WarningTexts,
  maxNames: number,
): string[] {
  const told = byMember(touches).flatMap(withoutRepeats)
  const holders = new Set(told.flatMap(({ kind, holder }) => (kind === 'proxyEntered' ? (holder ?? []) : [])))
  const holderOf = ({ kind, holder = '', by }: Touch): string =>
    kind === 'proxyEntered' && (holder === by || holders.size <= 3) ? holder : ''
  const groups = new Map<string, [Touch, ...Touch[]]>()
  for (const touch of told) {
    const key = [touch.kind, touch.by, timeOf(touch, facts), holderOf(touch)].join('\n')
    if (!groups.get(key)?.push(touch)) groups.set(key, [touch])
  }
  return Array.from(groups.values(), (group) => {
    const [first] = group
    const members = byMember(group)
    const holder = holderOf(first)
    const key = holder === '' ? first.kind : holder === first.by ? 'proxyToSelf' : 'proxyTo'
    const values = { when: t(`when.${timeOf(first, facts)}`), by: first.by ?? t('officer'), holder }
    const act = t(`act.${key}`, { ...values, names: namesOf(members, t, maxNames), n: countOf(members) })
    const reasons = [...new Set(group.flatMap(({ reason }) => reason ?? []))]
    return reasons.length === 1 ? `${act} ${t('reason', { reason: reasons.join('') })}` : act
  })
}
