import { type Context, Hono } from 'hono'
import type { Sql } from 'postgres'
import { readBodyText } from '../../edge/http/request-body.ts'
import { suppressLogging } from '../../edge/http/unlogged.ts'
import { parseObject } from '../../hub/json.ts'
import type { Retry } from '../../db/contention.ts'
import { address, denyReader, type Readers, readerHeaders as headers } from '../documents/record/readers.ts'
import type { CastJob, OpenJob } from '../commands/jobs.ts'
import { BallotLists } from '../store/ballot-lists.ts'
import { readRankedPapers } from '../store/ranked-papers.ts'
import { BallotBox, type Receipt } from '../parts/ballot/box.ts'
import { BallotFields, bytes } from '../parts/ballot/fields.ts'
import { openUrn } from '../parts/ballot/opener.ts'
import pLimit from 'p-limit'
import * as v from 'valibot'

type Deps = {
  sql: Sql
  retrier: () => Retry
  readers: Readers
  cast: () => ((meeting: number, job: CastJob | OpenJob) => void) | null
}

/** A ballot grows by 540 bytes for each teller who seals and signs it. */
const maxBytes = 8192
const Cast = v.strictObject(BallotFields)
const Key = v.strictObject({ key: BallotFields.pk, opens: bytes(32) })
const Asked = v.strictObject({ root: v.string(), group: v.pipe(v.number(), v.safeInteger(), v.minValue(0)) })

const refusals = {
  unknown: [404, 'There is no such ballot'],
  closed: [409, 'The ballot is closed'],
  used: [409, 'This ballot paper has been used already'],
  foreign: [403, 'This is not a ballot paper of this ballot'],
  invalid: [422, 'Invalid ballot'],
  unavailable: [503, 'The urn is not here at the moment, please try again'],
  early: [409, 'The urn is not closed yet'],
  noKey: [403, 'This key does not open the urn'],
  noProof: [404, 'There is no such proof'],
} as const satisfies Record<Extract<Receipt, string>, readonly [number, string]> & Record<string, unknown>

/** The routes at which ballots are cast anonymously, and at which they are published (docs/secrecy.md). */
export function ballotRoutes(deps: Deps): Hono {
  const { sql, retrier, readers, cast } = deps
  const lookUp = retrier()
  // These requests are anonymous, so together they get only one of the door's database connections.
  const inTurn = pLimit(1)
  const retry: Retry = (work) => inTurn(() => lookUp(work))
  const box = new BallotBox(() => ({ sql, retry, cast: cast() }))
  const lists = new BallotLists(sql, retry, (work) => readers.read(work))
  const app = new Hono()
  app.use('/ballot/*', async (c, next) => {
    suppressLogging(c)
    await next()
  })
  const post = (path: string, answer: (c: Context, sent: unknown) => Promise<Response>): unknown =>
    app.post(path, async (c) => {
      const text = await readBodyText(c, maxBytes, 'stranger')
      return text === null
        ? c.text(`at most ${maxBytes} bytes\n`, 413, headers)
        : await answer(c, parseObject(text))
    })
  post('/ballot/:poll{[0-9]{1,9}}', async (c, sent) => {
    const read = v.safeParse(Cast, sent)
    const receipt = read.success ? await orNot(box.take(Number(c.req.param('poll')), read.output)) : 'invalid'
    if (typeof receipt !== 'string') return c.json(receipt, 200, headers)
    const [status, text] = refusals[receipt]
    return c.text(`${text}\n`, status, headers)
  })
  post('/ballot/:poll{[0-9]{1,9}}/key', async (c, sent) => {
    const read = v.safeParse(Key, sent)
    const poll = Number(c.req.param('poll'))
    const opening = read.success
      ? await orNot(openUrn({ sql, retry, cast: cast() }, poll, read.output))
      : 'foreign'
    if (opening === 'opened') return c.json({}, 200, headers)
    const [status, text] = refusals[opening === 'foreign' ? 'noKey' : opening]
    return c.text(`${text}\n`, status, headers)
  })
  post('/ballot/:poll{[0-9]{1,9}}/proof', async (c, sent) => {
    const read = v.safeParse(Asked, sent)
    const poll = Number(c.req.param('poll'))
    const proof = read.success ? await orNot(lists.proof(poll, read.output.root, read.output.group)) : null
    if (proof !== null && proof !== 'unavailable') return c.json(proof, 200, headers)
    const [status, text] = refusals[proof ?? 'noProof']
    return c.text(`${text}\n`, status, headers)
  })
  app.get(`${address}/roots/:poll{[0-9]{1,9}}`, async (c) => {
    const root = await readers.open(c, ({ meeting }) => lists.root(meeting, Number(c.req.param('poll'))))
    if (typeof root === 'string') return denyReader(c, root, 'The record names no root for this vote')
    return c.json(root, 200, headers)
  })
  const savePapers = async (c: Context, poll: number): Promise<Response> => {
    const file = await readers.open(c, ({ meeting }) =>
      readers.read(() => readRankedPapers(sql, meeting, poll)),
    )
    if (typeof file === 'string')
      return denyReader(c, file, 'No ranked election of this number has been counted')
    return c.text(file.blt, 200, { ...headers, 'content-disposition': `attachment; filename="${poll}.blt"` })
  }
  // Two patterns in one place would make Hono choose its slow router for all routes.
  app.get(`${address}/ballots/:file{[0-9]{1,9}\\.(?:json|blt)}`, async (c) => {
    const file = c.req.param('file')
    const poll = Number.parseInt(file, 10)
    if (file.endsWith('.blt')) return await savePapers(c, poll)
    const list = await readers.open(c, ({ meeting }) => lists.json(meeting, poll))
    if (typeof list === 'string') return denyReader(c, list, refusals.unknown[1])
    return c.body(list, 200, { ...headers, 'content-type': 'application/json' })
  })
  return app
}

/** Failures are not logged either. */
const orNot = async <Answer>(asked: Promise<Answer>): Promise<Answer | 'unavailable'> =>
  await asked.catch(() => 'unavailable' as const)
