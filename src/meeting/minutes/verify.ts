import * as v from 'valibot'
import { printable } from '../../edge/printable.ts'
import type { Choice, Outcome, Rules } from '../assembly/data.ts'
import { breakTie, outcomeOf, type Ties, withUnread } from '../assembly/outcome.ts'
import { countMarks } from '../election/marks.ts'
import { drawFor, electionOutcome } from '../election/outcome.ts'
import { markWithheld, shownOf, shownOutcome } from '../election/withheld.ts'
import { checkBallots, readChoices } from '../ballot/published.ts'
import { digestLetters, digestText, shortHash } from '../ballot/texts.ts'
import { addLine, beginChain } from './chain.ts'
import type { MinutesFacts, MinutesPoll } from './facts.ts'
import { noteTexts } from './notes.ts'
import { canonical, hashOfKey, isSignedBy, sha256 } from './sign.ts'

const format = 'plenum-minutes-1'
const text = v.nullable(v.string())
const id = v.pipe(v.number(), v.safeInteger())
const Signature = v.strictObject({ key: v.string(), signature: v.string() })

/** The JSON form of minutes (docs/member/verify.md). The contents of `facts` are validated where they are used. */
const MinutesFields = v.strictObject({
  format: v.literal(format),
  facts: v.looseObject({
    format: v.literal(format),
    meeting: v.looseObject({ id }),
    previous: text,
    key: text,
    polls: v.array(v.looseObject({ id, answers: v.array(v.string()) })),
    seals: v.array(v.strictObject({ line: id, hash: v.string(), isChanged: v.boolean() })),
  }),
  signature: v.nullable(Signature),
  notes: v.array(
    v.strictObject({
      ...{
        kind: v.picklist(['correction', 'approval']),
        name: v.string(),
        text: v.string(),
        added: v.string(),
      },
      ...{ key: text, signature: text },
    }),
  ),
  lines: v.array(v.strictObject({ id, t: id, sender: v.nullable(id), text: v.string() })),
})
type Fields = v.InferOutput<typeof MinutesFields>

/** `ok` is null if the check is not possible here. */
export type MinutesCheck = Readonly<{
  check: 'form' | 'record' | 'signature' | 'notes' | 'votes' | 'ballots' | 'digest'
  ok: boolean | null
  text: string
}>

/** Verifies minutes offline, optionally against a digest that somebody kept. Returns null if `input` is not minutes. */
export async function checkMinutes(input: unknown, digest: string | null): Promise<MinutesCheck[] | null> {
  if (!v.is(v.object({ format: v.literal(format) }), input)) return null
  const read = v.safeParse(MinutesFields, input, { abortEarly: true })
  if (!read.success) {
    const place = v.getDotPath(read.issues[0]) ?? 'something is missing'
    return [{ check: 'form', ok: false, text: `The minutes are damaged: ${place}` }]
  }
  const minutes = read.output
  const facts = minutes.facts as unknown as MinutesFacts
  return [
    checkRecord(minutes),
    checkSignature(minutes),
    ...checkNotes(minutes),
    ...(await checkPolls(facts)),
    ...(digest === null ? [] : [findDigest(minutes, digest)]),
  ]
}

/** Checks that each seal matches the lines before it, and that no line follows the last seal. */
function checkRecord({ facts, lines }: Fields): MinutesCheck {
  const { seals, meeting } = facts
  const check = 'record'
  const [first] = seals
  if (!first || first.line !== lines[0]?.id)
    return { check, ok: false, text: 'The record has not the beginning that was sealed' }
  let hash = beginChain(meeting.id, first.line)
  let next = 0
  for (const line of lines) {
    const seal = seals[next]
    if (!seal) return { check, ok: false, text: `Line ${line.id} is behind the end that was sealed` }
    hash = addLine(hash, line)
    if (line.id !== seal.line) continue
    if (hash.toString('hex') !== seal.hash)
      return { check, ok: false, text: `The record is not what was sealed at line ${seal.line}` }
    next++
  }
  const missing = seals[next]
  if (missing)
    return { check, ok: false, text: `Line ${missing.line} is missing, up to which the record was sealed` }
  return {
    check,
    ok: true,
    text: `The record has ${lines.length} lines, and is what was sealed ${seals.length} times`,
  }
}

function checkSignature({ facts, signature }: Fields): MinutesCheck {
  const check = 'signature'
  if (!signature && facts.key === null) return { check, ok: null, text: 'Not signed' }
  if (!signature) return { check, ok: false, text: 'The signature is missing' }
  const key = shortHash(hashOfKey(signature.key))
  return signature.key === facts.key && isSignedBy(canonical(facts), signature)
    ? { check, ok: true, text: `Signed by key ${key}` }
    : { check, ok: false, text: `Not what key ${key} has signed` }
}

function checkNotes({ facts, signature, notes }: Fields): MinutesCheck[] {
  if (notes.length === 0) return []
  const texts = noteTexts(sha256(canonical(facts)), notes)
  const wrong = notes.findIndex(({ key, signature: own }, n) =>
    key === null || own === null ? signature !== null : !isSignedBy(texts[n] ?? '', { key, signature: own }),
  )
  if (wrong >= 0) return [{ check: 'notes', ok: false, text: `Note ${wrong + 1} is not what was signed` }]
  const isSigned = notes.every(({ signature }) => signature !== null)
  return [
    {
      check: 'notes',
      ok: isSigned || null,
      text: `${notes.length} notes, ${isSigned ? 'signed' : 'not signed'}`,
    },
  ]
}

