import { nameField } from '../../edge/text/json.ts'
import * as v from 'valibot'
import { printable } from '../../edge/text/printable.ts'
import { hexOf } from '../parts/ballot/check.ts'
import { digestLetters, digestText, shortHash } from '../parts/ballot/texts.ts'
import { type Agreement, compare } from './agreement.ts'
import { addLine, beginChain } from './chain.ts'
import { formats, type MinutesCheck, type MinutesFacts, type MinutesPoll } from './facts.ts'
import { fileFormat } from './format.ts'
import { checkGuestHolders } from './guest-holders.ts'
import { forgedNote } from './notes.ts'
import { checkPapers } from './papers.ts'
import { checkSecret, recount } from './recount.ts'
import { StatementFields, tellStatements } from './restated/findings.ts'
import { wordingsIn } from './restated/wordings.ts'
import { checkSeals } from './seals.ts'
import { faultOfVersions, isWriteUp, newestCode, versionCodes, withReports } from './versions.ts'
import { canonical, hashOfKey, isSignedBy, sha256 } from './hashes.ts'
import type { Happening } from '../incidents/kinds.ts'
import { checkOneOffice } from './one-office.ts'
import { isSeatChange, type SeatChange } from '../voting/seats.ts'

const format = v.picklist(formats)
const text = v.nullable(v.string())
const id = v.pipe(v.number(), v.safeInteger())
const Signature = v.strictObject({ key: v.string(), signature: v.string() })
const noteFields = { name: v.string(), text: v.string(), added: v.string(), key: text, signature: text }

/** The JSON form of minutes (docs/clients/minutes-file.md). The contents of `facts` are validated where they are used. */
const MinutesFields = v.strictObject({
  format,
  facts: v.looseObject({
    // Only a whole file has one of these.
    format: v.pipe(format, v.notValues(['plenum-minutes-7', 'plenum-minutes-8', 'plenum-minutes-9'])),
    meeting: v.looseObject({ id }),
    version: v.pipe(id, v.minValue(1)),
    previous: v.nullable(v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/))),
    key: text,
    polls: v.array(v.looseObject({ id, answers: v.array(v.string()) })),
    long: v.exactOptional(v.looseObject({ incidents: v.array(v.custom<Happening>(Boolean)) })),
    seals: v.array(v.strictObject({ line: id, hash: v.string(), isChanged: v.boolean() })),
  }),
  signature: v.nullable(Signature),
  notes: v.array(
    v.variant('kind', [
      v.strictObject({ ...noteFields, kind: v.literal('approval') }),
      v.strictObject({ ...noteFields, kind: v.literal('correction'), poll: v.exactOptional(id) }),
      v.strictObject({
        ...noteFields,
        kind: v.literal('supplement'),
        incident: v.custom<SeatChange>((one) => Boolean(one) && isSeatChange(one as SeatChange)),
      }),
      v.strictObject({
        ...{ ...noteFields, kind: v.literal('writeup'), replaces: v.string() },
        reports: v.array(v.strictObject({ item: id, text: v.string() })),
        restated: v.exactOptional(v.array(StatementFields)),
      }),
    ]),
  ),
  lines: v.array(v.strictObject({ id, t: id, sender: v.nullable(id), text: v.string() })),
})
type Fields = v.InferOutput<typeof MinutesFields>

/** Whether `input` claims to be minutes of a format that came after those known here. */
export const isNewer = (input: unknown): boolean =>
  v.is(v.object({ format: v.pipe(v.string(), v.regex(/^plenum-minutes-[1-9]\d*$/)) }), input) &&
  !v.is(format, input.format)

/**
 * Verifies minutes offline, optionally against a digest that somebody kept and the hash of the expected key, or its
 * beginning. Returns null if `input` is not minutes.
 */
