/** The messages between nodes about a document, as JSON with bytes in Base64. */
import { PostgresError } from 'postgres'
import { codeOf } from '../../db/pool.ts'
import type { RoomCodec } from '../../hub/nodes/contracts.ts'
import type { Permissions } from '../draft.ts'
import type { Append, Broadcast, Command, Key, SetKey, TooLong } from '../protocol.ts'
import type { LeaveJob } from '../rules.ts'
import { type Fact, restoreView, type View } from '../view.ts'

/** A longer command goes to the owner in parts, and followers read a longer append from the database. */
export const partBytes = 64 * 1024

/** A command without its bytes. */
type Head =
  | Omit<Append, 'data'>
  | Omit<Broadcast, 'data'>
  | (Omit<SetKey, 'name' | 'value'> & { nameLength: number })
  | TooLong

/** One part of a command: its bytes from offset `at`, out of `length` in total. */
export type CommandPart = Readonly<{
  type: 'command'
  subscriber: number
  permissions: Permissions
  head: Head
  length: number
  at: number
  bytes: string
}>

/**
 * A node's request to a document's owner. The answer only confirms completion, and is sent after the request's facts.
 */
export type Request =
  | CommandPart
  | LeaveJob
  | Readonly<{ type: 'load'; offset: number }>
  | Readonly<{ type: 'delete' }>
  | Readonly<{ type: 'ping'; node: number }>

type PackedKey = Readonly<{ name: string; value: string; version: number }>

export type PackedFact =
  | Readonly<{ type: 'appended'; by: number; at: number; data: string }>
  | Readonly<{ type: 'appendedLong'; by: number; at: number; length: number }>
  | Readonly<{ type: 'keySet'; by: number; request: number | null; key: PackedKey; stored: boolean }>
  | Readonly<{ type: 'keysRemoved'; keys: readonly Omit<PackedKey, 'value'>[] }>
  | Readonly<{ type: 'broadcast'; by: number; data: string }>
  | Extract<Fact, { type: 'refused' | 'deleted' }>

type PackedView = Pick<View, 'number' | 'counted' | 'length'> & {
  keys: (readonly [key: PackedKey, owner: number | null])[]
}

const encode = (bytes: Buffer): string => bytes.toString('base64')
const decode = (text: string): Buffer => Buffer.from(text, 'base64')
const packKey = ({ name, value, version }: Key): PackedKey => ({
  name: encode(name),
  value: encode(value),
  version,
})
const unpackKey = ({ name, value, version }: PackedKey): Key => ({
  name: decode(name),
  value: decode(value),
  version,
})

/** Separates a command from its bytes. */
export function splitCommand(command: Command | TooLong): { head: Head; data: Buffer } {
  if (command.type === 'tooLong') return { head: command, data: Buffer.alloc(0) }
  if (command.type === 'setKey') {
    const { name, value, ...head } = command
    return { head: { ...head, nameLength: name.length }, data: Buffer.concat([name, value]) }
  }
  const { data, ...head } = command
  return { head, data }
}

/** Reverses `splitCommand`. */
export function joinCommand(head: Head, data: Buffer): Command | TooLong {
  if (head.type === 'tooLong') return head
  if (head.type !== 'setKey') return { ...head, data }
  const { nameLength, ...rest } = head
  return { ...rest, name: data.subarray(0, nameLength), value: data.subarray(nameLength) }
}

/** How many of a client's bytes the packed fact carries. */
export function carriedBytes(fact: Fact): number {
  if (fact.type === 'keySet') return fact.key.name.length + fact.key.value.length
  return 'data' in fact && fact.data.length <= partBytes ? fact.data.length : 0
}

/** The approximate size of the packed view in bytes: its keys, and the JSON around each. */
export const snapshotBytes = ({ keyBytes, keys }: View): number => keyBytes + 48 * keys.size

/** Serializes a fact. For a long append, only its position is sent. */
export function packFact(fact: Fact): PackedFact {
  switch (fact.type) {
    case 'appended': {
      const { by, at, data } = fact
      if (data.length > partBytes) return { type: 'appendedLong', by, at, length: data.length }
      return { type: 'appended', by, at, data: encode(data) }
    }
    case 'broadcast':
      return { ...fact, data: encode(fact.data) }
    case 'keySet':
      return { ...fact, key: packKey(fact.key) }
    case 'keysRemoved':
      return { ...fact, keys: fact.keys.map(({ name, version }) => ({ name: encode(name), version })) }
    case 'refused':
    case 'deleted':
      return fact
  }
}

/** Reverses `packFact`, for a fact that has its bytes. */
export function unpackFact(fact: Exclude<PackedFact, { type: 'appendedLong' }>): Fact {
  switch (fact.type) {
    case 'appended':
    case 'broadcast':
      return { ...fact, data: decode(fact.data) }
    case 'keySet':
      return { ...fact, key: unpackKey(fact.key) }
    case 'keysRemoved':
      return { ...fact, keys: fact.keys.map(({ name, version }) => ({ name: decode(name), version })) }
    case 'refused':
    case 'deleted':
      return fact
  }
}

function packView({ number, counted, length, keys }: View): PackedView {
  return { number, counted, length, keys: Array.from(keys.values(), (key) => [packKey(key), key.owner]) }
}

function unpackView(packed: PackedView): View {
  return restoreView({ ...packed, keys: packed.keys.map(([key, owner]) => [unpackKey(key), owner]) })
}

/** Requests and packed facts are plain data already. No request is sent twice, so none needs its origin. */
export const documentCodec: RoomCodec<View, Request, PackedFact, Request> = {
  isForOwner: () => false,
  job: (request) => request,
  jobFrom: (packed) => packed as Request,
  withOrigin: (request) => request,
  fact: (fact) => fact,
  factFrom: (packed) => packed as PackedFact,
  jobOf: (request) => request,
  answer: () => true,
  answerTo: (_packed, request) => request,
  view: packView,
  viewFrom: (packed) => unpackView(packed as PackedView),
  // The SQLSTATE determines the error that a client or an application gets.
  explain: (error) => codeOf(error) ?? '',
  refusal: (code) =>
    Object.assign(new PostgresError(''), {
      message: "the database has refused it at the document's owner",
      severity: 'ERROR',
      code,
    }),
}
