import { createHash } from 'node:crypto'

/** A line of the record as it is sealed. `t`: microseconds since 1970, UTC; `sender`: null for system lines. */
export type ChainLine = Readonly<{ id: number; t: number; sender: number | null; text: string }>

function sha256(...parts: readonly (string | Buffer)[]): Buffer {
  const hash = createHash('sha256')
  for (const part of parts) hash.update(part)
  return hash.digest()
}

/** The length prefix keeps a value from passing for part of the next one. */
const field = (value: string | number): string => `${Buffer.byteLength(`${value}`)}:${value}`

/** Returns the first hash of a record's chain (docs/member/verify.md). `opening` is the id of the meeting's opening line. */
export const beginChain = (meeting: number, opening: number): Buffer =>
  sha256(`plenum-record-1\n${meeting}\n${opening}`)

/** Extends the hash chain by one line. */
export const addLine = (before: Buffer, { id, t, sender, text }: ChainLine): Buffer =>
  sha256(before, sha256([id, t, sender ?? -1, text].map(field).join('')))
