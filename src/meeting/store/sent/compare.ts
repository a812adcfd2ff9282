// At the opening, records each difference from what was sent as an incident.

import type { ISql } from 'postgres'
import { readLoggedChanges } from '../../../activity/changes.ts'
import { withoutDirections } from '../../../hub/text.ts'
import type { Happening, LossCause, Since } from '../../incidents/kinds.ts'
import { readIncidents, recordIncident } from '../../incidents/store.ts'
import { canonical } from '../../minutes/canonical.ts'
import type { MemberId } from '../../model/member.ts'
import {
  planDifferences,
  type VoterChange,
  voterDifferences,
  type Voters,
  type WholePlan,
} from './differences.ts'
import { tellOfEarlyChanges } from './early-changes.ts'
import { hasOutdatedForms } from './forms.ts'
import { readPresent, readSent, readUnheeded, type SentSnapshot } from './snapshot.ts'
import {
  type ActivityTexts,
  activityTextsIn,
  readAssociationLanguage,
} from '../../../secretariat/activity/field-words.ts'
import { type Person, readPeople } from './loss-causes.ts'
import { entryAtSending } from './period.ts'

/** An incident names this many members at most, so that its mail stays short. */
const namesEach = 50

async function incidentsOfVoters(
  sql: ISql,
  meeting: number,
  { how, item, question, members }: VoterChange,
  sent: SentSnapshot,
  now: Voters,
): Promise<Happening[]> {
  if (members.length === 0) return []
  const people = await readPeople(sql, meeting, members)
  const causeOf = ({ cause }: Person): LossCause =>
    question !== '' ? 'question' : how === 'lost' ? cause : 'terms'
  const nameOf = ({ id, name }: Person): string =>
    how === 'reweighed' ? `${name} (${sent.voters[id]} → ${now[id]})` : name
  const type = ({ lost: 'voteLost', gained: 'voteGained', reweighed: 'sharesChanged' } as const)[how]
  const incidents: Happening[] = []
  for (const cause of new Set(people.map(causeOf))) {
    const all = people.filter((one) => causeOf(one) === cause)
    for (let at = 0; at < all.length; at += namesEach) {
      const some = all.slice(at, at + namesEach)
      incidents.push({
        type,
        since: sent.since,
        cause,
        ...(item !== undefined && { item }),
        question,
        members: some.map(({ id }) => id),
        names: some.map(nameOf),
        ...(how === 'reweighed' && {
          ids: { shares: some.map(({ id }) => [sent.voters[id] ?? '', now[id] ?? '']) },
        }),
      })
    }
  }
  return incidents
}

/** A copy has a period of its own. A time that no logged act has touched was not moved by an officer. */
async function movedTimes(
  sql: ISql,
  meeting: number,
  { since, plan, lastEntry }: SentSnapshot,
  now: WholePlan,
): Promise<Happening[]> {
  const moved: Happening[] = []
  const period = { meeting, afterEntry: lastEntry }
  for (const edge of ['opens', 'until'] as const) {
    const [from, until] = [plan[edge], now[edge]].map((time) => time && new Date(time).toISOString())
    if (since === 'source' || !from || !until || from === until) continue
    const [act] =
      edge === 'opens'
        ? await readLoggedChanges(sql, {
            ...period,
            subjects: ['membership_meeting'],
            altered: ['dateandtime'],
          })
        : await readLoggedChanges(sql, { ...period, subjects: ['long_vote'], altered: ['until'] })
    if (act) moved.push({ type: 'timeMoved', edge, from, until })
  }
  return moved
}

/** A snapshot has no member's name, so that erasing a member leaves none in it. */
async function withName(sql: ISql, meeting: number, incident: Happening): Promise<Happening> {
  if (incident.type !== 'candidateDropped') return incident
  const [person] = await readPeople(sql, meeting, incident.members)
  return person ? { ...incident, name: person.name } : incident
}

