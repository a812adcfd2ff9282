// Finds what needs an organiser. Nothing is stored, so an entry goes as soon as its cause does.
import type { ISql } from 'postgres'
import { readWebhookTrouble } from '../webhooks/queue.ts'
import { readRestored } from '../../db/backup/restored.ts'
import type { Node } from '../../hub/door.ts'
import {
  hasIncident,
  isMotion,
  phaseHas,
  phasesWith,
  readHolds,
  readIncidents,
  readLateTellers,
  readTellerRefusals,
  readWaitingMotions,
  typesWhere,
} from '../../meeting/api.ts'
import type { MeetingSummary, UpkeepData } from '../data.ts'
import { describeMailServer } from '../mail/mail-server.ts'
import { minutesToSend, readPace } from '../mail/pace.ts'
import { readImportNotices } from '../members/import-notices.ts'
import { findLockoutNeeds } from '../sign-in/lockouts.ts'
import { inOrder, type Need } from './data.ts'
import { listUnfinished } from './under-way.ts'
import { findNoticeDue } from './letters.ts'

type Deps = Pick<Node, 'sql' | 'upkeep' | 'certificateEnding'>
type Found = (Need | false | null | undefined)[]

export async function readUpkeep({ sql, upkeep }: Deps): Promise<UpkeepData> {
  const [copies] = await sql<[Pick<UpkeepData, 'lastDownload' | 'isCopyDue' | 'isVoteAtRisk'>]>`
    select at "lastDownload", (not mails_only and since < (select max(made_at) from plenum.minutes)) is true "isCopyDue",
      (not mails_only and since < (select max(opened_at) from plenum.long_vote where phase not in ${phasesWith(sql, 'isFinished')})) is true "isVoteAtRisk"
    from (select max(done_at) at from plenum.link_log where action = 'backup' and organiser is not null) last,
      coalesce(at, '-infinity') since, plenum.association`
  return { ...(await upkeep.standing(sql)), ...copies, restored: await readRestored(sql) }
}

async function ofServer(deps: Deps): Promise<Found> {
  const { restored, disk, isKeyLost, backups, lastBackup, undeletable, offsite, isCopyDue, isVoteAtRisk } =
    await readUpkeep(deps)
  const ending = deps.certificateEnding()
  const webhook = await readWebhookTrouble(deps.sql)
  const month = new Date().toISOString().slice(0, 7)
  return [
    restored && { kind: restored.isCopy ? 'copy' : 'restored', values: { when: restored.since } },
    disk !== 'fine' && { kind: disk === 'full' ? 'diskFull' : 'diskLow', occurrence: month },
    deps.upkeep.takesNoWrites() && { kind: 'noWrites' },
    isKeyLost && { kind: 'keyLost' },
    ending && {
      kind: 'certificate',
      occurrence: ending.at,
      values: { when: ending.at, reason: ending.reason ?? '' },
    },
    undeletable && {
      kind: 'undeletable',
      occurrence: `${undeletable} ${month}`,
      values: { place: undeletable },
    },
    (await deps.upkeep.hasOldSecrets()) && { kind: 'oldData', occurrence: month },
    backups === 'failing' && { kind: 'backups', occurrence: lastBackup ?? '' },
    offsite?.isFailing && { kind: 'offsite', occurrence: offsite.last ?? '' },
    webhook && {
      kind: 'webhook',
      occurrence: webhook.isRecent ? null : webhook.since,
      values: { when: webhook.since, reason: webhook.reason },
    },
    !offsite &&
      (isCopyDue || isVoteAtRisk) && { kind: 'noCopy', values: { of: isCopyDue ? 'minutes' : 'vote' } },
  ]
}

async function ofMail(sql: ISql, organiser: number | null): Promise<Found> {
  const [server, pace] = [await describeMailServer(sql), await readPace(sql)]
  if (!server || !pace) return []
  const { trouble, host, port, sender } = server
  const [n, hours] = [pace.waiting, minutesToSend(pace, pace.receipts) / 60]
  const [unreached] = await sql`select from plenum.organiser where id = ${organiser} and email is null`
  return [
    n > 0 && trouble && { kind: 'mailStuck', values: { n, ...trouble, host, port, sender } },
    !trouble && hours > 1 && { kind: 'mailSlow', values: { n, hours: Math.round(hours) } },
    unreached && { kind: 'noAddress' },
  ]
}

async function ofProvider(sql: ISql): Promise<Found> {
  const [down] = await sql<{ provider: string; when: string; isRecent: boolean }[]>`
    select label provider, to_json(down_since) "when", down_since > now() - interval '5 minutes' "isRecent"
    from plenum.provider where down_since is not null`
  if (!down) return []
  const { isRecent, ...values } = down
  return [{ kind: 'providerDown', occurrence: isRecent ? null : down.when, values }]
}

