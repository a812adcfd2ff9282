import { type Context, Hono, type MiddlewareHandler } from 'hono'
import type { Sql, TransactionSql } from 'postgres'
import * as v from 'valibot'
import { readBodyText, sendingMs } from '../../edge/http/request-body.ts'
import type { Retry } from '../../db/contention.ts'
import { holdMeetingWrites } from '../../secretariat/meeting-tables.ts'
import { readIncidents } from '../../secretariat/incidents.ts'
import { isCandidate } from '../../secretariat/long-votes.ts'
import { isFromOwnPage, isOwnForm } from '../../edge/http/own-page.ts'
import { parseObject, readFields } from '../../hub/json.ts'
import { readAdvanceVote } from '../long/advance/read.ts'
import { planElection } from '../long/secret/plan.ts'
import { readCodes } from '../long/secret/show.ts'
import { readElection } from '../long/secret/read.ts'
import { callingOff, extension, givingUp } from '../long/phases.ts'
import { takeStep } from '../long/steps.ts'
import { addNotice, changeElector, countNow, type Officer } from '../long/amend.ts'
import { inBacklog } from '../long/backlog.ts'
import { castAnswers, enterPaper } from '../long/cast.ts'
import * as fields from '../long/fields.ts'
import { storeCandidacy, storeWithdrawal } from '../long/nominations.ts'
import { releaseVote } from '../long/open.ts'
import { addComment, hideComment } from '../long/participation/comments.ts'
import { enterNomination, findNominees, storeNomination } from '../long/participation/nominating.ts'
import { watchTellers } from '../long/secret/watch.ts'
import { storePlan } from '../long/plan.ts'
import { isClosed, readVote, type Vote } from '../long/read.ts'
import { accepted, Refused, refused } from '../long/refused.ts'
import { showDesk, showVote } from '../long/show.ts'
import { inTurn, maxWaiting } from '../long/turns.ts'
import {
  address,
  denyReader,
  nobody,
  type Reader,
  readerHeaders,
  type Readers,
} from '../documents/record/readers.ts'
import { addElectionRoutes } from './election.ts'
import { noteUse } from '../../secretariat/link-use.ts'
import { announce } from '../long/result/announce.ts'
import { findSuccessor, passOver, reinstate } from '../long/result/seats.ts'
import { planReport } from '../long/result/report.ts'
import { reportVote } from './report.ts'
import type { Shelf } from './shelf.ts'
import type { Signer } from '../minutes/sign.ts'
import type { Log } from '../events.ts'

export type VoteRouteDeps = Readonly<{
  sql: Sql
  retrier: () => Retry
  clock: () => number
  readers: Readers
  publicUrl: string | null
  signer: Signer | null
  shelf: Shelf
  log: Log
}>

/** What nginx lets through by default. */
const maxBytes = 1024 * 1024

/** The vote that can be cast in writing for this meeting, or null. */
const find = async (tx: TransactionSql, meeting: number): Promise<Vote | null> =>
  (await readVote(tx, meeting)) ?? (await readAdvanceVote(tx, meeting))

/** All else about a meeting is changed at its desk. */
const beforeMeeting = ['answers', 'paper', 'notice']

function officerOf({ id, name, admin, organiser }: Reader): Officer {
  if (!admin && organiser === undefined) throw refused('notOfficer')
  return { id, name: organiser ?? name }
}

function memberOf(reader: Reader): Reader {
  if (reader.id === nobody) throw refused('notMember')
  return reader
}

/** `waitedMs` is the time since the request arrived. */
type Asked<By> = Readonly<{ tx: TransactionSql; vote: Vote; by: By; waitedMs: number }>

/** Who may use a route, and what they are answered. */
type Side<By> = Readonly<{
  admit: (reader: Reader) => By
  guard?: (tx: TransactionSql, vote: Vote, reader: Reader) => Promise<void>
  show: (tx: TransactionSql, vote: Vote, reader: Reader, search?: string) => Promise<object>
}>