export async function checkMinutes(
  input: unknown,
  digest: string | null,
  key: string | null = null,
): Promise<MinutesCheck[] | null> {
  if (!v.is(v.object({ format }), input)) return null
  const damaged = (place: string): MinutesCheck => ({
    check: 'form',
    ok: false,
    text: `The minutes are damaged: ${place}`,
  })
  const read = v.safeParse(MinutesFields, input, { abortEarly: true })
  if (!read.success) return [damaged(nameField(read.issues[0].path) ?? 'something is missing')]
  const minutes = read.output
  if (minutes.format !== fileFormat(minutes.facts, minutes.notes)) return [damaged('format')]
  if ((minutes.facts.version === 1) !== (minutes.facts.previous === null)) return [damaged('facts.version')]
  const facts = minutes.facts as unknown as MinutesFacts
  const checks = [
    checkRecord(minutes),
    ...checkSeals(facts.seals, minutes.lines),
    checkSignature(minutes.facts, minutes.signature),
    ...checkKey(minutes.facts, key),
    ...checkNotes(minutes),
  ]
  try {
    const agreement = compare(facts, minutes.lines)
    checks.push(...checkVersions(facts, minutes), ...checkFacts(facts, minutes, agreement))
    const whole = withReports(facts, minutes.notes)
    for (const poll of facts.polls) checks.push(...(await recount(poll, whole)))
    for (const one of whole.long?.incidents ?? [])
      if (
        isSeatChange(one) &&
        !facts.polls.some(({ item, decision }) => item === one.item && decision?.outcome)
      )
        checks.push({ check: 'votes', ok: false, text: 'Somebody is passed over who is in no election' })
    checks.push(...checkOneOffice(whole), ...tellStandings(facts))
    const said = minutes.lines.flatMap(({ sender, text }) => (sender === null ? [text] : []))
    for (const poll of facts.polls) if (poll.ballots) checks.push(await checkSecret(poll, facts, said))
    checks.push(...checkGuestHolders(facts), ...checkPapers(facts))
    if (facts.long?.archive) checks.push(withoutArchive)
    return [...checks, ...findDigest(facts, minutes, agreement, digest)]
  } catch {
    // Most of the facts have not been validated.
    return [...checks, { check: 'votes', ok: false, text: 'The votes are damaged: they cannot be counted' }]
  }
}

