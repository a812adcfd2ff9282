import { printable } from '../../edge/text/printable.ts'
import { withoutDirections } from '../../hub/text.ts'
import { digestText, tellerText } from '../parts/ballot/texts.ts'
import { marks } from '../model/marks.ts'
import type { ChainLine } from './chain.ts'
import type { MinutesFacts, MinutesPoll } from './facts.ts'
import { closingLine, isClosingLine, isFingerprint, openingLine, pollLines } from './fingerprints.ts'
import { faultsOfDemands } from './declarations.ts'
import { hashOfKey, sha256 } from './hashes.ts'
import { faultOfIncidents, faultOfNominations, faultOfWritten } from './long.ts'
import { faultOfPost } from './postal.ts'
import { isOpeningRight, isQuorumRight, startOf } from './quorum.ts'
import { faultOfVoters } from './voters.ts'
import { begins, postedLine, type Test, wordsOf } from './words.ts'
import { isSpecialLine, specialLines } from '../voting/special-lines.ts'
import { faultsOfAnnulments } from './annulments.ts'

/** How the facts of minutes compare with their record. A position is a line's index, which a later line cannot claim. */
export type Agreement = Readonly<{
  /** What contradicts the record. */
  wrong: readonly string[]
  /** For each poll whose fingerprints are all in the record, the position of the last. */
  polls: ReadonlyMap<MinutesPoll, number>
  /** The positions of the fingerprints of the opening, and of all facts; null if the record has none. */
  opening: number | null
  closing: number | null
}>

/** The fingerprint of all facts, if the record ends with one. One further up belongs to minutes that were replaced. */
export function closingIn(lines: readonly ChainLine[]): ChainLine | null {
  const [closing, last] = [lines.at(-2), lines.at(-1)]
  return last?.text === marks.finished && closing?.sender === null && isClosingLine(closing.text)
    ? closing
    : null
}

/** Compares facts with their record. `lines` may leave out what members have said. */
export function compare(facts: MinutesFacts, lines: readonly ChainLine[]): Agreement {
  const said = lines.filter(({ sender }) => sender === null)
  const closing = closingIn(lines)
  const unclaimed = new Map(
    lines.flatMap(({ text, sender }, index) =>
      sender === null && isFingerprint(text) && !isClosingLine(text) ? [[text, index] as const] : [],
    ),
  )
  const claim = ({ text: line }: { text: string }): number | null => {
    const position = unclaimed.get(line) ?? null
    unclaimed.delete(line)
    return position
  }
  const wrong: string[] = []
  if (facts.format === 'plenum-minutes-1' && said.some(({ text }) => isFingerprint(text)))
    wrong.push('The record has fingerprints, so its minutes cannot be of the format plenum-minutes-1')
  const opening = claim(openingLine(facts))
  const polls = new Map<MinutesPoll, number>()
  for (const poll of facts.polls) {
    const positions = pollLines(facts, poll).map(claim)
    const last = positions.at(-1) ?? null
    if (last !== null && !positions.includes(null)) polls.set(poll, last)
    // Until the chair has finished the meeting, the sealed record may end before a poll does.
    else if (poll.standing && closing)
      wrong.push(`${printable(poll.question)}: not what the record has sealed`)
  }
  wrong.push(...Array.from(unclaimed.keys(), (line) => `Nothing in these minutes has the record's "${line}"`))
  if (closing && closing.text !== closingLine(facts).text)
    wrong.push('These are not the facts that the record has sealed at its end')
  const isTold = (poll: MinutesPoll): boolean =>
    polls.has(poll) || (!poll.standing && facts.finished !== null)
  wrong.push(...compareWords(facts, said, isTold))
  return { wrong, polls, opening, closing: closing && lines.length - 2 }
}

/**
 * Compares the polls with what the record told members in words. This finds a table that was changed while a poll ran,
 * before it had a fingerprint, and is all that vouches for a poll without one.
 */
