import { isDeepStrictEqual } from 'node:util'
import { LRUCache } from 'lru-cache'
import type { ISql, PendingQuery, Sql } from 'postgres'
import type { Retry } from '../../db/contention.ts'
import { deflatePieces } from '../../edge/threads/shared-bytes.ts'
import { canonical } from '../minutes/canonical.ts'
import { closingIn, compare } from '../minutes/agreement.ts'
import type { ChainLine } from '../minutes/chain.ts'
import type { Minutes, MinutesFacts, Note } from '../minutes/facts.ts'
import { closingLine, isClosingLine } from '../minutes/fingerprints.ts'
import { forgedNote } from '../minutes/notes.ts'
import { recount } from '../minutes/recount.ts'
import { isSignedBy, sha256 } from '../minutes/hashes.ts'
import type { Signer } from '../minutes/sign.ts'
import { faultOfVersions } from '../minutes/versions.ts'
import { holdMeetingWrites } from '../preparation/meeting-tables.ts'
import { noteApprovals } from './attached-minutes.ts'
import { readHead, type RecordHead } from './record.ts'
import { readFacts, sealsOf } from './minutes-facts.ts'
import { carryNotes, readNotes } from './minutes-notes.ts'
import { readEnd, readRecordChain, sealRecord } from './seals.ts'
import { type Signing, threadedWithSigner } from './threaded.ts'
import { readLongText, sendLongText } from '../../db/long-text.ts'

/** `writtenBy` is the last transaction that has changed the row, and so perhaps its text. */
type Stored = {
  version: number
  line: number
  writtenBy: string
  key: string | null
  signature: string | null
  wasApprovedInFull: boolean
}

/** The newest version of a meeting's minutes. */
const readNewest = (sql: ISql, meeting: number): PendingQuery<Stored[]> => sql<Stored[]>`
  select version, line_id line, xmin::text "writtenBy", key, signature, was_approved_in_full "wasApprovedInFull"
  from plenum.minutes where meeting_id = ${meeting} order by version desc limit 1`

const readText = (sql: ISql, meeting: number, { version }: Stored): Promise<Buffer | null> =>
  readLongText(
    sql,
    sql`select facts from plenum.minutes where meeting_id = ${meeting} and version = ${version}`,
  )

const isAssembly = async (sql: ISql, meeting: number): Promise<boolean> =>
  (await sql`select from plenum.assembly where meeting_id = ${meeting}`).count > 0

async function isFinishedAfter(sql: ISql, meeting: number, line: number): Promise<boolean> {
  const later = await sql<{ text: string }[]>`
    select message "text" from membership_meetingmessagelog
    where meeting_id = ${meeting} and id > ${line} and sender_id is null and message like 'Fingerprint of %'`
  return later.some((one) => isClosingLine(one.text))
}

/** The facts of a meeting that is over, and what the sealed record holds against them. */
async function readFinal(
  sql: Sql,
  read: Retry,
  head: RecordHead,
): Promise<{ facts: MinutesFacts; wrong: readonly string[] } | null> {
  const { meeting, finished } = head
  const seals = await read(() => sealsOf(sql, meeting))
  const lines: ChainLine[] = []
  for await (const some of readRecordChain(sql, read, meeting, seals.at(-1)?.line))
    lines.push(...some.filter(({ sender }) => sender === null))
  const kept = await read(() =>
    readLongText(sql, sql`select closing from plenum.assembly where meeting_id = ${meeting}`),
  )
  // There is no closing line if the site has ended the meeting.
  const known = kept?.length && closingIn(lines) ? (JSON.parse(kept.toString()) as MinutesFacts) : null
  const facts = known ? { ...known, finished, seals } : await readFacts(sql, read, head)
  if (!facts) return null
  const wrong = [...compare(facts, lines).wrong]
  // A sealed urn was counted from its stored ballots when it was opened, and opening them all again takes long.
  for (const poll of facts.polls.filter(({ ballots }) => !ballots?.tellers)) {
    wrong.push(...(await recount(poll, facts)).flatMap(({ ok, text }) => (ok === false ? [text] : [])))
  }
  return { facts, wrong }
}

/**
 * Writes and signs the minutes of a finished and sealed meeting, once for each time that it was finished. Reopening
 * leads to a new version, which refers to the previous one. Facts that contradict the record are not signed: only then
 * are the minutes returned, with what is wrong.
 */
async function writeMinutes(
  sql: Sql,
  read: Retry,
  meeting: number,
  signer: Signer | null,
): Promise<Minutes | null> {
  const { head } = (await read(() => readHead(sql, meeting))) ?? {}
  const line = (await read(() => sealsOf(sql, meeting))).at(-1)?.line
  const [newest] = await read(() => readNewest(sql, meeting))
  if (!head?.final || line === undefined || newest?.line === line) return null
  const { facts, wrong = [] } = (await readFinal(sql, read, head)) ?? {}
  if (!facts) return null
  // The meeting was reopened and finished meanwhile, so the facts may be those of its later end, which is sealed next.
  if (await read(() => isFinishedAfter(sql, meeting, line))) return null
  if (wrong.length > 0) return { facts, hash: null, signature: null, notes: [], wrong }
  const last = newest && {
    ...newest,
    text: (await read(() => readText(sql, meeting, newest)))?.toString() ?? '',
  }
  const version = (last?.version ?? 0) + 1
  const signed = {
    ...facts,
    version,
    previous: last ? sha256(last.text) : null,
    key: signer?.key ?? null,
  }
  const text = canonical(signed)
  const { key = null, signature = null } = signer?.sign(text) ?? {}
  await read(() =>
    sql.begin(async (tx) => {
      const { whole } = await sendLongText(tx, text)
      await holdMeetingWrites(tx, meeting)
      // The meeting may have been erased since its facts were read.
      if (!(await isAssembly(tx, meeting))) return
      const { count } = await tx`
        insert into plenum.minutes (meeting_id, version, line_id, facts, key, signature)
        values (${meeting}, ${version}, ${line}, ${whole}, ${key}, ${signature}) on conflict do nothing`
      if (count === 0) return
      if (last) await carryNotes(tx, last, facts, signer)

      await noteApprovals(tx, facts, last ? (JSON.parse(last.text) as MinutesFacts) : null, signer)
    }),
  )
  return null
}

