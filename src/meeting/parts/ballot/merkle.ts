// The Merkle tree of RFC 9162, 2.1. This file runs on the server and in browsers.

export type Bytes = Uint8Array<ArrayBuffer>
/** SHA-256 of bytes, or of a text in UTF-8. */
export type Hash = (data: string | Bytes) => Promise<Bytes>

/** A tree's hashes: those of the leaves first, the root last. A node without a sibling moves up as it is. */
export type Tree = readonly (readonly Bytes[])[]

export function joined(parts: readonly Uint8Array[]): Bytes {
  const all = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0))
  let at = 0
  for (const part of parts) {
    all.set(part, at)
    at += part.length
  }
  return all
}

const leafHash = (hash: Hash, leaf: Bytes): Promise<Bytes> => hash(joined([Uint8Array.of(0), leaf]))
const nodeHash = (hash: Hash, left: Bytes, right: Bytes): Promise<Bytes> =>
  hash(joined([Uint8Array.of(1), left, right]))

export async function buildTree(hash: Hash, leaves: readonly Bytes[]): Promise<Tree> {
  let level: Bytes[] = []
  for (const leaf of leaves) level.push(await leafHash(hash, leaf))
  const tree = [level]
  while (level.length > 1) {
    const above: Bytes[] = []
    for (let n = 0; n < level.length; n += 2) {
      const [left, right] = level.slice(n, n + 2) as [Bytes, Bytes?]
      above.push(right ? await nodeHash(hash, left, right) : left)
    }
    tree.push(above)
    level = above
  }
  return tree
}

export const headOf = async (hash: Hash, tree: Tree): Promise<Bytes> => tree.at(-1)?.[0] ?? (await hash(''))

/** The inclusion proof of a leaf: its siblings, from the bottom up. */
export const pathOf = (tree: Tree, index: number): Bytes[] =>
  tree.map((level, height) => level[(index >> height) ^ 1]).filter((sibling) => sibling !== undefined)

/** The head to which a path leads from this leaf, or null if it is no path of that place in a tree of `size` leaves. */
export async function headByPath(
  hash: Hash,
  { leaf, index, size }: { leaf: Bytes; index: number; size: number },
  path: readonly Bytes[],
): Promise<Bytes | null> {
  if (index < 0 || index >= size) return null
  const left = [...path]
  let node = await leafHash(hash, leaf)
  for (let [at, last] = [index, size - 1]; last > 0; at >>= 1, last >>= 1) {
    if (at === last && at % 2 === 0) continue
    const sibling = left.shift()
    if (!sibling) return null
    node = await (at % 2 === 0 ? nodeHash(hash, node, sibling) : nodeHash(hash, sibling, node))
  }
  return left.length === 0 ? node : null
}
