import type { LogLine } from '../../kit/talk/log.ts'
import type { Seal } from '../../live/assembly/protocol.ts'
import type { State } from '../../live/state.ts'
import { areTold, plain } from './results.ts'

/** A line as it is sealed (docs/clients/minutes-file.md). `t` is more exact than the time that a page is sent. */
export type SealedLine = Readonly<{ id: number; t: number; sender: number | null; text: string }>

/** `same`: the digest is that of the record, which has the `lines` that this page was sent. */
export type Computed = { type: 'same'; lines: number } | { type: 'other' | 'unknown' }

type Shown = Pick<LogLine, 'id' | 'from' | 'text'>

/** What a page was sent. */
type Sent = Pick<State, 'results' | 'agenda' | 'wasInCrowd'> & { lines: readonly Shown[] }

const utf8 = (text: string): Uint8Array<ArrayBuffer> => Uint8Array.from(new TextEncoder().encode(text))
const sha256 = async (bytes: Uint8Array<ArrayBuffer>): Promise<Uint8Array<ArrayBuffer>> =>
  new Uint8Array(await crypto.subtle.digest('SHA-256', bytes))
const field = (value: string | number): string => `${utf8(`${value}`).length}:${value}`

/** These lines name a vote's keys and terms. Everybody gets them in a crowd too, but for the two lists of names. */
const isOfQuestion = (from: number | string, text: string): boolean =>
  from === -1 && /^Question \d/.test(text) && !/^Question \d+: (no|voting on) paper: /.test(text)

/**
 * Computes the record's digest, and compares the record with the lines and results that this page was sent. A server that has told
 * members different things cannot give them all one digest that passes.
 */
export async function computeDigest(
  meeting: number,
  seal: Seal,
  record: readonly SealedLine[],
  { lines: shown, results, agenda, wasInCrowd }: Sent,
): Promise<Computed> {
  const lines = record.slice(0, record.findIndex(({ id }) => id === seal.line) + 1)
  const [first] = lines
  if (!first) return { type: 'other' }
  let hash = await sha256(utf8(`plenum-record-1\n${meeting}\n${first.id}`))
  for (const { id, t, sender, text } of lines) {
    const own = await sha256(utf8([id, t, sender ?? -1, text].map(field).join('')))
    hash = await sha256(Uint8Array.from([...hash, ...own]))
  }
  const sealed = new Map(lines.map((line) => [line.id, line]))
  const isSealed = ({ id, from, text }: Shown): boolean => {
    const line = sealed.get(id)
    return line !== undefined && (line.sender ?? -1) === from && plain(line.text) === plain(text)
  }
  const own = shown.filter(
    ({ id, from, text }) => id <= seal.line && (id >= first.id || isOfQuestion(from, text)),
  )
  const known = new Set(own.map(({ id }) => id))
  const [from = Infinity, to = 0] = [shown[0]?.id, shown.at(-1)?.id]
  const isWithheld = ({ id, sender, text }: SealedLine): boolean =>
    id >= from && id <= to && sender === null && (!wasInCrowd || isOfQuestion(-1, text)) && !known.has(id)
  const hex = Array.from(hash, (byte) => byte.toString(16).padStart(2, '0')).join('')
  if (hex !== seal.hash || !own.every(isSealed) || lines.some(isWithheld)) return { type: 'other' }
  const isBehind = shown.some(({ id, from, text }) => id > seal.line && isOfQuestion(from, text))
  if (own.length === 0 || isBehind) return { type: 'unknown' }
  const texts = lines.flatMap(({ sender, text }) => (sender === null ? [plain(text)] : []))
  if (areTold(results, agenda, texts)) return { type: 'same', lines: own.length }
  // A result may be newer than the digest, until the last one has arrived.
  return { type: lines.at(-1)?.text === 'This meeting is now finished' ? 'other' : 'unknown' }
}
