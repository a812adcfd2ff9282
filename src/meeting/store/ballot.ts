import { Buffer } from 'node:buffer'
import { setImmediate as nextTurn } from 'node:timers/promises'
import type { ISql, PendingQuery, Row, TransactionSql } from 'postgres'
import { oweRewrite } from '../../db/rewrite.ts'
import { hashOf } from '../../edge/tokens/secret.ts'
import {
  type BallotKeys,
  openSigner,
  type PaperSigner,
  privateKeyOf,
  signBlinded,
  stampOf,
} from '../parts/ballot/sign.ts'
import { inSlices, paperBytes } from '../parts/ballot/list.ts'
import { choiceIn } from '../parts/ballot/sealed.ts'
import { type Ballot, toBase64url } from '../parts/ballot/texts.ts'
import type { PackedSecret, Paper, PublishedKeys, Teller } from '../model/secret.ts'
import type { BallotWrite, BlindedPaper } from '../model/writes.ts'

const bytesOf = (text: string): Buffer => Buffer.from(text, 'base64url')

export const publishedKeys = (publicKey: Buffer, stampPublic: Buffer): PublishedKeys => ({
  key: toBase64url(publicKey),
  stampKey: toBase64url(stampPublic),
  keyHash: hashOf(publicKey),
})

export async function insertBallotKeys(tx: ISql, poll: number, keys: BallotKeys): Promise<void> {
  await tx`
    insert into plenum.ballot_key (poll_id, public_key, private_key, stamp_public, stamp_private)
    values (${poll}, ${keys.publicKey}, ${keys.privateKey}, ${keys.stampPublic}, ${keys.stampPrivate})`
}

/** Writes a secret vote's changes, except newly drawn papers. */
export async function writeBallot(tx: TransactionSql, write: BallotWrite): Promise<void> {
  const { poll, urnMinutes, put = [], teller, countersigned, keyMinutes, opened } = write
  if (urnMinutes !== undefined)
    await tx`
      update plenum.poll set urn_opened_at = now(), is_time_up = false, closes_at = now() + ${urnMinutes} * interval '1 minute'
      where id = ${poll} and ended_at is null and urn_opened_at is null`
  if (keyMinutes !== undefined)
    await tx`
      update plenum.poll set urn_closed_at = now(), closes_at = now() + ${keyMinutes} * interval '1 minute'
      where id = ${poll} and ended_at is null and urn_closed_at is null`
  if (teller)
    await tx`
      insert into plenum.teller_key (poll_id, member_id, name, public_key, signing_key)
      values (${poll}, ${teller.member}, ${teller.name}, ${teller.key}, ${teller.signs ?? null})
      on conflict (poll_id, member_id) do update set name = excluded.name, public_key = excluded.public_key`
  if (countersigned) await updatePapers(tx, poll, countersigned)
  if (opened)
    await tx`
      update plenum.teller_key set private_key = ${opened.opens}
      where poll_id = ${poll} and member_id = ${opened.member}`
  if (put.length > 0)
    await tx`
      with stored as (
        insert into plenum.urn (poll_id, hash, body)
        select ${poll}::int, decode(hash, 'hex'), convert_to(body, 'UTF8')
        from unnest(${put.map(({ hash }) => hash)}::text[], ${put.map(({ body }) => body)}::text[]) b(hash, body)
        order by hash
        returning hash)
      select plenum.require_rows('plenum.urn', count(*), ${put.length}::bigint) from stored`
}

/** Stores the countersignatures of the teller at index `place`. */
async function updatePapers(
  tx: TransactionSql,
  poll: number,
  { place, papers }: Exclude<BallotWrite['countersigned'], undefined>,
): Promise<void> {
  await tx`
    with stored as (
      update plenum.paper p set countersigned = jsonb_set(p.countersigned, array[${place}::int::text, 'signed'], to_jsonb(s.signed))
      from unnest(${papers.map(({ member }) => member)}::bigint[], ${papers.map(({ signed }) => signed)}::text[]) s(member, signed)
      where p.poll_id = ${poll} and p.member_id = s.member
      returning p.member_id)
    select plenum.require_rows('plenum.paper', count(*), ${papers.length}::bigint) from stored`
}

