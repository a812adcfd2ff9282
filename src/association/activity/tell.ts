// Tells those whom an act concerns. That follows from the rows which it has changed, so no route can forget it.

import type { ISql } from 'postgres'
import { isReplaced, readLoggedChanges } from '../../activity/changes.ts'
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

export const mailedActs: readonly Act[] = [
  ...actsOnHome,
  'readingTokenMade',
  'memberTokenMade',
  'tokenRevoked',
]

/** Notices are kept for this long after a mail server was removed, and go when there is one again. */
const keptDays = 60

type Notice = Readonly<{ member: number | null; memo: Memo }>

/** Enough for a member to know their own new address, and too little for a stranger at the old one. */
export function maskAddress(address: string): string {
  const [local = '', domain = ''] = address.split('@')
  const initial = (text: string): string => `${Array.from(text)[0] ?? ''}…`
  return `${initial(local)}@${initial(domain)}${/\.[^.]+$/.exec(domain)?.[0] ?? ''}`
}

/** They go to the address that the member had before the act. Without a provider, an account opens nothing. */
async function noticesToMembers(tx: ISql, entry: string, by: string): Promise<Notice[]> {
  const changes = await readLoggedChanges(tx, { subjects: ['member'], altered: ['email', 'account'], entry })
  if (changes.length === 0) return []
  const rows = await tx<{ id: number | null; name: string; email: string | null }[]>`
    select member_id id, fullname as name, email from plenum.member join membership_member on user_id = member_id
    where member_id = any(${changes.map(({ member }) => member)}::bigint[])`
  const people = new Map(rows.map((row) => [row.id, row]))
  const [provider] = await tx`select from plenum.provider`
  return changes.flatMap(({ member, before, after }) => {
    const person = people.get(member)
    const address = before?.email ?? person?.email
    if (!person || !address || !before || !after) return []
    const to = { name: person.name, address }
    const memos: Memo[] = []
    if (before.email && isReplaced({ before, after }, 'email'))
      memos.push({
        text: after.email ? 'addressChanged' : 'addressRemoved',
        values: { by, address: after.email ? maskAddress(after.email) : '' },
        to,
      })
    if (provider && accountKey(before.account ?? null) !== accountKey(after.account ?? null))
      memos.push({ text: 'accountChanged', values: { by, account: after.account ?? '–' }, to })
    return memos.map((memo) => ({ member, memo }))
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
  const changed = (await readLoggedChanges(tx, { subjects: ['organiser'], entry: id })).map(
    ({ label, before }) => ({
      name: label ?? '',
      address: before?.email ?? null,
      isNew: before === null,
      formerName: before?.name,
    }),
  )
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
    quote: [entry.title, ...entry.details].filter(Boolean).join('\n'),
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