function compareWords(
  facts: MinutesFacts,
  said: readonly ChainLine[],
  isTold: (poll: MinutesPoll) => boolean,
): string[] {
  const { polls, opened } = facts
  const texts = said.map(({ text }) => withoutDirections(text))
  const firstFingerprint = texts.findIndex(isFingerprint)
  const wrong = isOpeningRight(facts) ? [] : ['The quorum at the opening is not that of the rules']
  wrong.push(...faultsOfAnnulments(facts, texts), ...faultsOfDemands(facts, texts))
  let next = 0
  for (const poll of polls) {
    const isBeforeRecord = !poll.decision && Date.parse(poll.opened) < Date.parse(opened)
    if (poll.ending === null || isBeforeRecord || !isTold(poll)) continue
    const end = endOf(wordsOf(poll), texts, next)
    next = end ?? next
    if (end === null || !hasKeys(poll, texts) || !hasBloc(poll, texts))
      wrong.push(`${printable(poll.question)}: not what the record says in words`)
    else if (!poll.standing && firstFingerprint >= 0 && startsAfter(poll, texts, firstFingerprint, end))
      wrong.push(`${printable(poll.question)}: its fingerprint is missing`)
    const fault = end !== null && poll.decision && faultOfQuestion(facts, poll, texts, end)
    if (fault) wrong.push(`${printable(poll.question)}: ${fault}`)
  }
  const numbers = polls.flatMap(({ decision }) => (decision?.outcome ? [decision.number] : []))
  for (const text of texts) {
    const [, number] = /^Question (\d+): \d+ of \d+ did not vote$/.exec(text) ?? []
    if (number && numbers.filter((one) => one === Number(number)).length !== 1)
      wrong.push(`Question ${number} of the record is missing, or there twice`)
  }
  return wrong
}

/** What the record contradicts about a question's quorum and voters, or null. `end` is the index after its result. */
function faultOfQuestion(
  facts: MinutesFacts,
  poll: MinutesPoll,
  texts: readonly string[],
  end: number,
): string | null {
  if (facts.long)
    return (
      faultOfRules(poll, texts) ??
      faultOfWritten(facts.long, facts, poll, texts) ??
      faultOfPost(facts.long, poll) ??
      faultOfNominations(facts.long, poll) ??
      faultOfIncidents(facts.long, poll)
    )
  if (poll.totals || poll.decision?.census.turnout) return 'it has what only a long vote can have'
  const start = startOf(poll, texts)
  if (start === null || !isQuorumRight(facts, poll, texts, { start, end }))
    return 'its quorum is not that of the rules and the record'
  return faultOfRules(poll, texts) ?? faultOfVoters(facts, poll, texts.slice(start), end - start)
}

function faultOfRules({ decision }: MinutesPoll, texts: readonly string[]): string | null {
  const announced = texts.filter((text) => isSpecialLine(text, decision?.number ?? 0))
  const special = decision ? specialLines(decision).map(({ text }) => text) : []
  return special.join('\n') === announced.join('\n')
    ? null
    : 'its rules are not those that the record has announced'
}

/** The index after the last of these lines, which come in this order; null if one is missing. */
function endOf(tests: readonly Test[], texts: readonly string[], from: number): number | null {
  let next = from
  for (const test of tests) {
    while (next < texts.length && !test(texts[next] ?? '')) next++
    if (next++ >= texts.length) return null
  }
  return next
}

const startsAfter = (poll: MinutesPoll, texts: readonly string[], index: number, end: number): boolean =>
  texts.lastIndexOf(postedLine(poll), end - 1) > index

/** Whether a motion elects those whom the record named before the vote, and after it if it was carried. */
function hasBloc({ decision }: MinutesPoll, texts: readonly string[]): boolean {
  if (!decision?.bloc) return true
  const { number, bloc, outcome } = decision
  const elected = outcome?.carried ? bloc : []
  return [
    `Question ${number} elects, if it is carried: ${bloc.join(', ')}`,
    ...elected.map((name) => `Elected: ${name}, by the decision on question ${number}`),
  ].every((line) => texts.includes(line))
}

/** Whether the ballots have the keys that the record named before the vote. Not every record names the stamps' key. */
function hasKeys({ ballots, decision }: MinutesPoll, texts: readonly string[]): boolean {
  if (!ballots) return true
  const { key, stampKey, tellers = [] } = ballots
  const number = Number(decision?.number)
  const stamped = new RegExp(`^Ballots of question ${number} are stamped by key [0-9a-f-]+$`)
  const signed = `Question ${number} is a secret ballot; its papers are signed by key ${digestText(hashOfKey(key))}`
  return (
    texts.includes(signed) &&
    texts.every((line) => !stamped.test(line) || line.endsWith(digestText(hashOfKey(stampKey)))) &&
    tellers.every((one) =>
      texts.some(begins(`Question ${number} is sealed with key ${digestText(sha256(tellerText(one)))} of `)),
    )
  )
}
