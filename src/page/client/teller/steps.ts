import { demand } from '../../../belenios/fault.ts'
import type { Files, Review, SigningTeller } from '../../../belenios/signed/teller.ts'
import * as teller from '../../../belenios/teller.ts'
import type { Place } from '../../../belenios/trustees.ts'
import type { SentStep, TellerData, TellerTurn } from '../../../meeting/long/secret/data.ts'
import { isPutIn } from '../../../meeting/long/secret/questions.ts'

export const placeOf = ({ group, tellers, threshold, index }: TellerData): Place => ({
  group,
  size: tellers.length,
  threshold,
  index,
})

type Means = Readonly<{
  code: string
  signing: SigningTeller
  download: (file: string) => Promise<Uint8Array>
  /** Resolves once the teller has read this, and wants to sign it. */
  approve: (review: Review) => Promise<void>
  progress?: (done: number, of: number) => Promise<void>
}>

/** What a teller sends for their turn. */
export async function makeStep(data: TellerData, turn: TellerTurn, means: Means): Promise<SentStep> {
  const { code, signing, download, approve, progress } = means
  const [place, { step }] = [placeOf(data), turn]
  const archive = (): Promise<Uint8Array> => download('election.bel')
  // The proofs are read last, so that they have the signature of every shuffle in the archive.
  const files = async (): Promise<Files> => ({
    archive: await archive(),
    proofs: new TextDecoder().decode(await download('election.proofs.json')),
  })
  async function signed(review: Review): Promise<SentStep> {
    const { statement, election } = review
    demand(
      isPutIn(statement.ballot.questions, election.questions),
      'the election has other questions than its set-up',
      'setup',
    )
    await approve(review)
    return { step, text: review.sign() }
  }
  switch (turn.step) {
    case 'certificate':
      return { step, text: teller.makeCertificate(place, code), signs: true }
    case 'polynomial':
      return { step, text: await teller.makePolynomial(place, code, turn.certs, data.isSigned) }
    case 'key':
      return { step, text: await teller.makeOutput(place, code, turn.certs, turn.input) }
    case 'setup':
      return await signed(await signing.reviewSetup(turn))
    case 'tally':
      return await signed(await signing.reviewTally(await files(), progress))
    case 'shuffle':
      return data.isSigned
        ? { step, ...(await signing.shuffle(await files(), progress)) }
        : { step, text: await teller.shuffleAsTeller(place, code, await archive(), progress) }
    case 'decryption':
      return data.isSigned
        ? { step, ...(await signing.decrypt(await files(), turn.output, progress)) }
        : { step, text: await teller.decryptAsTeller(place, code, await archive(), turn.output, progress) }
  }
}