/** Writes the minutes in a thread. Returns why they were refused, or null. */
export const signMinutes = threadedWithSigner(
  'signMinutes',
  async ({ sql, retry, signer }: Signing<Sql>, meeting): Promise<string | null> =>
    (await writeMinutes(sql, retry, meeting, signer))?.wrong.join('; ') ?? null,
)

/** What was changed in stored minutes. `end` holds the last two lines of their record. */
function damageOf(
  { facts, hash, signature, notes }: Minutes & { hash: string },
  text: Uint8Array,
  end: readonly ChainLine[],
): string[] {
  const isSigned = signature?.key === facts.key && isSignedBy(text, signature)
  const closing = closingIn(end)
  const note = forgedNote(facts, hash, notes)
  const fault = faultOfVersions(facts, hash, notes)
  return [
    ...((facts.key !== null || signature) && !isSigned ? ['These are not the facts that were signed'] : []),
    ...(closing && closing.text !== closingLine(facts).text
      ? ['These are not the facts that the record has sealed at its end']
      : []),
    ...(note === null ? [] : [`Note ${note} is not signed by the key of these minutes`]),
    ...(fault === null ? [] : [fault]),
  ]
}

/** Everything in the database from which stored minutes are made and checked. */
type Source = Readonly<{ stored: Stored; notes: Note[]; end: ChainLine[] }>

/** Parsing and checking the minutes of 10,000 takes a second. They are reused only while their source is the same. */
const checked = new LRUCache<number, { source: Source; minutes: Minutes }>({
  max: 4,
  ttl: 60_000,
  ttlAutopurge: true,
})

/** Returns null if they have been erased meanwhile. */
async function minutesFrom(sql: ISql, meeting: number, source: Source): Promise<Minutes | null> {
  const known = checked.get(meeting, { updateAgeOnGet: true })
  if (known && isDeepStrictEqual(known.source, source)) return known.minutes
  const { stored, notes, end } = source
  const text = await readText(sql, meeting, stored)
  if (text === null) return null
  const { key, signature, wasApprovedInFull } = stored
  const signed = key !== null && signature !== null ? { key, signature } : null
  const facts = JSON.parse(text.toString()) as MinutesFacts
  const read = { facts, hash: sha256(text), signature: signed, notes, wrong: [] }
  const minutes = {
    ...read,
    deflated: deflatePieces(text),
    wrong: damageOf(read, text, end),
    wasApprovedInFull,
  }
  checked.set(meeting, { source, minutes })
  return minutes
}

/** The newest stored minutes, whatever has become of their meeting since. */
export async function readStoredMinutes(sql: ISql, meeting: number): Promise<Minutes | null> {
  const [stored] = await readNewest(sql, meeting)
  if (!stored) return null
  const notes = await readNotes(sql, meeting, stored.version)
  return await minutesFrom(sql, meeting, {
    stored,
    notes,
    end: [...(await readEnd(sql, meeting, stored.line))],
  })
}

const isSameTime = (one: string | null, other: string | null): boolean =>
  one === other || (one !== null && other !== null && Date.parse(one) === Date.parse(other))

/**
 * The current minutes: the stored version once the meeting is finished, and until then a draft from the
 * tables. Null if the meeting has no rules or was never opened.
 */
export async function openMinutes(
  sql: Sql,
  read: Retry,
  head: RecordHead,
  signer: Signer | null,
): Promise<Minutes | null> {
  const { meeting, final, finished } = head
  if (!(await read(() => isAssembly(sql, meeting)))) return null
  const find = async (): Promise<Minutes | null> => {
    const [stored] = await read(() => readNewest(sql, meeting))
    // A meeting can be opened and finished again within the second that `finished` names.
    if (!stored || (await read(() => isFinishedAfter(sql, meeting, stored.line)))) return null
    const notes = await read(() => readNotes(sql, meeting, stored.version))
    const end = [...(await read(() => readEnd(sql, meeting, stored.line)))]
    const minutes = await read(() => minutesFrom(sql, meeting, { stored, notes, end }))
    // Compare instants, not strings: the server's time zone may have changed.
    return minutes && isSameTime(minutes.facts.finished, finished) ? minutes : null
  }
  if (final) {
    const write = async (): Promise<Minutes | null> => {
      // The server stopped before writing the minutes, so write them now.
      const refused =
        (await sealRecord(sql, read, meeting, true)) && (await writeMinutes(sql, read, meeting, signer))
      return refused ?? (await find())
    }
    const written = (await find()) ?? (await write())
    if (written) return written
  }
  const facts = await readFacts(sql, read, head)
  return facts && { facts, hash: null, signature: null, notes: [], wrong: [] }
}
