import type { Signer } from '../../assembly/data.ts'
import { type Change, changeOf } from '../../model/change.ts'
import type { MemberId } from '../../model/member.ts'
import type { Rejection } from '../../../hub/rejection.ts'
import type { Countersigned, Paper, SecretVote, Teller } from '../../model/secret.ts'
import { notPermitted, refuse } from '../../model/rejections.ts'
import { isSignedBlinded } from './sign.ts'

// Tellers can blindly countersign papers, so that no paper can be made without all of them (docs/secrecy.md).

const notSigned = refuse('invalid', { field: 'signature' })

/**
 * Whether a teller may submit keys for a countersigned vote. They may do so only once, because different keys would
 * distinguish voters.
 */
export const maySign = (
  signers: readonly Signer[],
  known: readonly Pick<Teller, 'member'>[],
  teller: MemberId,
): boolean =>
  signers.some(({ member }) => member === teller) && !known.some(({ member }) => member === teller)

/** Accepts a teller's signatures. Signatures that are already known change nothing. */
export function countersign(
  by: MemberId,
  { poll, papers }: { poll: number; papers: readonly Countersigned[] },
  secret: SecretVote,
): Change | Rejection {
  const place = secret.tellers?.findIndex(({ member }) => member === by) ?? -1
  const key = secret.tellers?.[place]?.signs
  if (key === undefined) return notPermitted
  const signed: Countersigned[] = []
  for (const one of papers) {
    const asked = secret.papers.get(one.member)?.countersigned?.[place]
    if (!asked) return notSigned
    if (asked.signed !== null || signed.some(({ member }) => member === one.member)) continue
    if (!isSignedBlinded(key, asked.blinded, one.signed)) return notSigned
    signed.push(one)
  }
  if (signed.length === 0) return changeOf({ lines: [] })
  return changeOf(
    { lines: [], ballot: { poll, countersigned: { place, papers: signed } } },
    { type: 'papersSigned', place, papers: signed },
  )
}

/** Returns the paper with the signature of the teller at index `place`. */
export const withSignature = (paper: Paper, place: number, signed: string): Paper => ({
  ...paper,
  ...(paper.countersigned && {
    countersigned: paper.countersigned.map((one, n) => (n === place ? { ...one, signed } : one)),
  }),
})
