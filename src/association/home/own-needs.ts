import type { ISql } from 'postgres'
import type { Organiser } from '../../access/caller.ts'
import { keepCovered } from '../../access/group-scope.ts'
import { countNeverInvited, countUnsent, listReworded, phasesWith } from '../../meeting/api.ts'
import type { ActivityActor } from '../../secretariat/activity/record.ts'
import { latecomers } from '../../secretariat/keys/latecomers.ts'
import { actsOnHome } from '../activity/tell.ts'
import { activityTextsIn } from '../../secretariat/activity/field-words.ts'
import { actorName } from '../activity/words.ts'
import { findTwinNeeds } from '../members/stored-twins.ts'
import { readSettings } from '../settings.ts'
import { findCountable } from './countable.ts'
import { inOrder, type Need, needKinds } from './data.ts'
import { findLeftOrganiser } from './left-organisers.ts'
import { findNewBoard } from './new-board.ts'
import { findNeeds } from './needs.ts'
import { languageOf } from '../../texts/languages.ts'
import { findLettersDue } from './letters.ts'
import { listRecentMinutes, readMinutesMailing } from '../../secretariat/minutes-mail.ts'
import { listOrganisers } from '../organisers.ts'

/** The oldest weighty act of somebody else that this organiser has not ticked off. */
async function findUnseenAct(sql: ISql, { id, name, group }: Organiser): Promise<Need[]> {
  const [found] = await sql<
    { entry: number; act: string; actor: ActivityActor; title: string; when: string }[]
  >`
    select id::float8 entry, act, json_build_object('type', actor_type, 'name', actor) actor, coalesce(title, '') title, to_json(done_at) "when"
    from plenum.activity where act = any(${actsOnHome as string[]}::text[]) and id > (select seen_activity from plenum.organiser where id = ${id})
      and (actor_type, actor) <> ('organiser', ${name}) and ${group === undefined ? sql`true` : sql`(meeting is null or of_group = ${group})`}
    order by id limit 1`
  if (!found) return []
  const { actor, ...values } = found
  const t = activityTextsIn(languageOf([(await readSettings(sql)).language]))
  return [{ kind: 'activity', values: { ...values, by: actorName(actor, t) } }]
}

/** Open votes with voters who have no link. The first hour is left for sending and printing them. */
async function findUninvited(sql: ISql): Promise<Need[]> {
  const votes = await sql<{ meeting: number; title: string }[]>`
    select id meeting, name title from plenum.long_vote join membership_meeting on id = meeting_id
    where phase in ${phasesWith(sql, 'takesAnswers')} and opened_at < now() - interval '1 hour' order by id`
  const needs: Need[] = []
  for (const { meeting, title } of votes) {
    const { count, waiting } = await countUnsent(sql, meeting)
    const n = count - waiting + (await countNeverInvited(sql, meeting))
    if (n > 0) needs.push({ kind: 'uninvited', meeting, values: { title, n } })
  }
  return needs
}

const findLatecomers = (sql: ISql): Promise<Need[]> => sql<Need[]>`
  select 'latecomers' kind, m.id meeting, json_build_object('title', name, 'n', n) "values"
  from plenum.long_vote v join membership_meeting m on m.id = v.meeting_id,
    lateral (select count(*) n from (${latecomers(sql, sql`m.id`)}) late) counted
  where phase in ${phasesWith(sql, 'takesAnswers')} and n > 0 order by m.id`

/** An association that hands its minutes out in another way is asked for no longer than this. */
const unsentDays = 14

async function findUnsentMinutes(sql: ISql): Promise<Need[]> {
  const needs: Need[] = []
  for (const { meeting, title } of await listRecentMinutes(sql, unsentDays)) {
    const { unsent: n } = await readMinutesMailing(sql, meeting)
    if (n > 0) needs.push({ kind: 'unsentMinutes', meeting, values: { title, n } })
  }
  return needs
}

const findReworded = async (sql: ISql): Promise<Need[]> =>
  (await listReworded(sql)).map(({ kind, meeting, title }) => ({ kind, meeting, values: { title } }))

/** What one organiser finds on their first page. Only administrators are asked to look after the server. */
export async function findNeedsOf(
  deps: Parameters<typeof findNeeds>[0],
  organiser: Organiser,
): Promise<Need[]> {
  const letters = await findLettersDue(deps.sql)
  // The same members are not named twice.
  const uninvited = (await findUninvited(deps.sql)).filter(({ meeting, values }) =>
    letters.every((one) => one.meeting !== meeting || one.values?.['n'] !== values?.['n']),
  )
  const countable = await findCountable(deps.sql, organiser)
  const isUndecided = ({ meeting }: Need): boolean => countable.every((one) => one.meeting !== meeting)
  const all = [
    ...(await findNeeds(deps, organiser.id)),
    ...countable,
    ...letters.filter(isUndecided),
    ...uninvited,
    ...(await findLatecomers(deps.sql)),
    ...(await findReworded(deps.sql)),
    ...(await findUnsentMinutes(deps.sql)),
    ...(await findTwinNeeds(deps.sql)),
    ...(await findNewBoard(deps.sql)),
    ...(await findLeftOrganiser(deps.sql)),
    ...(await listOrganisers(deps.sql))
      .filter(({ mailRefusal }) => mailRefusal !== null)
      .map(({ name }): Need => ({ kind: 'organiserRefused', values: { name } })),
  ]
  const covered = await keepCovered(deps.sql, organiser, all, ({ meeting }) => meeting)
  const concerns = (need: Need): boolean =>
    need.meeting === undefined
      ? organiser.type === 'administrator' ||
        needKinds[need.kind].isForEveryRole === true ||
        (organiser.type === 'organiser' && needKinds[need.kind].isAboutMembers === true)
      : covered.includes(need)
  return inOrder([...all.filter(concerns), ...(await findUnseenAct(deps.sql, organiser))])
}
