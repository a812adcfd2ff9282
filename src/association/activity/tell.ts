// Tells those whom an act concerns. That follows from the rows which it has changed, so no route can forget it.

import type { ISql } from 'postgres'
import type { OrganiserRole } from '../../access/caller.ts'
import { type Act, type NewEntry, recordAct } from '../../secretariat/activity/record.ts'
import type { Memo } from '../../secretariat/memos.ts'
import { languageOf } from '../../texts/languages.ts'
import { readSettings } from '../settings.ts'
import { type ActivityTexts, activityTextsIn } from '../../secretariat/activity/field-words.ts'
import { actorName, showActivity } from './words.ts'
import { reviewHeldResults, tellOfLostVotes } from '../../meeting/api.ts'
import { accountKey } from '../list/accounts.ts'

/** Other organisers find these on their first page too, because a mail about them may not arrive. */
export const actsOnHome: readonly Act[] = [
  'mailServerChanged',
  'mailServerRemoved',
  'meetingErased',
  'writingTokenMade',
]

export const mailedActs: readonly Act[] = [...actsOnHome, 'readingTokenMade', 'tokenRevoked']

/** Notices are kept for this long after a mail server was removed, and go when there is one again. */
const keptDays = 60

type Notice = Readonly<{ member: number | null; memo: Memo }>

/** Enough for a member to know their own new address, and too little for a stranger at the old one. */
export function maskAddress(address: string): string {
  const [local = '', domain = ''] = address.split('@')
  const initial = (text: string): string => `${Array.from(text)[0] ?? ''}…`
  return `${initial(local)}@${initial(domain)}${/\.[^.]+$/.exec(domain)?.[0] ?? ''}`
}

async function noticesToMembers(tx: ISql, id: string, by: string): Promise<Notice[]> {
  const moved = await tx<{ member: number; name: string; former: string; present: string | null }[]>`
    select member::int, (select fullname from membership_member where user_id = member) as name, before ->> 'email' former, after ->> 'email' present
    from plenum.activity_change where activity_id = ${id} and subject = 'member' and before ? 'email' and after is not null`
  return moved
    .filter(({ former, present }) => former.toLowerCase() !== present?.toLowerCase())
    .map(({ member, name, former, present }) => ({
      member,
      memo: {
        text: present === null ? 'addressRemoved' : 'addressChanged',
        values: { by, address: present === null ? '' : maskAddress(present) },
        to: { name, address: former },
      },
    }))
}

/** They go to the address that the member had before the act. Without a provider, an account opens nothing. */
async function noticesOfAccounts(tx: ISql, id: string, by: string): Promise<Notice[]> {
  const changed = await tx<
    { member: number; name: string; address: string | null; former: string | null; account: string | null }[]
  >`
    select member_id member, fullname as name, coalesce(before ->> 'email', email) address, before ->> 'account' former, account
    from plenum.activity_change join plenum.member on member_id = member join membership_member on user_id = member_id, plenum.provider
    where activity_id = ${id} and subject = 'member' and (before || after) ? 'account'`
  return changed.flatMap(({ member, name, address, former, account }): Notice[] => {
    if (address === null || accountKey(former) === accountKey(account)) return []
    const values = { by, account: account ?? '–' }
    return [{ member, memo: { text: 'accountChanged', values, to: { name, address } } }]
  })
}

type ToldOrganiser = Readonly<{ role: OrganiserRole; group: number | null }>
type ToldAct = Readonly<{ act: Act; group: number | null; meeting: string | null }>

/** A group's organiser learns nothing of other groups, or of their meetings. */
export function mayBeTold(organiser: ToldOrganiser, { act, group, meeting }: ToldAct): boolean {
  if (organiser.role !== 'groupOrganiser') return true
  if (meeting === null && act !== 'groupRemoved') return true
  return group !== null && organiser.group === group
}

/** They go to all other organisers, and to every address that an organiser has just lost. */
async function noticesToOrganisers(
  tx: ISql,
  id: string,
  { actor }: NewEntry,
  t: ActivityTexts,
): Promise<Notice[]> {
  const changed = await tx<
    { name: string; address: string | null; isNew: boolean; formerName: string | null }[]
  >`
    select label as name, before ->> 'email' address, before is null "isNew", before ->> 'name' "formerName"
    from plenum.activity_change where activity_id = ${id} and subject = 'organiser'`
  const [{ act, group, meeting }] = await tx<[ToldAct]>`
    select act, of_group "group", meeting from plenum.activity where id = ${id}`
  if (changed.length === 0 && !mailedActs.includes(act)) return []
  const knowsIt = (name: string): boolean => {
    const change = changed.find((one) => one.name === name)
    return (
      change?.isNew === true || (actor.type === 'organiser' && actor.name === (change?.formerName ?? name))
    )
  }
  const all = await tx<(ToldOrganiser & { name: string; address: string | null })[]>`
    select name, email address, role, group_id "group" from plenum.organiser order by id`
  const present = all.filter((organiser) => mayBeTold(organiser, { act, group, meeting }))
  const [entry] = (await showActivity(tx, { entry: Number(id) }, 1, t)).entries
  if (!entry) return []
  const memo = {
    text: 'activity',
    values: { what: `${entry.actor} ${entry.sentence}` },
    quote: [entry.title, ...entry.lines].filter(Boolean).join('\n'),
    place: 'activity',
  } as const
  return [...present.filter(({ name }) => !knowsIt(name)), ...changed].flatMap(({ name, address }) =>
    address === null ? [] : { member: null, memo: { ...memo, to: { name, address } } },
  )
}

async function tellConcerned(tx: ISql, id: string, entry: NewEntry): Promise<void> {
  const [ofOrganiser] =
    await tx`select from plenum.activity_change where activity_id = ${id} and subject = 'organiser' limit 1`
  if (ofOrganiser) await reviewHeldResults(tx)
  const { language } = await readSettings(tx)
  const t = activityTextsIn(languageOf([language]))
  const notices = [
    ...(await noticesToMembers(tx, id, actorName(entry.actor, t))),
    ...(await noticesOfAccounts(tx, id, actorName(entry.actor, t))),
    ...(await noticesToOrganisers(tx, id, entry, t)),
  ]
  if (notices.length === 0) return
  await tx`
    insert into plenum.post (member_id, kind, details, is_bulk, due_at)
    select member, 'memo', memo || '{"kind":"memo"}', member is not null and ${entry.act === 'imported'}, 'epoch'
    from jsonb_to_recordset(${JSON.stringify(notices)}::text::jsonb) n(member int, memo jsonb)
    where exists (select from plenum.mail_server) or exists (select from plenum.activity
      where act = 'mailServerRemoved' and changes > 0 and done_at > now() - make_interval(days => ${keptDays}))`
  const [server] = await tx`select from plenum.mail_server`
  await tx`update plenum.activity set ${tx(server ? 'told' : 'untold')} = ${notices.length} where id = ${id}`
}

/** The way in which the association does anything: it logs the act, and tells those concerned. */
export const performAct = <Result>(tx: ISql, entry: NewEntry, work: () => Promise<Result>): Promise<Result> =>
  recordAct(tx, entry, work, async (id) => {
    await tellConcerned(tx, id, entry)
    await tellOfLostVotes(tx, id)
  })
