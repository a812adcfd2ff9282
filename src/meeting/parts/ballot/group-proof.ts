// The server's answer to a page that looks for its ballot in a list.

import { type Bytes, pathOf } from './merkle.ts'
import { hashLength, type ListTree, type Proof } from './root.ts'

/** A proof has dozens of hashes. The pages' own encoder, which old phones need, would take most of its time. */
const encoded = (hash: Bytes): string => Buffer.from(hash).toString('base64url')

/** Returns null if there is no such group. */
export function proofOf({ groups, tree }: ListTree, group: number): Proof | null {
  const leaf = groups[group]
  if (!leaf) return null
  return {
    entries: Array.from({ length: leaf.length / hashLength }, (_, n) =>
      encoded(leaf.subarray(n * hashLength, (n + 1) * hashLength)),
    ),
    path: pathOf(tree, group).map(encoded),
  }
}