const withoutArchive: MinutesCheck = {
  ...{ check: 'archive', ok: null },
  text: 'Not checked: whether the totals are the result of the encrypted ballots (--archive election.bel)',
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
    if (hexOf(hash) !== seal.hash)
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

/** What is signed names its own key. */
type Signed = Readonly<{ key: string | null }>

export function checkSignature(facts: Signed, signature: Fields['signature']): MinutesCheck {
  const check = 'signature'
  if (!signature && facts.key === null) return { check, ok: null, text: 'Not signed' }
  if (!signature) return { check, ok: false, text: 'The signature is missing' }
  const key = shortHash(hashOfKey(signature.key))
  return signature.key === facts.key && isSignedBy(canonical(facts), signature)
    ? { check, ok: true, text: `Signed by key ${key}` }
    : { check, ok: false, text: `Not what key ${key} has signed` }
}

export function checkKey(facts: Signed, expected: string | null): MinutesCheck[] {
  const check = 'key'
  if (expected === null)
    return facts.key === null
      ? []
      : [{ check, ok: null, text: "Not checked: whether that is your association's key (--key)" }]
  const ok = facts.key !== null && hashOfKey(facts.key).startsWith(expected)
  return [{ check, ok, text: `${ok ? 'That is' : 'Not signed by'} the expected key ${shortHash(expected)}` }]
}

function checkNotes({ facts, notes }: Fields): MinutesCheck[] {
  if (notes.length === 0) return []
  const check = 'notes'
  if (facts.key === null) return [{ check, ok: null, text: `${notes.length} notes, not signed` }]
  const forged = forgedNote(facts, sha256(canonical(facts)), notes)
  if (forged !== null)
    return [{ check, ok: false, text: `Note ${forged} is not signed by the key of these minutes` }]
  return [{ check, ok: true, text: `${notes.length} notes, signed` }]
}

function checkVersions(facts: MinutesFacts, { notes }: Fields): MinutesCheck[] {
  if (!notes.some(isWriteUp)) return []
  const hash = sha256(canonical(facts))
  const fault = faultOfVersions(facts, hash, notes)
  if (fault !== null) return [{ check: 'notes', ok: false, text: fault }]
  const [number, code] = [versionCodes(hash, notes).length, digestText(newestCode(hash, notes))]
  return [
    {
      check: 'notes',
      ok: true,
      text: `This is version ${number}, with the code ${code}; each names the one before`,
    },
    {
      check: 'reports',
      ok: null,
      text: 'No digest of the meeting covers the reports that were written up after it',
    },
    ...tellStatements(notes),
  ]
}

/** A right count can still resolve nothing. This repeats what was sealed about that. */
function tellStandings({ polls, standings }: MinutesFacts): MinutesCheck[] {
  const find = (poll: number): MinutesPoll | undefined => polls.find((one) => one.id === poll)
  const named = (poll: number): string =>
    `vote ${find(poll)?.decision?.number}, ${printable(find(poll)?.question ?? '')}`
  return (standings?.votes ?? [])
    .flatMap(({ poll, replacedBy, replacedItems = [], whole }) => {
      if (replacedBy !== undefined) return `As sealed, ${named(poll)}, gives way to ${named(replacedBy)}`
      if (whole && whole !== 'included' && find(poll)?.decision?.outcome?.carried)
        return `As sealed, ${named(poll)}, resolves nothing: it is a clause of a motion that was not ${whole === 'failed' ? 'carried' : 'decided'}`
      return replacedItems.map(({ by }) => `As sealed, ${named(poll)}, gives way in part to ${named(by)}`)
    })
    .map((text) => ({ check: 'standing', ok: true, text }))
}

const questionsOf = (polls: readonly MinutesPoll[]): string =>
  polls.map(({ question }) => printable(question)).join(', ')

/** Reports how the facts agree with the record, and which of them the record does not vouch for. */
function checkFacts(
  facts: MinutesFacts,
  { lines }: Fields,
  { wrong, polls, closing }: Agreement,
): MinutesCheck[] {
  const found = (ok: boolean | null, text: string): MinutesCheck => ({ check: 'facts', ok, text })
  if (wrong.length > 0) return wrong.map((text) => found(false, text))
  const end = Math.floor((lines.at(-1)?.t ?? 0) / 1e6) * 1000
  if (closing !== null && Date.parse(facts.finished ?? '') !== end)
    return [found(false, 'The meeting was not finished when the record says')]
  const agrees = found(true, 'The facts agree with the record')
  if (facts.format === 'plenum-minutes-1')
    return [
      agrees,
      found(
        null,
        'Not proven by plenum-minutes-1: terms, roll, proxies, single votes, agenda and attendance. A digest covers only the lines of its record',
      ),
    ]
  const bare = facts.polls.filter((poll) => poll.ending !== null && !polls.has(poll))
  return [
    agrees,
    ...(bare.length > 0
      ? [
          found(
            null,
            `Not proven, as the record has no fingerprint: terms, roll, proxies and single votes of ${questionsOf(bare)}`,
          ),
        ]
      : []),
    ...(closing === null
      ? [
          found(
            null,
            'Not proven, as the chair has not finished this record: agenda, attendance, offices and times',
          ),
        ]
      : []),
  ]
}

/** Finds what a digest that somebody kept covers. It may be typed as it is read out. */
function findDigest(
  facts: MinutesFacts,
  { lines, notes }: Fields,
  agreement: Agreement,
  typed: string | null,
): MinutesCheck[] {
  const found = (ok: boolean | null, text: string): MinutesCheck => ({ check: 'digest', ok, text })
  if (typed === null)
    return [found(null, 'Not checked: whether this is the record that members saw (--digest)')]
  const letters = typed.toLowerCase().replace(/[^0-9a-f]/g, '')
  if (letters.length < digestLetters)
    return [found(false, `A digest has ${digestLetters} letters and digits at least`)]
  const shown = digestText(letters)
  const codes = versionCodes(sha256(canonical(facts)), notes)
  const version = codes.findIndex((code) => code.startsWith(letters)) + 1
  if (version === codes.length) return [found(true, `${shown} is the digest of these minutes`)]
  if (version > 0)
    return [
      found(true, `${shown} is the digest of version ${version} of these minutes`),
      {
        check: 'version',
        ok: null,
        text:
          wordingsIn(notes.filter(isWriteUp).slice(version - 1)).length > 0
            ? 'That version has the same counts, but the words of a decision were restated since'
            : 'That version has the same decisions, but its reports were changed since',
      },
    ]
  const seal = facts.seals.find(({ hash }) => hash.startsWith(letters))
  if (!seal && facts.previous?.startsWith(letters))
    return [
      found(false, `${shown} is not the digest of these minutes, only of those that they claim to replace`),
    ]
  if (!seal) return [found(false, `These are not the minutes, nor the record, with the digest ${shown}`)]
  const index = lines.findIndex(({ id }) => id === seal.line)
  const isCovered = (position: number | null | undefined): boolean => (position ?? Infinity) <= index
  const later = facts.polls.filter((poll) => !isCovered(agreement.polls.get(poll)))
  const left = [
    ...(later.length > 0 ? [questionsOf(later)] : []),
    ...(isCovered(agreement.opening) ? [] : ['rules and roll']),
    ...(facts.polls.some(({ annulled }) => annulled) ? ['annulments'] : []),
    ...(facts.polls.some(({ decision }) => decision?.outcome?.declared) ? ['demands for a count'] : []),
    'agenda, attendance, offices and times',
  ]
  return [
    found(true, `${shown} is the digest of the record up to line ${seal.line}`),
    ...(isCovered(agreement.closing)
      ? []
      : [found(null, `That digest does not cover the facts of: ${left.join('; ')}`)]),
  ]
}
