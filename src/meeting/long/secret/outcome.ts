// What an election's result is in the minutes. The count stores it, and the check holds minutes against an archive by it.

import type { Result } from '../../../belenios/decryption.ts'
import type { Proven } from '../../../belenios/signed/file.ts'
import type { Counted, Verdict } from '../../../belenios/verify.ts'
import { harmless, printable } from '../../../edge/text/printable.ts'
import type { Finding, Findings } from '../../minutes/check-file.ts'
import type { MinutesFacts } from '../../minutes/facts.ts'
import { canonical } from '../../minutes/hashes.ts'
import { encryptedEnvelopes, fitsEnvelopes } from '../../minutes/postal.ts'
import type { PostalCount } from '../../voting/data.ts'
import { isWeighed } from '../../voting/needed.ts'
import { pool, type Pooled } from '../../voting/pooled.ts'
import { namelessOf, postalPapersIn } from '../../voting/totals.ts'
import { serves } from './data.ts'
import { type Pile, pilesIn, withoutBlanks } from './papers.ts'
import { type Asked, electionQuestions, signedPapers, wordingOf } from './questions.ts'
import { faultOfVoters, hasSignedWords, unitOf, unsignedBase, votersIn } from './result-inputs.ts'
import type { QuestionTerms } from '../../assembly/data.ts'

type Put = Asked & Pick<QuestionTerms, 'majority' | 'census'>

/** The version of Belenios' format in which elections are written. */
export const formatVersion = 1

/** Each question's postal ballots, and the number of envelopes for which the archive has a ballot. */
type Post = Readonly<{ posts: readonly (PostalCount | undefined)[]; inArchive: number }>

/** The totals of each question. `weight` is that of all ballots that count. */
export const totalsIn = (
  questions: readonly Put[],
  result: Result,
  weight: number,
  { posts, inArchive }: Post,
): Omit<Pooled, 'voted'>[] =>
  pilesIn(questions, result, weight).map((piles, n) => {
    const [asked, post] = [questions[n] as Put, posts[n]]
    const papers = namelessOf(asked, post).map((choice): Pile => ({ choice, times: 1 }))
    // An invalid or missing paper was encrypted as a blank one.
    const valid = withoutBlanks(piles, inArchive - (post?.encrypted ?? 0))
    const ballots = [...valid, ...papers].map(({ choice, times }) => ({
      ...{ choice, papers: BigInt(times) },
      weight: BigInt(times) * unitOf(asked.census),
    }))
    return { ...pool(asked, ballots, isWeighed(asked)), ...(post && { post }) }
  })

const isSame = (one: unknown, other: unknown): boolean => canonical(one) === canonical(other)

function faultsOf(facts: MinutesFacts | undefined, counted: Counted, setup: Proven['setup']): string[] {
  const { hash, thresholds, credentials, ballots, weight, result } = counted
  if (!facts?.long?.archive) return ['This file is not the minutes of a vote that has an archive']
  const { long, polls } = facts
  const { threshold, tellers, version, hash: named } = facts.long.archive
  if (hash !== named || version !== formatVersion)
    return ['The archive has not the last hash and the format that the minutes name']
  if (!isSame(thresholds, [[1, 1], ...(threshold > 0 ? [[threshold, tellers.length]] : [])]))
    return ["The archive's key is not held as the minutes say"]
  const envelopes = long.terms.byPost ? long.voted.onPaper : 0
  const inArchive = encryptedEnvelopes(long)
  const online = ballots - inArchive
  if (online !== long.voted.members - envelopes || credentials < votersIn(facts))
    return ["The archive's ballots or credentials are not as many as the minutes say"]
  const questions = polls.flatMap(({ item, question, answers, decision }) =>
    decision ? [{ ...decision, item: item ?? 0, question, answers }] : [],
  )
  if (!isSame(electionQuestions(questions), counted.questions))
    return ["The archive's questions are not those of the minutes"]
  const ofVoters = faultOfVoters(facts, counted, setup)
  if (ofVoters) return [ofVoters]
  const posts = polls.map(({ totals }) => totals?.post)
  const arePapers = questions.every((asked, n) => {
    const post = posts[n]
    return !post || (long.terms.byPost && fitsEnvelopes(long, asked, post))
  })
  if (!arePapers) return ['The postal ballots are not allowed, or cannot come from so many envelopes']
  const totals = result && totalsIn(questions, result, Number(weight), { posts, inArchive })
  return polls.flatMap(({ question, totals: stated }, n) =>
    isSame(
      stated ? { ...stated, voted: stated.voted.members } : null,
      totals && { ...totals[n], voted: online + postalPapersIn(posts[n]) },
    )
      ? []
      : [`${printable(question)}: its totals are not the result of the archive`],
  )
}

