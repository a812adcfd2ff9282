/** The logic of secret votes at the booth. It is loaded when one begins. */
import { hexOf, openChecker, sha256 } from '../../../../meeting/parts/ballot/check.ts'
import { digestText, tellerText } from '../../../../meeting/parts/ballot/texts.ts'
import type { Choice } from '../../live/assembly/protocol.ts'
import { OwnBallots } from '../../ballot-box/ballots.ts'
import type { Options } from '../../ballot-box/types.ts'
import type { Poll } from '../../live/protocol.ts'

export type Asking = Options['ask']

/** The booth does not read the record, so it takes the keys of a vote as the server names them. */
export class BoothBallots extends OwnBallots {
  /** The voter waits until the ballot is in the urn, so it is sent at once. */
  async castNow(member: number, choice: Choice | null, { tellers }: Poll): Promise<void> {
    const named = (tellers ?? []).map(async (one) => digestText(hexOf(await sha256(tellerText(one)))))
    this.cast(member, choice, 0, tellers && { tellers, announced: await Promise.all(named) })
  }
}

export async function openAtBooth(
  meeting: number,
  { id: poll, question, answers, key = '', stampKey = '', election, signers, tellers = [] }: Poll,
  options: Pick<Options, 'vault' | 'urn' | 'ask' | 'changed'>,
): Promise<BoothBallots> {
  const vote = {
    // With no electors, papers are asked for without a delay.
    ...{ meeting, poll, question, answers, key, stampKey, electors: 0 },
    ...(election && { election }),
    ...(signers && { signers: tellers.flatMap(({ signs = [] }) => signs) }),
  }
  return new BoothBallots(await openChecker(vote, vote), { ...options, vote, announced: '', member: 0 })
}