async function ofImports(sql: ISql): Promise<Found> {
  return (await readImportNotices(sql)).map(({ kind, since, isRecent, reason, names }): Found[number] => {
    if (kind === 'importAsks' || kind === 'importGuessed')
      return { kind, occurrence: since, values: { columns: reason } }
    if (kind === 'importFailed' || kind === 'siteFailed')
      return { kind, occurrence: isRecent ? null : since, values: { when: since, reason } }
    const some = names.slice(0, 10).join(', ') + (names.length > 10 ? ', …' : '')
    return names.length > 0 && { kind, occurrence: since, values: { n: names.length, names: some } }
  })
}

async function ofVote(sql: ISql, { id, phase, hasLateTellers }: MeetingSummary): Promise<Found[number]> {
  if (hasLateTellers) {
    const late = await readLateTellers(sql, id)
    if (!late) return null
    const { round, wasReminded, ...values } = late
    return { kind: 'tellers', occurrence: wasReminded ? round : null, values }
  }
  if (phaseHas(phase, 'isHidden')) {
    const last = (await readIncidents(sql, id, 'unopened')).at(-1)
    return last && { kind: 'unopened', occurrence: last.at, values: { cause: last.cause } }
  }
  const post = phase === 'collecting' && (await readIncidents(sql, id, 'awaitsPost')).at(-1)
  if (post) return { kind: 'post', occurrence: post.at }
  if (phase === 'collecting' || phase === 'counted') {
    const last =
      (await readIncidents(sql, id, 'postponed')).at(-1) ?? (await readIncidents(sql, id, phase)).at(-1)
    return (
      last && {
        kind: phase === 'counted' ? 'result' : 'paper',
        occurrence: last.at,
        values: { when: last.until },
      }
    )
  }
  const [period] = await sql<{ opens: string; until: string }[]>`
    select to_json(opened_at) opens, to_json(until) "until" from plenum.long_vote
    where meeting_id = ${id} and phase in ${phasesWith(sql, 'isRunning')}`
  const [hold] = period ? await readHolds(sql, id, period) : []
  const about = { occurrence: hold?.at ?? '', values: { cause: hold?.type ?? '' } }
  return phase === 'interrupted' ? { kind: 'held', ...about } : hold && { kind: 'willHold', ...about }
}

/** `organiser` is who asks, if anybody does. */
export async function findNeeds(deps: Deps, organiser: number | null): Promise<Need[]> {
  const { sql } = deps
  const found = [
    ...(await ofServer(deps)),
    ...(await ofMail(sql, organiser)),
    ...(await ofImports(sql)),
    ...(await ofProvider(sql)),
    ...(await findLockoutNeeds(sql)),
  ]
  const unfinished = await listUnfinished(sql)
  // A vote to which nothing has happened costs no query of its own.
  const types = [
    ...typesWhere(({ holds }) => holds !== undefined),
    'unopened',
    'collecting',
    'awaitsPost',
    'counted',
  ] as const
  const eventful = await sql<{ id: number }[]>`
    select meeting_id::int id from plenum.long_vote v
    where meeting_id = any(${unfinished.map(({ id }) => id)}::bigint[]) and ${hasIncident(sql, sql`v.meeting_id`, types)}`
  const refusals = await readTellerRefusals(sql)
  for (const one of unfinished) {
    const { id: meeting, title, phase, chairs, state } = one
    const mayNeed = one.hasLateTellers || phase === 'interrupted' || eventful.some(({ id }) => id === meeting)
    const need = phase && mayNeed && (await ofVote(sql, one))
    const stopped = refusals.filter((refusal) => refusal.meeting === meeting)
    // Another count matters more than any other cause.
    const refusal = stopped.find(({ cause }) => cause === 'second' || cause === 'reopened') ?? stopped[0]
    if (refusal) {
      const { member, name, cause } = refusal
      found.push({
        kind: 'tellerRefused',
        meeting,
        occurrence: `${member} ${cause}`,
        values: { title, name, cause },
      })
    }
    if (need) found.push({ ...need, meeting, values: { title, ...need.values } })
    found.push(await findNoticeDue(sql, one))
    if (chairs.length === 0 && (state === 'pending' || !phase))
      found.push({ kind: 'noChair', meeting, values: { title } })
  }
  const motions = await readWaitingMotions(sql)
  for (const [meeting, { meetingTitle, title }] of new Map(motions.map((one) => [one.meeting, one]))) {
    const waiting = motions.filter((one) => one.meeting === meeting)
    const of = waiting.every(isMotion) ? 'motions' : 'items'
    found.push({
      kind: 'motion',
      meeting,
      values: { title: meetingTitle, motion: title, n: waiting.length, of },
    })
  }
  return inOrder(found.flatMap((one) => one || []))
}
