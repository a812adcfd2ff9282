// The root that the record names for a list of ballots, and the proofs that lead to it (docs/clients/verifying-ballots.md). This
// file runs on the server and in browsers.
//
// A leaf is a group of entries, not one ballot: whoever asks for a proof then does not say which ballot is theirs, and
// the same proof also shows that an entry is absent.

import * as v from 'valibot'
import { hexOf, sha256 } from './check.ts'
import { bytes } from './fields.ts'
import { buildTree, type Bytes, type Hash, headByPath, headOf, joined, type Tree } from './merkle.ts'
import { type Ballot, fromBase64url, shortHash, stampText, toBase64url } from './texts.ts'

type Of = Readonly<{ meeting: number; poll: number }>
type Sizes = Readonly<{ ballots: number; papers: number }>

/** What the record says of a list. */
export type Root = Sizes & Readonly<{ root: string }>

/** The parts of a published list that its root covers. */
type List = Of &
  Readonly<{
    ballots: readonly Ballot[]
    papers: readonly { id: number }[]
    tellers?: readonly { key: string }[]
  }>

/** `groups` are the leaves: each is the hashes of its entries, in order. */
export type ListTree = Readonly<{ named: Root; groups: readonly Bytes[]; tree: Tree }>

const Proof = v.object({ entries: v.array(bytes(32)), path: v.array(bytes(32)) })
export type Proof = v.InferOutput<typeof Proof>

/** The average group has at least this many entries, unless it is the only one. */
const groupSize = 64
export const hashLength = 32

const groupsFor = (entries: number): number => Math.max(1, Math.floor(entries / groupSize))
const placeAmong = (groups: number, entry: Bytes): number =>
  new DataView(entry.buffer, entry.byteOffset).getUint32(0) % groups

/** A sealed ballot can be read only with the keys that it was sealed for, so its entry names those of the list. */
const ballotEntry = (of: Of, ballot: Ballot, tellers: readonly string[]): string =>
  [stampText(of, ballot), ...tellers].join('\n')
const paperEntry = ({ meeting, poll }: Of, member: number): string =>
  ['plenum-drawn-1', meeting, poll, member].join('\n')

async function rootText(hash: Hash, { meeting, poll }: Of, sizes: Sizes, head: Bytes): Promise<string> {
  const text = ['plenum-list-1', meeting, poll, sizes.ballots, sizes.papers, hexOf(head)].join('\n')
  return shortHash(hexOf(await hash(text)), 2 * hashLength)
}

function compare(one: Bytes, other: Bytes): number {
  const n = one.findIndex((byte, n) => byte !== other[n])
  return (one[n] ?? 0) - (other[n] ?? 0)
}

async function grouped<Item>(
  items: readonly Item[],
  hashOf: (item: Item) => Promise<Bytes>,
): Promise<Bytes[]> {
  const groups = Array.from({ length: groupsFor(items.length) }, (): Bytes[] => [])
  for (const item of items) {
    const entry = await hashOf(item)
    groups[placeAmong(groups.length, entry)]?.push(entry)
  }
  return groups.map((entries) => joined(entries.sort(compare)))
}

export async function treeOf(list: List, hash: Hash = sha256): Promise<ListTree> {
  const tellers = list.tellers?.map(({ key }) => key) ?? []
  const groups = [
    ...(await grouped(list.ballots, (ballot) => hash(ballotEntry(list, ballot, tellers)))),
    ...(await grouped(list.papers, ({ id }) => hash(paperEntry(list, id)))),
  ]
  const tree = await buildTree(hash, groups)
  const sizes = { ballots: list.ballots.length, papers: list.papers.length }
  return {
    named: { root: await rootText(hash, list, sizes, await headOf(hash, tree)), ...sizes },
    groups,
    tree,
  }
}

/** A ballot, with the tellers' keys that it was sealed for; or the paper in a member's name. */
export type Sought = Readonly<{ ballot: Ballot; tellers: readonly string[] } | { member: number }>

/**
 * Whether the list with this root has a ballot or a paper. `ask` gets the proof of a group from the server. Returns null
 * if that does not lead to the root.
 */
export async function isListed(
  of: Of,
  named: Root,
  sought: Sought,
  ask: (group: number) => Promise<unknown>,
): Promise<boolean | null> {
  const [ballots, papers] = [groupsFor(named.ballots), groupsFor(named.papers)]
  const isBallot = 'ballot' in sought
  const entry = await sha256(
    isBallot ? ballotEntry(of, sought.ballot, sought.tellers) : paperEntry(of, sought.member),
  )
  const index = isBallot ? placeAmong(ballots, entry) : ballots + placeAmong(papers, entry)
  const proof = await ask(index)
  if (!v.is(Proof, proof)) return null
  const leaf = joined(proof.entries.map(fromBase64url))
  const head = await headByPath(
    sha256,
    { leaf, index, size: ballots + papers },
    proof.path.map(fromBase64url),
  )
  if (!head || (await rootText(sha256, of, named, head)) !== named.root) return null
  return proof.entries.includes(toBase64url(entry))
}

/** How the record's line about a question's list begins. Stored records have it in these words. */
export const rootLineStart = (number: number): string => `The list of question ${number} has the root `

/** The roots that these system lines name for a question. Whole lines are matched, since others begin with names. */
export function rootsIn(texts: readonly string[], number: number): Root[] {
  const line = new RegExp(
    `^${rootLineStart(number)}([0-9a-f-]{79}); ballots: (\\d{1,9}), papers: (\\d{1,9})$`,
  )
  return texts.flatMap((text) => {
    const [, root, ballots, papers] = line.exec(text) ?? []
    return root ? [{ root, ballots: Number(ballots), papers: Number(papers) }] : []
  })
}

/** Whether a list is the one that each of these roots names. */
export async function hasRoots(list: List, roots: readonly Root[]): Promise<boolean> {
  if (roots.length === 0) return true
  const { named } = await treeOf(list)
  return roots.every(
    ({ root, ballots, papers }) =>
      root === named.root && ballots === named.ballots && papers === named.papers,
  )
}