/** Polls have not been validated yet, so any that cannot be counted are reported as damaged. */
async function checkPolls({ polls, rules }: MinutesFacts): Promise<MinutesCheck[]> {
  try {
    const read = await Promise.all(
      polls.map(async ({ ballots }) => (ballots ? await readChoices(ballots) : [])),
    )
    const choices = read.map((all) => all.flatMap((choice) => (choice === 'unread' ? [] : [choice])))
    return [
      ...polls.flatMap((poll, n) => checkVotes(poll, choices[n] ?? [], rules)),
      ...(await checkSecret(polls)),
    ]
  } catch {
    return [{ check: 'votes', ok: false, text: 'The votes are damaged: they cannot be counted' }]
  }
}

/** Recomputes an outcome from the votes, the rule and any tiebreak. */
function recomputed(
  { answers, votes }: MinutesPoll,
  decision: Exclude<MinutesPoll['decision'], undefined>,
  { electors: size, blank, unread = 0, tiebreak, election: elected }: Outcome,
  { tally, secret, rules }: { rules: Rules; tally: Outcome['tally']; secret: readonly (Choice | null)[] },
  ties: Ties,
): Outcome {
  const { election } = decision
  const terms = { ...decision, electors: { size } }
  if (election) {
    const papers = votes?.map(({ answer }) => answer) ?? secret
    const decided = withUnread(
      electionOutcome(terms, election, countMarks(answers.length, papers), ties),
      unread,
    )
    return (elected?.drawn ?? []).reduce(
      (so, name) => (so.election?.runOff.includes(name) ? drawFor(so, election, name) : so),
      shownOutcome(markWithheld(decided, rules)),
    )
  }
  const decided = withUnread(
    outcomeOf(
      terms,
      tally.map((votes) => votes ?? 0),
      blank,
      ties,
    ),
    unread,
  )
  return tiebreak && decided.tied ? breakTie(decided, decision, tiebreak) : decided
}

/** Checks the tally against the votes, and the result against the tally. `secret` holds the ballots' choices. */
function checkVotes(poll: MinutesPoll, secret: readonly (Choice | null)[], rules: Rules): MinutesCheck[] {
  const { question, answers, tally, votes, decision } = poll
  if (!tally) return []
  const check = 'votes'
  const asked = printable(question)
  const isFor = (answer: Choice, n: number): boolean =>
    typeof answer === 'number' ? answer === n : answer[n] === 1
  const counted = votes && answers.map((_, n) => votes.filter(({ answer }) => isFor(answer, n)).length)
  if (counted && canonical(shownOf(counted, decision?.outcome)) !== canonical(tally))
    return [{ check, ok: false, text: `${asked}: the numbers are not those of the votes` }]
  const { outcome } = decision ?? {}
  if (!decision || !outcome) return [{ check, ok: true, text: `${asked}: counted` }]
  const isRightBy = (ties: Ties): boolean =>
    canonical(recomputed(poll, decision, outcome, { tally, secret, rules }, ties)) === canonical(outcome)
  if (!isRightBy('deciding') && !isRightBy('level'))
    return [{ check, ok: false, text: `${asked}: the result is not that of the votes and the rule` }]
  const result = outcome.carried === null ? 'tied' : outcome.carried ? 'carried' : 'not carried'
  return [{ check, ok: true, text: `${asked}: counted, and ${result} by its rule` }]
}

/** Checks the ballots of each secret vote, as "plenum verify" does with their own list. */
async function checkSecret(polls: readonly MinutesPoll[]): Promise<MinutesCheck[]> {
  const check = 'ballots'
  const found: MinutesCheck[] = []
  for (const { id, question, ballots, tally, decision, ending } of polls) {
    if (decision?.mode !== 'secret' || ending === null || ending === 'aborted') continue
    const asked = printable(question)
    const checked = ballots && (await checkBallots(JSON.stringify(ballots)))
    const isThis =
      ballots?.poll === id &&
      canonical(shownOf(ballots.tally, decision.outcome)) === canonical(tally) &&
      ballots.blank === decision.outcome?.blank &&
      (ballots.unread ?? 0) === (decision.outcome.unread ?? 0)
    const wrong = checked?.checks.filter(({ ok }) => ok === false).map((one) => one.text) ?? [
      'there are none',
    ]
    if (isThis && wrong.length === 0) found.push({ check, ok: true, text: `${asked}: each ballot is right` })
    else found.push({ check, ok: false, text: `${asked}: ballots ${['are wrong', ...wrong].join('; ')}` })
  }
  return found
}

/** Finds the seal that matches a digest somebody kept. The digest may be typed as it is read out. */
function findDigest({ facts }: Fields, typed: string): MinutesCheck {
  const check = 'digest'
  const letters = typed.toLowerCase().replace(/[^0-9a-f]/g, '')
  if (letters.length < digestLetters)
    return { check, ok: false, text: `A digest has ${digestLetters} letters and digits at least` }
  const shown = digestText(letters)
  const seal = facts.seals.find(({ hash }) => hash.startsWith(letters))
  if (seal) return { check, ok: true, text: `${shown} is the digest of the record up to line ${seal.line}` }
  if (sha256(canonical(facts)).startsWith(letters))
    return { check, ok: true, text: `${shown} is the digest of these minutes` }
  if (facts.previous?.startsWith(letters))
    return { check, ok: true, text: `${shown} is the digest of the minutes that these replace` }
  return { check, ok: false, text: `These are not the minutes, nor the record, with the digest ${shown}` }
}