/** A long vote's ballot takes its names from the list of members, so swapping two names there would swap their votes. */
async function renamedCandidates(sql: ISql, meeting: number, { items }: WholePlan): Promise<Happening[]> {
  const found: Happening[] = []
  for (const { id: item, title: question, candidates } of items.filter(({ isNominated }) => isNominated)) {
    const standing = candidates.flatMap(({ user, stands }) => (stands && user !== null ? [user] : []))
    const renamings = await readLoggedChanges(sql, {
      subjects: ['membership_member'],
      members: standing,
      afterEntry: entryAtSending(sql, meeting),
    })
    const people = await sql<{ member: MemberId; name: string }[]>`
      select user_id member, fullname as name from membership_member where user_id = any(${standing}::bigint[]) order by 1`
    const renamed = people.flatMap(({ member, name }) => {
      const names = renamings
        .filter((one) => one.member === member)
        .flatMap(({ before }) => before?.fullname ?? [])
      const former = names.find((one) => one !== name)
      return former === undefined ? [] : { member, former, name }
    })
    for (const { member, former, name } of renamed)
      found.push({
        type: 'candidateRenamed',
        item,
        question,
        members: [member],
        former: withoutDirections(former),
        name: withoutDirections(name),
      })
  }
  return found
}

/** Plenum cannot know what went out with downloaded links, so only the agenda is compared, and only if there was one. */
function changedSinceLinks({ items }: WholePlan, now: WholePlan, t: ActivityTexts): Happening[] {
  if (items.length === 0) return []
  return planDifferences({ ...now, items }, now, 'invitation', t).flatMap((one) =>
    one.type === 'changed' || one.type === 'itemChanged' ? { ...one, isSinceLinks: true } : [],
  )
}

/** Call it as soon as the voting list is fixed, and before the opening settles the questions. */
export async function compareWithSent(tx: ISql, meeting: number): Promise<void> {
  await tellOfEarlyChanges(tx, meeting)
  const all = await readSent(tx, meeting)
  const last = all.at(-1)
  if (!last) return
  const now = await readPresent(tx, meeting)
  const t = activityTextsIn(await readAssociationLanguage(tx))
  const found = await renamedCandidates(tx, meeting, now.plan)
  const named = new Set<string>()
  const unheeded = await readUnheeded(tx, meeting)
  const hasOnlyLinks = unheeded.length === all.length
  if (hasOnlyLinks) found.push(...changedSinceLinks(last.plan, now.plan, t))
  for (const sent of all) {
    found.push(...(await movedTimes(tx, meeting, sent, now.plan)))
    // A candidate who was dropped is told, whatever has been sent since.
    for (const one of planDifferences(sent.plan, now.plan, sent.since, t))
      if (one.type === 'candidateDropped' || !unheeded.includes(sent.id))
        found.push(await withName(tx, meeting, one))
    for (const change of voterDifferences(sent, now)) {
      const keyOf = (member: MemberId): string => `${change.how} ${change.item} ${member}`
      const members = change.members.filter((member) => !named.has(keyOf(member)))
      for (const member of members) named.add(keyOf(member))
      found.push(...(await incidentsOfVoters(tx, meeting, { ...change, members }, sent, now.voters)))
    }
  }
  if (await hasOutdatedForms(tx, meeting)) found.push({ type: 'formsOutdated' })
  // Several plans can differ in the same way, and a meeting's opening can be taken back and repeated.
  const essence = (incident: Happening): string =>
    canonical({ ...incident, at: null, since: null, ids: null })
  const known = new Set((await readIncidents(tx, meeting)).map(essence))
  for (const incident of found) {
    if (known.has(essence(incident))) continue
    known.add(essence(incident))
    await recordIncident(tx, meeting, incident)
  }
}

/** Records it if the casting vote of a long vote is not with the person who had it when members were told. */
export async function compareChairs(tx: ISql, meeting: number, chairs: readonly MemberId[]): Promise<void> {
  const sent = await tx<{ since: Since; members: MemberId[] | null }[]>`
    select min(since) since, plan -> 'chairs' members from plenum.sent_plan where meeting_id = ${meeting} group by 2 order by min(id)`
  const soleAmong = (all: readonly MemberId[]): MemberId | undefined =>
    all.length === 1 ? all[0] : undefined
  const namesOf = async (all: readonly MemberId[]): Promise<string[]> =>
    (await readPeople(tx, meeting, all)).map(({ name }) => name)
  for (const { since, members } of sent)
    if (members && soleAmong(members) !== soleAmong(chairs))
      await recordIncident(tx, meeting, {
        type: 'chairChanged',
        since,
        members,
        former: await namesOf(members),
        names: await namesOf(chairs),
      })
}
