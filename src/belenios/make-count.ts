import { type Event, readArchive } from './archive.ts'
import { Audit } from './audit.ts'
import { checkProofs } from './ballot.ts'
import { type Check, runCheck } from './checks.ts'
import { countedRanking, decrypted, type Result, sharesOf } from './decryption.ts'
import { rankedIn, readElection } from './election.ts'
import { demand, Fault, paired } from './fault.ts'
import { trackerOf } from './hashes.ts'
import { logarithmsOf } from './logarithms.ts'
import { decryptionOf } from './make-decryption.ts'
import { shuffleOf } from './make-shuffle.ts'
import { type Tally, tallyOf, weightOf } from './tally.ts'
import { finish } from './work.ts'
import { type Content, type Contribution, joined, writeEvent } from './write.ts'
import { writtenResult } from './written.ts'

// The server's part from the first ballot to the result. It checks what it is sent, and trusts its own archive.

/** The server is the first trustee. */
const server = 1

/**
 * Checks a ballot's signature and proofs. Whose its credential is, and that it was not cast before, is the caller's to check.
 *
 * @throws Fault
 */
export const checkBallot = (election: string, ballot: string): { credential: string; tracker: string } => ({
  credential: finish(checkProofs(readElection(election), ballot)),
  tracker: trackerOf(ballot),
})

/** `checks` are those of the last event. */
export function followed(archive: Uint8Array): { audit: Audit; checks: Check[] } {
  const audit = new Audit(readArchive(archive))
  return { audit, checks: audit.events.map((event) => audit.take(event)).at(-1) ?? [] }
}

export function makeTally(archive: Uint8Array): Content {
  const { election, counted, last } = followed(archive).audit
  demand(last === 'EndBallots', `the tally cannot follow ${last}`)
  const ballots = [...counted.values()]
  const text = JSON.stringify(finish(tallyOf(election, ballots)))
  return { type: 'EncryptedTally', text, count: ballots.length, weight: weightOf(ballots) }
}

/** The tally, if it is the time to shuffle it. */
export function toShuffle({ election, tally, last }: Audit): Tally {
  demand(rankedIn(election).length > 0, 'the election has no rankings to shuffle')
  demand(tally && (last === 'EncryptedTally' || last === 'Shuffle'), `a shuffle cannot follow ${last}`)
  return tally
}

/** The tally, if it is the time to decrypt it. */
export function toDecrypt({ election, tally, events, shuffles }: Audit): Tally {
  demand(tally, 'the archive has no encrypted tally yet')
  demand(
    rankedIn(election).length === 0 || (shuffles > 0 && events.some(({ type }) => type === 'EndShuffles')),
    'the rankings have not been shuffled to the end',
  )
  return tally
}

export async function makeShuffle(archive: Uint8Array): Promise<Contribution> {
  const { audit } = followed(archive)
  return { type: 'Shuffle', owner: server, text: await shuffleOf(audit.election, toShuffle(audit)) }
}

export async function makeDecryption(archive: Uint8Array, secret: string): Promise<Contribution> {
  const { audit } = followed(archive)
  const { election, parts } = audit
  const key = election.group.generator.secretPower(BigInt(secret))
  demand(parts[0]?.key.equals(key), "the server's key is not that of this election")
  const text = await decryptionOf(election, toDecrypt(audit), BigInt(secret))
  return { type: 'PartialDecryption', owner: server, text }
}

/** @throws Fault unless a teller's shuffle or decryption can be the archive's next event */
export function checkContribution(archive: Uint8Array, contribution: Contribution): void {
  const { bytes } = writeEvent(0, readArchive(archive).events.at(-1) ?? null, contribution)
  const { audit, checks } = followed(joined([archive, bytes]))
  if (contribution.type === 'Shuffle') toShuffle(audit)
  else toDecrypt(audit)
  for (const check of checks) runCheck(audit.election.text, check)
}

/**
 * `text` is for the archive, and `result` is what counts.
 *
 * @throws Fault if too few trustees have decrypted, or no sum comes out
 */
export const makeResult = (archive: Uint8Array): Made => resultOf(followed(archive).audit)

type Made = Readonly<{ type: 'Result'; text: string; result: Result }>

function resultOf(audit: Audit, decryptions = audit.decryptions): Made {
  const { election, parts, counted } = audit
  const { group, questions } = election
  const plains = finish(decrypted(election, toDecrypt(audit), sharesOf(group, parts, decryptions)))
  const lists = paired(questions, plains, 'questions')
  const sums = logarithmsOf(
    group,
    lists.flatMap(([{ type }, list]) => (type === 'summed' ? list : [])),
    [...counted.values()].map(({ weight }) => weight),
  )
  const stated = lists.map(([{ type, answers }, list]) =>
    type === 'summed'
      ? sums.splice(0, list.length)
      : list.map((plain) => group.ranked?.numbersIn(plain, answers.length) ?? []),
  )
  const result = paired(stated, plains, 'questions').map(([entries, list]) =>
    paired(entries as (bigint | number[])[], list, 'numbers').map(([one, plain]) =>
      typeof one === 'bigint' ? one : countedRanking(group, plain, one),
    ),
  )
  return { type: 'Result', text: writtenResult(stated), result: result as Result }
}

const subsetsOf = <One>(all: readonly One[], size: number): One[][] =>
  size === 0
    ? [[]]
    : all.flatMap((one, at) => subsetsOf(all.slice(at + 1), size - 1).map((rest) => [one, ...rest]))

/**
 * Finds `threshold` of the tellers' decryptions that give sums with the server's, which is the archive's last. `before` is the event
 * that comes before all decryptions.
 */
export function soundDecryptions(
  archive: Uint8Array,
  threshold: number,
): { before: Event; sound: Contribution[] } | null {
  const { audit } = followed(archive)
  const all = [...audit.decryptions]
  for (const some of subsetsOf(all.slice(0, -1), threshold))
    try {
      resultOf(audit, new Map([...some, ...all.slice(-1)]))
      return {
        before: audit.events.at(-1 - all.length) as Event,
        sound: some.map(([owner, text]) => ({ type: 'PartialDecryption', owner, text })),
      }
    } catch (error) {
      if (!(error instanceof Fault)) throw error
    }
  return null
}