/** Loads the key that signs a vote's papers. */
export async function readSigner(sql: ISql, poll: number): Promise<PaperSigner> {
  const [row] = await sql<{ key: Buffer }[]>`
    select private_key key from plenum.ballot_key where poll_id = ${poll} and private_key is not null`
  if (!row) throw new Error('a secret vote has no key')
  return openSigner(row.key)
}

/** How long to sign papers before yielding to the event loop. */
const sliceMs = 10

const blindedIn = ({ blinded, more = [] }: BlindedPaper): string[] => [blinded, ...more]

export async function signPapers(signer: PaperSigner, papers: readonly BlindedPaper[]): Promise<Buffer[]> {
  const signed: Buffer[] = []
  let begun = performance.now()
  for (const blinded of papers.flatMap(blindedIn)) {
    if (performance.now() - begun > sliceMs) {
      await nextTurn()
      begun = performance.now()
    }
    const one = signBlinded(signer, bytesOf(blinded))
    if (!one) throw new Error('a ballot paper cannot be signed')
    signed.push(one)
  }
  return signed
}

/**
 * Stores papers in one fenced statement: everybody draws theirs at the same time, and lines queue behind
 * them. A member's row has the bytes of all their papers, one after the other.
 */
export async function insertPapers(
  sql: ISql,
  fence: PendingQuery<Row[]>,
  { poll, papers }: { poll: number; papers: readonly BlindedPaper[] },
  signed: readonly Buffer[],
): Promise<void> {
  const hexOf = (each: readonly Buffer[]): string => Buffer.concat(each).toString('hex')
  const blinded = papers.map((paper) => blindedIn(paper).map(bytesOf))
  const left = [...signed]
  await sql`
    with ${fence}, stored as (
      insert into plenum.paper (poll_id, member_id, drawn_by, blinded, signed, countersigned)
      select ${poll}::int, member, by, decode(blinded, 'hex'), decode(signed, 'hex'), countersigned::jsonb
      from fence, unnest(${papers.map(({ member }) => member)}::bigint[], ${papers.map(({ by }) => by)}::bigint[],
        ${blinded.map(hexOf)}::text[], ${blinded.map(({ length }) => hexOf(left.splice(0, length)))}::text[],
        ${papers.map(({ countersigned }) => (countersigned ? JSON.stringify(countersigned) : null))}::text[])
        p(member, by, blinded, signed, countersigned)
      where fence.held
      returning member_id)
    select plenum.require_rows('plenum.paper', count(*), ${papers.length}::bigint) from stored`
}

/**
 * Ends a secret vote. Its ballots move to another table, all at once and in hash order, because PostgreSQL reveals in
 * which order and transaction rows were written. The urn's rows and the private keys are deleted. An aborted vote
 * leaves nothing.
 */
export async function closeUrn(
  tx: TransactionSql,
  { meeting, poll }: { meeting: number; poll: number },
  isPublished: boolean,
): Promise<void> {
  if (isPublished) {
    const [keys] = await tx<{ stamp: Buffer }[]>`
      select stamp_private stamp from plenum.ballot_key where poll_id = ${poll}`
    const rows = await tx<{ hash: Buffer; body: string }[]>`
      select hash, convert_from(body, 'UTF8') body from plenum.urn where poll_id = ${poll} order by hash`
    if (keys && rows.length > 0) {
      const key = privateKeyOf(keys.stamp)
      const pause = inSlices()
      const stamps: string[] = []
      for (const { body } of rows) {
        await pause()
        stamps.push(stampOf({ meeting, poll }, JSON.parse(body) as Ballot, key).toString('hex'))
      }
      await tx`
        with stored as (
          insert into plenum.ballot (poll_id, hash, body, stamp)
          select ${poll}::int, decode(hash, 'hex'), convert_to(body, 'UTF8'), decode(stamp, 'hex')
          from unnest(${rows.map(({ hash }) => hash.toString('hex'))}::text[], ${rows.map(({ body }) => body)}::text[],
            ${stamps}::text[]) b(hash, body, stamp)
          order by hash
          returning hash)
        select plenum.require_rows('plenum.ballot', count(*), ${rows.length}::bigint) from stored`
    }
  }
  await tx`delete from plenum.urn where poll_id = ${poll}`
  await tx`update plenum.ballot_key set private_key = null, stamp_private = null where poll_id = ${poll}`
  await oweRewrite(tx, 'plenum.urn', 'plenum.ballot_key')
}

