// Makes and sends the vote that a program has described, by the steps that an organiser takes.

import type { ISql, TransactionSql } from 'postgres'
import * as v from 'valibot'
import { ProgramPlanFields, releaseDraft, storeProgramPlan } from '../../../meeting/api.ts'
import type { ActivityActor } from '../../../secretariat/activity/record.ts'
import { addressKey } from '../../../secretariat/mail-address.ts'
import { performAct } from '../../activity/tell.ts'
import type { VoteKind } from '../../data.ts'
import { Id } from '../../fields.ts'
import { accountKey, bareAccount } from '../../list/accounts.ts'
import { findGroup } from '../../list/groups.ts'
import { queueMails } from '../../mail/queue.ts'
import { createMeeting, isWallTime, type Plan, PlanFields } from '../../meetings.ts'
import { readBoardGroup, readGroupNames } from '../../members/groups.ts'
import { isInvited, type Known } from '../../members/match.ts'
import { readMembers } from '../../members/store.ts'
import { readPrecedents } from '../../precedents.ts'
import { noGroup, Refusal } from '../../refusal.ts'
import { readSettings, requireZone } from '../../settings.ts'
import { Whole } from './lists.ts'
import { described } from './route.ts'

const Instant = v.pipe(
  v.string(),
  v.isoTimestamp(),
  v.check((time) => isWallTime(time.slice(0, 16)) && !Number.isNaN(Date.parse(time))),
  v.transform((time) => new Date(time).toISOString()),
)

const People = described(
  v.pipe(v.array(v.pipe(v.string(), v.nonEmpty(), v.maxLength(300))), v.minLength(1), v.maxLength(100)),
  'Members, each by their number, address, account or name.',
)

export const NewVoteFields = v.strictObject({
  title: PlanFields.entries.title,
  opens: v.optional(Instant),
  until: Instant,
  inCharge: People,
  group: described(v.optional(v.string()), 'The name of the group that votes. By default all members do.'),
  ...ProgramPlanFields.entries,
  tellers: described(
    v.optional(v.strictObject({ members: People, threshold: Whole })),
    'They hold the key, and need `terms.names` to be "secret". By default the server does.',
  ),
  rulesOf: described(v.optional(Id), 'The meeting or vote whose rules apply. By default the form’s choice.'),
  sendsMail: described(v.optional(v.boolean()), 'With false, no invitations are mailed.'),
})

export type NewVote = v.InferOutput<typeof NewVoteFields>
export type SentVote = Readonly<{ meeting: number; mailed: number }>

const isMeantBy = (word: string, { number, name, email, account }: Known): boolean =>
  word === number ||
  word === name ||
  accountKey(bareAccount(word)) === accountKey(account) ||
  (email !== null && addressKey(email) === addressKey(word))

function findPeople(members: readonly Known[], words: readonly string[], field: string): number[] {
  return words.map((word, index) => {
    const [found, other] = members.filter((member) => isMeantBy(word, member))
    const values = { field: `${field}.${index}` }
    if (!found)
      throw new Refusal(
        404,
        'noMember',
        `${values.field} fits no member: give the number, address, account or name of a present one`,
        values,
      )
    if (other)
      throw new Refusal(
        409,
        'severalMembers',
        `${values.field} fits several members: give a number or an account`,
        values,
      )
    return found.id
  })
}

async function requireGroup(sql: ISql, name: string): Promise<number> {
  const group = findGroup(await readGroupNames(sql), name)
  if (!group) throw noGroup()
  return group.id
}

type Period = Required<Pick<Plan, 'when' | 'until' | 'zone'>>

/** The times on the clocks of a zone. It falls back to UTC for a time in the hour that those clocks repeat. */
async function periodIn(sql: ISql, zone: string, vote: NewVote): Promise<Period> {
  const [{ isExact, ...times }] = await sql<[{ when: string; until: string; isExact: boolean }]>`
    select to_json(opens at time zone known) "when", to_json(ends at time zone known) "until",
      (opens at time zone known at time zone known, ends at time zone known at time zone known) = (opens, ends) "isExact"
    from greatest(${vote.opens ?? null}::text::timestamptz, date_trunc('minute', now())) opens,
      cast(${vote.until}::text as timestamptz) ends, cast(${await requireZone(sql, zone)} as text) known`
  return isExact ? { ...times, zone } : await periodIn(sql, 'UTC', vote)
}

async function kindOfVote(sql: ISql, { questions }: NewVote, group: number | null): Promise<VoteKind> {
  if (questions.some(({ kind }) => kind === 'election')) return 'election'
  return group === (await readBoardGroup(sql)).id ? 'board' : 'members'
}

async function findUsualRules(sql: ISql, vote: NewVote, group: number | null): Promise<number | null> {
  const last = await readPrecedents(sql, {}, await kindOfVote(sql, vote, group), group ?? 0)
  return Math.max(last.vote ?? 0, last.meeting ?? 0) || null
}

async function createDraft(tx: TransactionSql, vote: NewVote, by: string): Promise<number> {
  const { title, tellers } = vote
  const members = (await readMembers(tx)).filter(isInvited)
  const chairs = findPeople(members, vote.inCharge, 'inCharge')
  const keys = tellers
    ? {
        holders: 'tellers' as const,
        tellers: findPeople(members, tellers.members, 'tellers.members'),
        threshold: tellers.threshold,
      }
    : { holders: 'server' as const }
  const group = vote.group === undefined ? null : await requireGroup(tx, vote.group)
  const period = await periodIn(tx, (await readSettings(tx)).zone ?? 'UTC', vote)
  const plan = { title, ...period, chairs, group, members: null, place: '', call: '' }
  const id = await createMeeting(tx, plan, null, vote.rulesOf ?? (await findUsualRules(tx, vote, group)))
  const offline = new Set(members.flatMap(({ id, email, account }) => (email || account ? [] : id)))
  await storeProgramPlan(tx, id, { ...vote, keys, offline }, by)
  return id
}

export async function sendNewVote(
  tx: TransactionSql,
  vote: NewVote,
  actor: ActivityActor,
): Promise<SentVote> {
  const meeting = await performAct(tx, { actor, act: 'meetingAdded' }, () =>
    createDraft(tx, vote, actor.name),
  )
  await performAct(tx, { actor, act: 'released', meeting }, () => releaseDraft(tx, meeting))
  if (vote.sendsMail === false) return { meeting, mailed: 0 }
  const mailed = await performAct(tx, { actor, act: 'linksMailed', meeting }, () =>
    queueMails(tx, { meeting, whom: 'toInvite', organiser: actor.name }),
  )
  return { meeting, mailed }
}
