// Seals with the minutes the touched votes that their incidents lack.

import type { ISql } from 'postgres'
import { withoutDirections } from '../../../hub/text.ts'
import type { Incident } from '../../incidents/kinds.ts'
import { concernedBy, readIncidents } from '../../incidents/store.ts'
import type { SealedAct, TouchedVotes } from '../../minutes/facts.ts'
import type { MemberId } from '../../model/member.ts'
import { moment } from '../record.ts'
import { readChangedRights } from './changed-rights.ts'
import { roundedUp, splitByRoom } from './name-touches.ts'
import { readUnsent } from './uninvited.ts'
import { readProxyActs, readReaddressings, readReweighings, type VoterAct } from './voter-acts.ts'

/** `opened` and `closed` are in milliseconds. `voters` are those of the opening, with their shares. */
type Setting = Readonly<{
  opened: number
  closed: number
  namesVoters: boolean
  voters: [MemberId, string][]
}>

async function readSetting(sql: ISql, meeting: number): Promise<Setting | undefined> {
  const [setting] = await sql<Setting[]>`
    select (extract(epoch from roll_fixed_at) * 1000)::float8 opened,
      (extract(epoch from coalesce(v.closed_at, now())) * 1000)::float8 closed, coalesce(v.terms ->> 'names' = 'shown', true) "namesVoters",
      (select coalesce(json_agg(json_build_array(member_id, trim_scale(weight)::text)), '[]') from plenum.roll r
        where meeting_id = ${meeting} and coalesce((select not c.entitled from plenum.roll_change c
          where c.meeting_id = r.meeting_id and c.member_id = r.member_id order by c.id limit 1), not struck)) voters
    from plenum.assembly y left join plenum.long_vote v using (meeting_id) where meeting_id = ${meeting} and roll_fixed_at is not null`
  return setting
}

/** The name of somebody who was erased before the end is in no minutes. */
export async function readNames(
  sql: ISql,
  meeting: number,
  members: readonly MemberId[],
): Promise<Map<MemberId, string>> {
  const rows = await sql<{ id: MemberId; name: string }[]>`
    select user_id id, fullname as name from membership_member join plenum.member on member_id = user_id
    where user_id = any(${[...members]}::bigint[])`
  const asOnTheDay = await sql<{ id: MemberId; name: string }[]>`
    select member_id id, name from plenum.roll where meeting_id = ${meeting} and member_id = any(${[...members]}::bigint[])`
  return new Map([...rows, ...asOnTheDay].map(({ id, name }) => [id, withoutDirections(name)]))
}

/** Null if no question counts shares. Somebody who is not on the voting list has those of the list of members. */
async function readWeights(
  sql: ISql,
  meeting: number,
  members: readonly MemberId[],
): Promise<Map<MemberId, string> | null> {
  const [isWeighed] =
    await sql`select from plenum.poll where meeting_id = ${meeting} and census ? 'shares' limit 1`
  if (!isWeighed) return null
  const rows = await sql<{ id: MemberId; weight: string }[]>`
    select id, trim_scale(coalesce(r.weight, w.weight, l.weight, 1))::text weight from unnest(${[...members]}::int[]) id
      left join plenum.roll r on r.meeting_id = ${meeting} and r.member_id = id
      left join plenum.weight w on w.meeting_id = ${meeting} and w.member_id = id
      left join plenum.member l on l.member_id = id
    where num_nonnulls(r.member_id, l.member_id) > 0`
  return new Map(rows.map(({ id, weight }) => [id, weight]))
}

async function readMoments(sql: ISql, acts: readonly VoterAct[]): Promise<Map<number | undefined, string>> {
  const times = [...new Set(acts.flatMap(({ time }) => time ?? []))]
  const rows = await sql<{ at: string }[]>`
    select ${moment(sql, 'g.t')} as at
    from (select to_timestamp(ms / 1000) t, n from unnest(${times}::float8[]) with ordinality g (ms, n)) g order by n`
  return new Map(rows.map(({ at }, n) => [times[n], at]))
}

const membersOf = (incidents: readonly Incident[]): Set<MemberId> => new Set(incidents.flatMap(concernedBy))

export async function readTouchedVotes(
  sql: ISql,
  meeting: number,
  noneInvited: boolean,
): Promise<TouchedVotes> {
  const setting = await readSetting(sql, meeting)
  if (!setting) return { named: [] }
  const voters = new Map(setting.voters)
  const unsent = noneInvited ? [] : await readUnsent(sql, meeting)
  const acts = [
    ...(await readChangedRights(sql, meeting, voters, setting.opened)),
    ...(await readReweighings(sql, meeting, voters, setting.opened)),
    ...(await readReaddressings(sql, meeting, voters, setting.closed)),
    ...(await readProxyActs(sql, meeting, voters)),
    ...unsent,
  ]
  const incidents = await readIncidents(sql, meeting)
  const ofRight = incidents.filter(
    (one) => (one.type === 'voteLost' || one.type === 'voteGained') && !one.question,
  )
  const compared = {
    right: membersOf(ofRight),
    shares: membersOf(incidents.filter(({ type }) => type === 'sharesChanged')),
  }
  const inIncidents = membersOf(incidents)
  const concerned = membersOf(incidents.filter((one) => 'member' in one))
  const weights = await readWeights(sql, meeting, [
    ...new Set([...inIncidents, ...acts.map(({ member }) => member)]),
  ])
  const weightOf = (member: MemberId): string => weights?.get(member) ?? '1'
  const { named, counted } = splitByRoom(weights ? acts : acts.filter(({ kind }) => kind !== 'reweighed'), {
    compared,
    concerned,
    weightOf,
  })

  const names = await readNames(
    sql,
    meeting,
    named.map(({ member }) => member),
  )
  const moments = await readMoments(sql, [...named, ...counted.map(({ act }) => act)])
  const shown = setting.namesVoters ? String : roundedUp
  const sealed = ({ kind, by, byId, time, items }: VoterAct): SealedAct => {
    const at = moments.get(time)
    return {
      kind,
      ...(by && { by: withoutDirections(by) }),
      ...(byId && { byId }),
      ...(at && { at }),
      ...(items && { items }),
    }
  }
  const mentioned = new Set([...inIncidents, ...named.map(({ member }) => member)])
  const ownWeights = [...(weights ?? [])].flatMap(([member, weight]) =>
    mentioned.has(member) ? [[member, shown(weight)] as const] : [],
  )
  return {
    named: named.map((act) => ({
      ...sealed(act),
      member: act.member,
      name: names.get(act.member) ?? '...',
      ...(act.holder && { holder: withoutDirections(act.holder) }),
      ...(act.formerWeight && { formerWeight: shown(act.formerWeight) }),
    })),
    ...(counted.length > 0 && {
      unnamed: counted.map(({ act, count, weight }) => ({
        ...sealed(act),
        count,
        ...(weights && { weight: shown(weight) }),
      })),
    }),
    ...(ownWeights.length > 0 && { weights: Object.fromEntries(ownWeights) }),
  }
}
