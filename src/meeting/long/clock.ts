import pLimit, { type LimitFunction } from 'p-limit'
import type { Sql, TransactionSql } from 'postgres'
import type { Retry } from '../../db/contention.ts'
import { isUnavailable } from '../../db/failure.ts'
import { describeError } from '../../db/pool.ts'
import { readHolds, readIncidents, recordIncident } from '../incidents/store.ts'
import { hasBacklog, reportBacklog } from './backlog.ts'
import type { Log } from '../events.ts'
import type { Signer } from '../minutes/sign.ts'
import { finishVote } from './close.ts'
import { type Instant, mayEndEarly } from './data.ts'
import { acceptanceEnd } from './organising.ts'
import { isReadyToEnd } from './early-end.ts'
import { withFormsOut } from './forms-out.ts'
import { openVote } from './open.ts'
import { instantOf, lockVote, openingTime, type Vote } from './read.ts'
import {
  afterCutNominations,
  closing,
  closingOnTime,
  closingUnlessHeld,
  isBefore,
  isDueToClose,
  isDueToOpen,
  isEndDeferred,
  isWaitingForPaper,
  isWaitingForPost,
  lateSeconds,
  paperDeadline,
  signSeconds,
  silenceSeconds,
  usualPaperDays,
} from './phases.ts'
import { leaveSign, recordOutage, runningSince } from './outages.ts'
import { recordProviderOutage } from './provider-outage.ts'
import { readShortfall } from './secret/least.ts'
import { readElection } from './secret/read.ts'
import { unwatched, watchTellers } from './secret/watch.ts'
import { Refused } from './refused.ts'
import { hasUnrecordedRefusal, isDiskStillFull, wasJustRefused } from './refused-writes.ts'
import { transactInTurn } from './turns.ts'
import { takeStep } from './steps.ts'
import { isCopy } from '../../db/backup/restored.ts'
import { holdForInvitations } from './invitations.ts'
import { announce } from './result/announce.ts'
import { type Phase, phasesWith } from '../voting/phase-kinds.ts'

const maxTickMs = 1000
/** While no vote runs or waits, the clock has no deadline to keep. */
const idleTickMs = 2000
/** A step that has failed is tried again after this time. */
const againMs = 10_000
/** Questions that a program adds one by one are all in before a vote opens whose time has come. */
const restSeconds = 3

type Deps = Readonly<{
  sql: Sql
  retrier: () => Retry
  clock: () => number
  log: Log
  signer: Signer | null
  pollMs: number
  isOutOfService: () => Promise<boolean>
  listDecisions: (tx: TransactionSql, meeting: number) => Promise<void>
}>

/** `tellers`: its tellers are to be looked after, whatever its phase. `minutes`: a vote's or a meeting's decisions are to be listed. */
type Due = { meeting: number; phase: Phase | 'tellers' | 'minutes' }

const followsDeadline = ({ phase }: Due): boolean => phase !== 'counting' && phase !== 'minutes'

/** `silentSince` is the last sign of life, if it may be followed by an outage. */
type Look = {
  isOwn: boolean
  silentSince: Instant | null
  /** How long ago the database refused a vote, unless that outage is recorded. */
  refusal: 'recent' | 'earlier' | null
  isSignDue: boolean
  isEndNear: boolean
  /** The time until the next tick, which falls on the next end if that is near. */
  pauseMs: number
  due: Due[]
}

/** Opens and ends long votes by the database's time. It asks one query for all of them, and keeps none in memory. */
export class VoteClock {
  readonly #deps: Deps
  readonly #retry: Retry
  /** The votes that are being worked on, and those that wait after a failure or before an early end, each with the time to go on. */
  readonly #held = new Map<number, number>()
  /** Counts take seconds, and must not hold up the ticks. */
  readonly #counting: LimitFunction
  /** After an upgrade all minutes are listed, which must not hold up a count. */
  #listing: Promise<void> = Promise.resolve()
  #timer: NodeJS.Timeout | null = null
  #isAfresh = true
  #isClosed = false

  constructor(deps: Deps) {
    this.#deps = deps
    this.#retry = deps.retrier()
    // A small vote does not wait for a large one, unless other doors leave the meetings few connections.
    this.#counting = pLimit(deps.sql.options.max > 4 ? 2 : 1)
    void this.#tick()
  }