const members: Side<Reader> = { admit: memberOf, show: showVote }
const officers: Side<Officer> = {
  admit: officerOf,
  show: showDesk,
  async guard(tx, { meeting, phase, heldUntil }, reader) {
    const isHeld = heldUntil !== undefined && phase !== 'over'
    if (isHeld && reader.admin && (await isCandidate(tx, meeting, reader))) throw refused('ownElection')
  },
}

export function refuse(c: Context, { rejection: { code, text, values }, status }: Refused): Response {
  if (status === 503) c.header('retry-after', '5')
  return c.json({ code, text, values }, status, readerHeaders)
}

/** The routes of votes in writing (docs/clients/long-votes.md). Each change answers with what is stored after it. */
export function voteRoutes({
  sql,
  retrier,
  clock,
  readers,
  publicUrl,
  signer,
  shelf,
  log,
}: VoteRouteDeps): Hono {
  const app = new Hono()
  const transaction = <T>(work: (tx: TransactionSql) => Promise<T>): Promise<T> =>
    inTurn(() => retrier()(() => sql.begin(work) as Promise<T>))

  async function answer(c: Context, work: (reader: Reader) => Promise<object | null>): Promise<Response> {
    if (inTurn.pendingCount > maxWaiting) return denyReader(c, 'unavailable', '')
    try {
      const data = await readers.open(c, work)
      return typeof data === 'string'
        ? denyReader(c, data, 'There is no such vote')
        : c.json(data, 200, readerHeaders)
    } catch (error) {
      if (error instanceof Refused) return refuse(c, error)
      throw error
    }
  }

  function get(name: string, { admit, guard, show }: Side<unknown>): void {
    app.get(`${address}/vote.${name}`, (c) =>
      answer(c, (reader) => {
        admit(reader)
        return transaction(async (tx) => {
          const vote = await find(tx, reader.meeting)
          if (vote) await guard?.(tx, vote, reader)
          return vote && (await show(tx, vote, reader, c.req.query('search')))
        })
      }),
    )
  }

  const fromOwnPage: MiddlewareHandler = async (c, next) => {
    // Old browsers hide the origin of a page's requests, as all do for a form. Another site cannot make them send JSON.
    const isOwn = c.req.header('content-type')?.startsWith('application/json') ? isOwnForm : isFromOwnPage
    return isOwn(c, publicUrl) ? await next() : refuse(c, refused('otherOrigin'))
  }

  function post<By, Schema extends v.GenericSchema>(
    name: string,
    { admit, guard, show }: Side<By>,
    schema: Schema,
    change: (asked: Asked<By>, sent: v.InferOutput<Schema>) => Promise<object | void>,
  ): void {
    app.post(`${address}/vote.${name}`, fromOwnPage, async (c) => {
      return await inBacklog(
        () => clock() - sendingMs(c),
        (waitedMs) =>
          answer(c, async (reader) => {
            const by = admit(reader)
            const body = await readers.ifStillValid(c, reader, readBodyText(c, maxBytes, reader))
            if (body === null) throw refused('tooLarge')
            const sent = accepted(readFields(schema, accepted(parseObject(body))))
            return await transaction(async (tx) => {
              if (name === 'answers' && (await isClosed(tx, reader.meeting))) throw refused('voteOver')
              await holdMeetingWrites(tx, reader.meeting)
              const vote = await find(tx, reader.meeting)
              if (!vote || (vote.kind === 'advance' && !beforeMeeting.includes(name))) return null
              await guard?.(tx, vote, reader)
              await noteUse(tx, reader.meeting, reader.id)
              const more = await change({ tx, vote, by, waitedMs: waitedMs() }, sent)
              // An answer changes nothing of the vote itself.
              const changed = name === 'answers' ? null : await find(tx, reader.meeting)
              return { ...(await show(tx, changed ?? vote, reader)), ...more }
            })
          }),
      )
    })
  }

  const nothing = v.object({})
  get('json', { ...members, admit: (reader) => reader })
  post('answers', members, fields.AnswersFields, ({ tx, vote, by, waitedMs }, sent) =>
    castAnswers(tx, vote, by.id, sent, waitedMs),
  )
  post('candidacy', members, fields.CandidacyFields, ({ tx, vote, by }, sent) =>
    storeCandidacy(tx, vote, by.id, sent),
  )
  get('members', {
    admit: memberOf,
    show: (tx, vote, { id }, search = '') => findNominees(tx, vote, id, search),
  })
  post('nomination', members, fields.NominationFields, ({ tx, vote, by }, sent) =>
    storeNomination(tx, vote, by.id, sent),
  )
  post('comment', members, fields.CommentFields, ({ tx, vote, by }, sent) =>
    addComment(tx, vote, { ...by, isOfficer: by.admin }, sent),
  )
  get('desk', officers)
  post('entry', officers, fields.EntryFields, async ({ tx, vote, by }, sent) => {
    await enterNomination(tx, vote, sent, by.name)
    await watchTellers(tx, vote.meeting)
  })
  post('reply', officers, fields.CommentFields, ({ tx, vote, by }, sent) =>
    addComment(tx, vote, { ...by, isOfficer: true }, sent),
  )
  post('hide', officers, fields.HidingFields, ({ tx, vote, by }, { comment, reason }) =>
    hideComment(tx, vote, comment, { by: by.name, reason }),
  )
  post('plan', officers, fields.PlanFields, async ({ tx, vote, by }, plan) => {
    await storePlan(tx, vote, plan, by.name)
    await planElection(tx, vote.meeting, plan.keys, by.name)
  })
  post('release', officers, nothing, ({ tx, vote }) => releaseVote(tx, vote))
  post('paper', officers, fields.PaperFields, ({ tx, vote, by }, sent) => enterPaper(tx, vote, sent, by.name))
  post('elector', officers, fields.ElectorFields, ({ tx, vote, by }, sent) =>
    changeElector(tx, vote, sent, by),
  )
  post('extension', officers, fields.ExtensionFields, ({ tx, vote, by }, { until }) =>
    takeStep(tx, vote, extension(vote, until, by.name)),
  )
  post('notice', officers, fields.NoticeFields, ({ tx, vote, by }, { text }) =>
    addNotice(tx, vote, text, by.name),
  )
  post('withdrawal', officers, fields.WithdrawalFields, ({ tx, vote, by }, sent) =>
    storeWithdrawal(tx, vote, sent, { by: by.name, reason: sent.reason }),
  )
  post('count', officers, fields.CountFields, ({ tx, vote, by }, { reason }) =>
    countNow(tx, vote, by.name, reason),
  )
  post('calloff', officers, fields.ReasonFields, async ({ tx, vote, by }, { reason }) =>
    takeStep(tx, vote, callingOff(vote, reason, by.name, await readIncidents(tx, vote.meeting))),
  )
  post('abandon', officers, fields.ReasonFields, async ({ tx, vote, by }, { reason }) =>
    takeStep(tx, vote, givingUp(await readElection(tx, vote.meeting), reason, by.name)),
  )
  post('announce', officers, nothing, ({ tx, vote, by }) => announce(tx, vote, by.name))
  post('successor', officers, fields.SuccessorFields, ({ tx, vote }, sent) => findSuccessor(tx, vote, sent))
  post('passover', officers, fields.PassOverFields, (asked, sent) => passOver({ ...asked, signer }, sent))
  post('reinstate', officers, fields.ReinstateFields, (asked, sent) => reinstate({ ...asked, signer }, sent))
  post('report', officers, fields.ReportFields, ({ tx, vote, by }, sent) => {
    // Being in charge of a vote gives no say over a meeting's agenda.
    if (by.id !== nobody) throw refused('notOrganiser')
    return planReport(tx, vote.meeting, sent)
  })
  app.post(`${address}/item.report`, fromOwnPage, (c) =>
    answer(c, (reader) => reportVote({ sql, retry: retrier(), signer, shelf, log }, c, reader)),
  )
  get('codes', { admit: (reader) => reader, show: (tx, vote) => readCodes(tx, vote.meeting) })
  addElectionRoutes(app, { sql, readers, clock, fromOwnPage, answer, transaction })
  return app
}