/** Holds the minutes against the file of proofs, or says what its absence means. */
function proofsFinding(
  facts: MinutesFacts,
  counted: Counted,
  proven?: Proven,
): Omit<Finding, 'check'> | null {
  const { long, polls, papers = [] } = facts
  const { proofs, tellers = [] } = long?.archive ?? {}
  if (counted.isSigned && !proofs)
    return {
      ok: false,
      text: 'The election says that its tellers have signed, but the minutes name no file of proofs',
    }
  if (!long || (!proofs && !proven)) return null
  // Existing programs check a vote without tellers by its archive alone. That proves all but an invalid ranking.
  if (!proven)
    return tellers.length === 0 &&
      counted.invalid === 0 &&
      !polls.some(({ decision }) => decision?.outcome?.unread)
      ? {
          ok: null,
          text: "Not checked: the second proofs of the server's decryption (--proofs election.proofs.json)",
        }
      : {
          ok: false,
          text: 'The minutes name a file of signatures and proofs, which is missing (--proofs election.proofs.json)',
        }
  const { hash, setup } = proven
  if (proofs?.hash !== hash || proofs.setupCode !== setup?.code)
    return {
      ok: false,
      text: 'The file of proofs has not the hash and the set-up code that the minutes name',
    }
  const changes = facts.rollChanges.reduce((sum, { isEntitled }) => sum + (isEntitled ? 1 : -1), 0)
  const first = votersIn(facts) - changes
  const sizes = setup ? `; voters when the tellers signed: ${setup.voters}, at the opening: ${first}` : ''
  const isOneList = polls.every(({ decision }) => !decision || decision.census.entitled === facts.entitled)
  if (
    setup &&
    !(isOneList && facts.roll?.size === facts.entitled - changes && serves(setup.credentials.count, first))
  )
    return { ok: false, text: `The minutes' numbers of voters do not fit the signed set-up${sizes}` }
  // A poll of the minutes does not have the text that explained it.
  const asked = polls.flatMap(({ question, answers, decision }, at) =>
    decision ? { ...decision, question, answers, text: setup?.ballot.questions[at]?.text ?? '' } : [],
  )
  const stated = [wordingOf(long, asked), signedPapers(papers), tellers]
  return !setup ||
    (hasSignedWords(facts, counted, setup) &&
      isSame([setup.ballot, setup.papers, setup.tellers.map(({ name }) => name)], stated))
    ? { ok: true, text: `The minutes name this file of proofs${sizes}` }
    : {
        ok: false,
        text: 'The questions, terms, papers or tellers of the minutes are not those that the tellers have signed',
      }
}

/** Adds to the findings on minutes those on an archive, and holds the two against each other if both are sound. */
export function withArchive(
  { facts, checks }: Findings,
  { checks: found, counted, proven }: Exclude<Verdict, { unknown: string }>,
): Finding[] {
  const isSound = checks.every(({ ok }) => ok !== false)
  const ofProofs = isSound && facts && counted && proofsFinding(facts, counted, proven)
  const all: Finding[] = [
    ...checks.filter(({ check }) => check !== 'archive'),
    ...(ofProofs ? [{ check: 'proofs' as const, ...ofProofs }] : []),
    ...found.map(({ check, ok, text }): Finding => ({
      check: check === 'code' ? check : 'archive',
      ok,
      text: harmless(text),
    })),
  ]
  if (!counted || !isSound) return all
  const wrong = faultsOf(facts, counted, proven?.setup ?? null)
  if (facts && proven?.setup) all.push(...unsignedBase(facts, counted, proven.setup))
  const more = counted.credentials - (facts ? votersIn(facts) : 0)
  const text = `The minutes name this archive, and have its result; credentials beyond the voting list: ${more}`
  return wrong.length > 0
    ? [...all, ...wrong.map((text): Finding => ({ check: 'archive', ok: false, text }))]
    : [...all, { check: 'archive', ok: true, text }]
}
