/** A document's in-memory view, its facts, and how they change the view. */
import { encodedLength, encodeKeys, type Fault, type Key } from './protocol.ts'

/**
 * A key with its wire encoding. `owner` is the subscriber whose disconnect removes it; null for a persistent
 * key.
 */
export type HeldKey = Key & Readonly<{ encoded: Buffer; owner: number | null }>

/** A document's state. `keys` is indexed by `keyId`. */
export type View = {
  /** The document's primary key in the database. */
  readonly number: string
  /** Whether its bytes count toward the quota. */
  readonly counted: boolean
  length: number
  keyBytes: number
  readonly keys: Map<string, HeldKey>
  /** The keys tied to each subscriber's connection. */
  readonly owned: Map<number, Set<string>>
}

/** The protocol's reply to a rejected command. It has codes where the hub's `Rejection` has a text. */
export type ErrorReply = Readonly<{
  /** Null if the answer alone is enough. */
  fault: Fault | null
  answer:
    | Readonly<{ type: 'append'; result: 'refused' | 'notPermitted'; length: number }>
    | Readonly<{ type: 'setKey'; request: number }>
    | null
}>

/** A change to a document, as plain data and buffers. Subscribers are identified by id. */
export type Fact =
  | Readonly<{ type: 'appended'; by: number; at: number; data: Buffer }>
  /** `request`: the id to answer, null if no answer is wanted. `stored`: the key outlives its setter's connection. */
  | Readonly<{ type: 'keySet'; by: number; request: number | null; key: Key; stored: boolean }>
  /** Removed keys. Clients receive them with these versions and an empty value. */
  | Readonly<{ type: 'keysRemoved'; keys: readonly Pick<Key, 'name' | 'version'>[] }>
  | Readonly<{ type: 'broadcast'; by: number; data: Buffer }>
  | Readonly<{ type: 'refused'; to: number; refusal: ErrorReply }>
  | Readonly<{ type: 'deleted' }>

/** Whether the fact sets or removes keys. */
export const isAboutKeys = ({ type }: Fact): boolean => type === 'keySet' || type === 'keysRemoved'

/** Builds the view of a loaded document. */
export function viewOf({
  number,
  counted,
  length,
  keys: stored,
}: Pick<View, 'number' | 'counted' | 'length'> & { keys: readonly Key[] }): View {
  const view: View = { number, counted, length, keyBytes: 0, keys: new Map(), owned: new Map() }
  const all = encodeKeys(stored)
  let at = 0
  for (const { name, value, version } of stored) {
    const end = at + encodedLength({ name, value })
    view.keys.set(keyId(name), heldKey(all.subarray(at, end), { name, version }, null))
    view.keyBytes += name.length + value.length
    at = end
  }
  return view
}

/** Builds a view from another node's snapshot, in which keys may be tied to connections. */
export function restoreView({
  keys,
  ...rest
}: Pick<View, 'number' | 'counted' | 'length'> & { keys: readonly [Key, owner: number | null][] }): View {
  const view = viewOf({ ...rest, keys: [] })
  for (const [key, owner] of keys) setKey(view, key, owner)
  return view
}

/** The only way in which a view changes. */
export function apply(view: View, fact: Fact): void {
  switch (fact.type) {
    case 'appended':
      view.length = fact.at + fact.data.length
      return
    case 'keySet':
      return setKey(view, fact.key, fact.stored ? null : fact.by)
    case 'keysRemoved':
      for (const { name } of fact.keys) change(view, keyId(name), null)
      return
    case 'broadcast':
    case 'refused':
    case 'deleted':
      return
  }
}

function setKey(view: View, key: Key, owner: number | null): void {
  change(view, keyId(key.name), heldKey(encodeKeys([key]), key, owner))
}

function change(view: View, id: string, key: HeldKey | null): void {
  const { keys, owned } = view
  const before = keys.get(id)
  if (before) view.keyBytes -= sizeOf(before)
  if (before && before.owner !== null && before.owner !== key?.owner) removeFrom(owned, before.owner, id)
  if (!key) return void keys.delete(id)
  view.keyBytes += sizeOf(key)
  keys.set(id, key)
  if (key.owner !== null) owned.getOrInsertComputed(key.owner, () => new Set()).add(id)
}

/** Builds a key whose name and value are slices of its wire encoding. */
function heldKey(
  encoded: Buffer,
  { name: { length }, version }: Pick<Key, 'name' | 'version'>,
  owner: number | null,
): HeldKey {
  return {
    encoded,
    name: encoded.subarray(8, 8 + length),
    value: encoded.subarray(12 + length),
    version,
    owner,
  }
}

/** A key's size for the per-document key limit. */
export const sizeOf = ({ name, value }: Pick<Key, 'name' | 'value'>): number => name.length + value.length

/** A map key for a name. latin1 preserves arbitrary bytes. */
export const keyId = (name: Buffer): string => name.toString('latin1')

/** Adds a key to those of a subscriber. */
function removeFrom(index: Map<number, Set<string>>, owner: number, id: string): void {
  const ids = index.get(owner)
  ids?.delete(id)
  if (ids?.size === 0) index.delete(owner)
}
