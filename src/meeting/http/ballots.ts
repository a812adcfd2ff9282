import { type Context, Hono } from 'hono'
import type { Sql } from 'postgres'
import { readBodyText } from '../../edge/http/request-body.ts'
import { suppressLogging } from '../../edge/http/unlogged.ts'
import { parseObject } from '../../hub/json.ts'
import type { Retry } from '../../db/contention.ts'
import { readerHeaders as headers } from './readers.ts'
import type { CastJob, OpenJob } from '../commands/jobs.ts'
import type { BallotLists } from '../store/ballot-lists.ts'
import { BallotBox, type Receipt } from '../parts/ballot/box.ts'
import { BallotFields, bytes } from '../parts/ballot/fields.ts'
import { openUrn } from '../parts/ballot/opener.ts'
import pLimit from 'p-limit'
import * as v from 'valibot'

type Deps = {
  sql: Sql
  retry: Retry
  lists: BallotLists
  cast: () => ((meeting: number, job: CastJob | OpenJob) => void) | null
}

/** A ballot grows by 540 bytes for each teller who seals and signs it. */
const maxBytes = 8192
const Cast = v.strictObject(BallotFields)
const Key = v.strictObject({ key: BallotFields.pk, opens: bytes(32) })
const Asked = v.strictObject({ root: v.string(), group: v.pipe(v.number(), v.safeInteger(), v.minValue(0)) })

const refusals = {
  pending: [202, 'The ballot is not stored yet: send it again for its stamp'],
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

/** Requests without a key together get only one of the door's database connections. */
export function anonymousRetry(retry: Retry): Retry {
  const inTurn = pLimit(1)
  return (work) => inTurn(() => retry(work))
}

/** The routes at which ballots are cast anonymously (docs/secrecy.md). */
export function ballotRoutes({ sql, retry, lists, cast }: Deps): Hono {
  const box = new BallotBox(() => ({ sql, retry, cast: cast() }))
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
    // RFC 7240. A browser has six connections to a server, too few for a holder's ballots to wait for their batch.
    const waits = c.req.header('prefer') !== 'respond-async'
    const poll = Number(c.req.param('poll'))
    const receipt = read.success ? await orNot(box.take(poll, read.output, waits)) : 'invalid'
    if (typeof receipt !== 'string') return c.json(receipt, 200, headers)
    const [status, text] = refusals[receipt]
    return c.text(`${text}\n`, status, { ...headers, 'plenum-refusal': receipt })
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
  return app
}

/** Failures are not logged either. */
const orNot = async <Answer>(asked: Promise<Answer>): Promise<Answer | 'unavailable'> =>
  await asked.catch(() => 'unavailable' as const)