  close(): void {
    this.#isClosed = true
    if (this.#timer) clearTimeout(this.#timer)
  }

  async #tick(): Promise<void> {
    let nextMs = maxTickMs
    try {
      const look = await this.#retry(() => this.#look())
      nextMs = look.pauseMs
      // A site's database has no long votes.
      if (!look.isOwn) return
      const isDown = await this.#isDown(look)
      if (!isDown) await this.#showLife(look)
      if (look.isEndNear) await this.#retry(() => reportBacklog(this.#deps.sql))
      this.#isAfresh = isDown
      for (const one of look.due) if (!isDown || !followsDeadline(one)) this.#begin(one)
    } catch (error) {
      this.#isAfresh = true
      // The poller reports a database that is away.
      if (!this.#isClosed && !isUnavailable(error)) this.#failed(0, error)
    }
    if (this.#isClosed) return
    this.#timer = setTimeout(() => void this.#tick(), Math.min(this.#deps.pollMs, nextMs))
  }

  /** A server that cannot take votes is down, although it runs. */
  async #isDown({ refusal }: Look): Promise<boolean> {
    if (refusal === 'recent' || (await this.#deps.isOutOfService())) return true
    return refusal === 'earlier' && (await isDiskStillFull(this.#deps.sql))
  }

  async #showLife({ silentSince, isSignDue, isEndNear }: Look): Promise<void> {
    // An outage is stored before the sign of life hides it.
    if (silentSince !== null) await this.#recordOutages(silentSince)
    if (isSignDue || isEndNear || silentSince !== null)
      await this.#retry(() => leaveSign(this.#deps.sql, silentSince))
  }

  async #look(): Promise<Look> {
    const { sql } = this.#deps
    if (await isCopy(sql))
      return {
        isOwn: true,
        silentSince: null,
        refusal: null,
        isSignDue: false,
        isEndNear: false,
        pauseMs: maxTickMs,
        due: [],
      }
    // A clock that has been running knows that a short silence was only a slow tick.
    const silence = silenceSeconds[this.#isAfresh ? 'atEnd' : 'usual']
    const [look] = await sql<[Look]>`
      with running as (
        select l.*, e.stage from plenum.long_vote l left join plenum.election e using (meeting_id)
        where l.phase in ${phasesWith(sql, 'isClocked')} and coalesce(e.stage not in ('shuffling', 'decrypting'), true))
      select exists (select from plenum.association) "isOwn",
        (select ${instantOf(sql, sql`seen_at`)} from plenum.long_clock
          where seen_at < now() - make_interval(secs => ${silence}) or refused_at is not null) "silentSince",
        (select case when ${wasJustRefused(sql)} then 'recent' else 'earlier' end from plenum.long_clock
          where refused_at is not null) refusal,
        not exists (select from plenum.long_clock where abs(extract(epoch from now() - seen_at)) <= ${signSeconds}) "isSignDue",
        exists (select from running l where (phase = 'open' and until < now() + interval '1 minute')
          or (phase = 'waiting' and abs(extract(epoch from ${acceptanceEnd(sql)} - now())) < 60)) "isEndNear",
        coalesce((select min(least(${maxTickMs}::int, case when phase = 'open' and until > now()
          then ceil(extract(epoch from until - now()) * 1000) end))::int from running), ${idleTickMs}::int) "pauseMs",
        coalesce((select json_agg(json_build_object('meeting', meeting_id, 'phase', phase) order by until)
          from running l join membership_meeting m on m.id = l.meeting_id
          where phase = 'counting' or (phase = 'counted' and held_until <= now())
            or (phase = 'collecting' and until + coalesce((terms ->> 'paperDays')::int, ${usualPaperDays}::int) * interval '24 hours' <= now()
              and terms -> 'byPost' is distinct from 'true')
            or (phase = 'open' and (has_news or until <= now()))
            or (phase = 'waiting' and ${openingTime(sql)} <= now()
              and planned_at <= now() - make_interval(secs => ${restSeconds})
              and exists (select from plenum.item i where i.meeting_id = m.id)
              and (stage is distinct from 'keys' or (${openingTime(sql)} < now() - make_interval(secs => ${lateSeconds})
                and not exists (select from plenum.long_incident where meeting_id = m.id and incident ->> 'type' = 'overdue'
                  and incident ->> 'from' = ${instantOf(sql, openingTime(sql))}))))), '[]')::jsonb
          || coalesce((select jsonb_agg(jsonb_build_object('meeting', meeting_id, 'phase', 'minutes')) from plenum.minutes n
            where not is_listed and not exists (select from plenum.long_vote where meeting_id = n.meeting_id and phase not in ${phasesWith(sql, 'isFinished')})), '[]')
          || coalesce((select jsonb_agg(jsonb_build_object('meeting', meeting_id, 'phase', 'tellers')) from (${unwatched(sql)}) u), '[]') due`
    return look
  }

  async #recordOutages(since: Instant): Promise<void> {
    const { sql } = this.#deps
    for (const meeting of await this.#retry(() => runningSince(sql, since)))
      await transactInTurn({ sql, retry: this.#retry }, meeting, (tx) => recordOutage(tx, meeting, since))
  }

  #begin({ meeting, phase }: Due): void {
    const { clock, pollMs, sql, listDecisions } = this.#deps
    if (this.#isClosed || (this.#held.get(meeting) ?? -Infinity) > clock()) return
    this.#held.set(meeting, Infinity)
    const pause = (): void => void this.#held.set(meeting, clock() + Math.min(10 * pollMs, againMs))
    let isToCount = false
    const close = async (tx: TransactionSql, vote: Vote): Promise<void> => {
      await closeIfDue(tx, vote, pause)
      isToCount = isDueToClose(vote) && (await lockVote(tx, meeting))?.phase === 'counting'
    }
    const step = async (): Promise<void> => {
      try {
        if (this.#isClosed) return
        if (phase === 'counting') await finishVote({ ...this.#deps, retry: this.#retry }, meeting)
        else if (phase === 'minutes') await this.#retry(() => sql.begin((tx) => listDecisions(tx, meeting)))
        else if (phase === 'counted') await this.#change(meeting, announce)
        else if (phase === 'tellers') await this.#change(meeting, (tx) => watchTellers(tx, meeting))
        else if (phase === 'waiting') await this.#change(meeting, openIfDue)
        else await this.#change(meeting, close)
        if (this.#held.get(meeting) === Infinity) this.#held.delete(meeting)
        if (isToCount) this.#begin({ meeting, phase: 'counting' })
      } catch (error) {
        this.#held.set(meeting, clock() + againMs)
        if (!this.#isClosed) this.#failed(meeting, error)
      }
    }
    if (phase === 'counting') void this.#counting(step)
    else if (phase === 'minutes') this.#listing = this.#listing.then(step)
    else void step()
  }

  /** Another node may have been faster, so each change looks at the vote again. */
  async #change(meeting: number, change: (tx: TransactionSql, vote: Vote) => Promise<void>): Promise<void> {
    await transactInTurn({ sql: this.#deps.sql, retry: this.#retry }, meeting, async (tx) => {
      const vote = await lockVote(tx, meeting)
      if (vote) await change(tx, vote)
    })
  }

  #failed(meeting: number, error: unknown): void {
    this.#deps.log({ level: 'warn', event: 'longVoteDelayed', meeting, error: describeError(error) })
  }
}

/** Tells the people in charge, once, that the vote still waits for its tellers' key or signatures. */
async function reportOverdue(tx: TransactionSql, { meeting, opens, until }: Vote): Promise<void> {
  if ((await readIncidents(tx, meeting, 'overdue')).some(({ from }) => from === opens)) return
  await recordIncident(tx, meeting, { type: 'overdue', from: opens, until })
}

/** Whether a request from before the deadline still waits, or was refused since the clock looked. It notes that before it leaves the backlog. */
const isUnsettled = async (tx: TransactionSql, vote: Vote, deadline: Instant): Promise<boolean> =>
  (await hasBacklog(tx, vote, deadline)) || (await hasUnrecordedRefusal(tx))

/** A vote that cannot open becomes a draft again. Its officers' page says why. */
async function openIfDue(tx: TransactionSql, vote: Vote): Promise<void> {
  if (!isDueToOpen(vote)) return
  const lastAcceptance = vote.acceptUntil
  if (lastAcceptance !== null && (await isUnsettled(tx, vote, lastAcceptance))) return
  const back = afterCutNominations(vote, await readIncidents(tx, vote.meeting))
  if (back) return await takeStep(tx, vote, back)
  if ((await readElection(tx, vote.meeting))?.stage === 'keys') return await reportOverdue(tx, vote)
  try {
    await tx.savepoint((inner) => openVote(inner, vote))
  } catch (error) {
    if (!(error instanceof Refused)) throw error
    await takeStep(tx, vote, {
      phase: 'draft',
      incident: { type: 'unopened', cause: error.rejection.code ?? '' },
    })
  }
}

async function closeIfDue(tx: TransactionSql, vote: Vote, pause: () => void): Promise<void> {
  if (isWaitingForPost(vote)) return
  if (isWaitingForPaper(vote) && !isBefore(vote.now, paperDeadline(vote)))
    return await takeStep(tx, vote, closingUnlessHeld(await readHolds(tx, vote.meeting, vote)))
  if (vote.phase !== 'open') return
  // Its news stays, so that an early end follows the last invitation.
  if ((await holdForInvitations(tx, vote)) && !isDueToClose(vote)) return pause()
  if (isDueToClose(vote)) {
    if (await isUnsettled(tx, vote, vote.until)) return
    await recordProviderOutage(tx, vote.meeting)
    const shortfall = await readShortfall(tx, vote)
    if (shortfall) await recordIncident(tx, vote.meeting, shortfall)
    const holds = await readHolds(tx, vote.meeting, vote)
    return await takeStep(tx, vote, closingOnTime(await withFormsOut(tx, vote), holds))
  }
  if (isEndDeferred(vote, (await readIncidents(tx, vote.meeting, 'paper')).at(-1))) return pause()
  await tx`update plenum.long_vote set has_news = false where meeting_id = ${vote.meeting}`
  const needed = vote.terms.endsWhenDecided ? 'decided' : 'allVoted'
  if (mayEndEarly(vote.terms) && (await isReadyToEnd(tx, vote, needed)))
    await takeStep(tx, vote, closing('decided'))
}
