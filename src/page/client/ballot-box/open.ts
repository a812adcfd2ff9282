import { hexOf, openChecker, sha256 } from '../../../meeting/parts/ballot/check.ts'
import { digestText, fromBase64url } from '../../../meeting/parts/ballot/texts.ts'
import { isAnnounced, OwnBallots } from './ballots.ts'
import type { Ballots, Options } from './types.ts'

/** The server wants papers to be signed with a key other than the one that everybody knows. */
export class WrongKey extends Error {}

/** Loads this browser's state of a secret vote. Rejects with `WrongKey` if the keys are not the announced ones. */
export async function openBallots(options: Options): Promise<Ballots> {
  const { seal, vote } = options
  if (vote.signers && !(seal && (await isAnnounced(seal, vote.signers)))) throw new WrongKey('tellers')
  const checker = await openChecker(options.vote, options.vote)
  if (digestText(checker.vote.keyHash) !== options.announced) throw new WrongKey(options.announced)
  return new OwnBallots(checker, options)
}

/** Whether `announced`, from the record, names this key. */
export const isNamedKey = async (key: string, announced: string): Promise<boolean> =>
  digestText(hexOf(await sha256(fromBase64url(key)))) === announced