/** SQL for the secret vote `o` as JSON; null if the poll is not secret. */
export const storedSecret = (sql: ISql): PendingQuery<Row[]> => sql`
  (select json_build_object('phase', case when o.urn_opened_at is null then 'papers' when o.urn_closed_at is null then 'urn' else 'closed' end,
      'minutes', round(extract(epoch from o.closes_at - coalesce(o.urn_opened_at, o.opened_at + interval '1 hour')) / 60),
      'isLastCall', o.last_call,
      'tellers', case when o.seal is not null then coalesce((
        select json_agg(json_strip_nulls(json_build_object('member', t.member_id, 'name', t.name, 'key', t.public_key,
          'signs', t.signing_key)) order by t.member_id)
        from plenum.teller_key t where t.poll_id = o.id), '[]') end,
      'key', encode(k.public_key, 'hex'), 'stampKey', encode(k.stamp_public, 'hex'),
      'papers', coalesce((select json_agg(json_build_object('member', p.member_id, 'by', p.drawn_by,
          'blinded', encode(p.blinded, 'hex'), 'signed', encode(p.signed, 'hex'), 'countersigned', p.countersigned))
        from plenum.paper p where p.poll_id = o.id), '[]'),
      'urn', coalesce((select json_agg(json_build_object('hash', encode(u.hash, 'hex'),
          'body', convert_from(u.body, 'UTF8'))) from plenum.urn u where u.poll_id = o.id), '[]'))
    from plenum.ballot_key k where k.poll_id = o.id)`

export type StoredSecret = Omit<PackedSecret, 'urn' | 'keyHash' | 'tellers'> & {
  urn: { hash: string; body: string }[]
  tellers: readonly Teller[] | null
}

const fromHex = (text: string): Buffer => Buffer.from(text, 'hex')

/** The hex digits of one paper, or of its signature. */
const paperDigits = 2 * paperBytes

function paperFrom({ blinded, signed, countersigned, ...people }: Paper): Paper {
  const at = (n: number): Pick<Paper, 'blinded' | 'signed'> => {
    const part = (hex: string): string =>
      toBase64url(fromHex(hex.slice(n * paperDigits, (n + 1) * paperDigits)))
    return { blinded: part(blinded), signed: part(signed) }
  }
  const more = Array.from({ length: blinded.length / paperDigits - 1 }, (_, n) => at(n + 1))
  return { ...people, ...(countersigned && { countersigned }), ...at(0), ...(more.length > 0 && { more }) }
}

export const secretFrom = ({
  key,
  stampKey,
  papers,
  urn,
  phase,
  minutes,
  tellers,
  isLastCall,
}: StoredSecret): PackedSecret => ({
  ...{ phase, minutes },
  ...(tellers && { tellers }),
  ...(isLastCall && { isLastCall }),
  ...publishedKeys(fromHex(key), fromHex(stampKey)),
  papers: papers.map(paperFrom),
  urn: urn.map(({ hash, body }) => ({
    hash,
    digest: hashOf(body),
    choice: choiceIn(JSON.parse(body) as Ballot),
  })),
})

/** A warning about PostgreSQL settings that record when ballots are cast, or null (docs/secrecy.md). */
export async function ballotExposure(sql: ISql): Promise<string | null> {
  const [row] = await sql<{ names: string[] | null }[]>`
    select array_agg(name || ' = ' || setting order by name) names from pg_settings
    where (name = 'track_commit_timestamp' and setting = 'on')
      or (name = 'archive_mode' and setting <> 'off')
      or (name = 'log_statement' and setting in ('mod', 'all'))
      or (name = 'log_min_duration_statement' and setting <> '-1'
        and current_setting('log_parameter_max_length', true) is distinct from '0')`
  const names = row?.names ?? []
  return names.length === 0
    ? null
    : `PostgreSQL would keep when ballots of secret votes are cast: ${names.join(', ')}`
}
