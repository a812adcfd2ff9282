import { byteLength, hash } from './primitives.ts'

/** A line of the record as it is sealed. `t`: microseconds since 1970, UTC; `sender`: null for system lines. */
export type ChainLine = Readonly<{ id: number; t: number; sender: number | null; text: string }>

/** The length prefix keeps a value from passing for part of the next one. */
const field = (value: string | number): string => `${byteLength(`${value}`)}:${value}`

/** Returns the first hash of a record's chain (docs/clients/minutes-file.md). `opening` is the id of the meeting's opening line. */
export const beginChain = (meeting: number, opening: number): Uint8Array =>
  hash(`plenum-record-1\n${meeting}\n${opening}`)

/** Extends the hash chain by one line. */
export const addLine = (before: Uint8Array, { id, t, sender, text }: ChainLine): Uint8Array =>
  hash(before, hash([id, t, sender ?? -1, text].map(field).join('')))
