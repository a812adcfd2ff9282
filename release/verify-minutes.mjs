#!/usr/bin/env node
// Checks the minutes of an assembly, as docs/clients/minutes-file.md describes them:
//   node verify-minutes.mjs FILE [DIGEST] [--key KEY] [--code CODE]
// It is written from that description, and shares no code with Plenum. Sceptics can read it, or write their own.
// It exits with 0 if everything is right, 1 if something is not, 2 if the file has no minutes.
// It reads no archive, so 0 says nothing about the count of a secret vote without a meeting.
import { createHash, createPublicKey, verify } from 'node:crypto'
import { realpathSync } from 'node:fs'
import process from 'node:process'
import { pathToFileURL } from 'node:url'
import {
  checkList,
  countRanks,
  findBallot,
  isChoice,
  isKey,
  isRanked,
  rootOf,
  run,
} from './verify-ballots.mjs'

const uncheckedCount =
  "THE SECRET COUNT WAS NOT CHECKED: the totals and weights behind the results above are only the server's word. " +
  'To check them, give the minutes, election.bel and election.proofs.json to check.html or "plenum verify"'

/** Returns the report on minutes and the exit status. `digest` is a digest that somebody has kept, `key`
 * the expected key, and `code` that of a ballot to look for. */
export function checkMinutes(text, digest, { key, code } = {}) {
  let minutes
  try {
    minutes = JSON.parse(text)
  } catch {
    minutes = null
  }
  if (minutes?.format === 'plenum-extract-1') return checkExtract(minutes, digest, { key, code })
  const format = isText(minutes?.format) && /^plenum-minutes-([1-9]\d*)$/.exec(minutes.format)?.[1]
  if (!format) return { status: 2, lines: ['there are no minutes in it'] }
  if (Number(format) > 10)
    return {
      status: 2,
      lines: ['its minutes are of a newer format: check it with a newer release of this script'],
    }
  try {
    const { facts, lines } = minutes
    checkForm(minutes)
    const supplements = minutes.notes.flatMap(({ incident }) => incident ?? [])
    const formatOfNote = ({ incident }) =>
      incident ? ((incident.unavailable ?? incident.byRunOff) ? 5 : 4) : 1
    const passings = [...(facts.long?.incidents ?? []), ...supplements].filter(isSeatChange)
    const has = (field) => passings.some((one) => one[field] !== undefined)
    const isSixth = has('hadNoSeat') || (has('runOff') && has('heldIn'))
    const least = Math.max(
      postalCountOf(facts.long)?.isEncrypted ? 9 : 1,
      minutes.notes.some(hasWording) ? 8 : 1,
      minutes.notes.some((note) => 'restated' in note || 'poll' in note) ? 7 : 1,
      isSixth ? 6 : 1,
      minutes.notes.some(isWriteUp) ? 3 : 1,
      ...minutes.notes.map(formatOfNote),
    )
    const due = `plenum-minutes-${Math.max(least, Number(String(facts.format).split('-').at(-1)))}`
    need(
      due === minutes.format && /^plenum-minutes-([1-6]|10)$/.test(facts.format),
      'the facts are of another format',
    )
    checkRecord(minutes)
    const changes = checkSeals(minutes)
    const signed = checkSignatures(minutes, key)
    const versions = checkVersions(minutes)
    checkJointVotes(facts)
    const covered = checkFingerprints(minutes)
    const counted = facts.polls.map((poll) => checkPoll(poll, facts))
    checkWords(minutes, covered)
    checkRoots(minutes)
    checkAnnulments(minutes)
    checkDemands(minutes)
    const lists = counted.filter(({ list }) => list)
    return {
      status: 0,
      lines: [
        `${lines.length} lines are what was sealed`,
        ...changes,
        signed,
        ...tellVersions(versions),
        ...minutes.notes.flatMap(tellStatements),
        ...counted.map(
          ({ verdict }, n) => `${quoted(facts.polls[n].question)}: ${withEffects(facts.polls[n], verdict)}`,
        ),
        ...(facts.standings?.votes ?? []).flatMap((vote) => tellStanding(vote, facts)),
        ...checkSeats(facts, counted, [...(facts.long?.incidents ?? []), ...supplements]),
        ...checkOneOffice(facts, [...(facts.long?.incidents ?? []), ...supplements]),
        ...(facts.guestHolders ?? []).map((holder) => checkGuestHolder(holder, facts)),
        ...checkPapers(facts),
        ...limitsOf(facts, covered),
        ...findDigest(minutes, covered, digest, versions),
        ...(code === undefined ? [] : [findBallot(lists, code)]),
        ...(facts.long?.archive ? [uncheckedCount] : []),
      ],
    }
  } catch (error) {
    return { status: 1, lines: [`WRONG: ${error.message}`] }
  }
}

/** An extract has the printed text of some items, and its signature. */
function checkExtract(file, digest, { key, code }) {
  const isFormat = (format) => format === 'plenum-extract-1'
  const isHash = (hash) => isText(hash) && /^[0-9a-f]{64}$/.test(hash)
  const fields = {
    ...{
      format: isFormat,
      minutes: isHash,
      digest: isHash,
      language: isText,
      text: isText,
      key: isTextOrNull,
    },
    meeting: (one) => hasFields(one, { id: Number.isSafeInteger, name: isText }),
  }
  try {
    const isSignature = (one) => one === null || hasFields(one, { key: isText, signature: isText })
    const form = { format: isFormat, extract: (one) => hasFields(one, fields), signature: isSignature }
    need(hasFields(file, form), 'the extract is damaged')
    const { extract, signature } = file
    need(code === undefined, `there is no ballot ${code}`)
    need(key === undefined || (extract.key && isKey(extract.key, key)), `it is not signed by the key ${key}`)
    const isUnsigned = extract.key === null && signature === null
    need(
      isUnsigned || (signature?.key === extract.key && isSigned(canonical(extract), signature)),
      'this extract was not signed',
    )
    const letters = digest?.toLowerCase().replace(/[^0-9a-f]/g, '') ?? ''
    const isIt = (hash) => letters.length >= 32 && hash.startsWith(letters)
    const isOwn = isIt(sha256(canonical(extract)).toString('hex'))
    const isSource = isIt(extract.minutes) || isIt(extract.digest)
    const isOther = digest !== undefined && !isOwn && !isSource
    const lack = `neither this extract nor its source has the code ${digest}`
    need(!isOther || (!isUnsigned && letters.length >= 32), lack)
    need(!isUnsigned || isOwn, 'this extract is not signed, so it proves nothing without its own code')
    const whose = key ? ', as expected' : ': is it that of your association?'
    const lines = [
      isUnsigned
        ? 'It is not signed'
        : `It is signed by key ${short(sha256(Buffer.from(extract.key, 'base64url'))).slice(0, 19)}${whose}`,
      `An extract of ${quoted(extract.meeting.name)} has no votes to count again. For that, check the minutes with the check code ${short(extract.digest)}, in the version with the code ${short(extract.minutes)}`,
      ...(isOwn ? [`${digest} is the code of this extract`] : []),
      ...(isSource ? [`The extract names ${digest} as its source; only its signature vouches for that`] : []),
    ]
    if (!isOther) return { status: 0, lines }
    const advice =
      "So it is not the file of that paper: it is another print, or the paper was altered. Compare the paper's words with its text"
    return { status: 1, lines: [...lines, `OTHER: ${lack}. ${advice}`] }
  } catch (error) {
    return { status: 1, lines: [`WRONG: ${error.message}`] }
  }
}

function need(isSo, what) {
  if (!isSo) throw new Error(what)
}

const sha256 = (...parts) => parts.reduce((hash, part) => hash.update(part), createHash('sha256')).digest()
const same = (one, other) => canonical(one) === canonical(other)

/** RFC 8785, for the types that occur in minutes: strings, integers, arrays and objects. */
function canonical(value) {
  if (Array.isArray(value)) return `[${value.map(canonical).join(',')}]`
  if (value === null || typeof value !== 'object') return JSON.stringify(value)
  const names = Object.keys(value).sort()
  return `{${names.map((name) => `${JSON.stringify(name)}:${canonical(value[name])}`).join(',')}}`
}

const hasFields = (object, fields) =>
  same(Object.keys(object ?? {}).sort(), Object.keys(fields).sort()) &&
  Object.entries(fields).every(([name, isRight]) => isRight(object[name]))
const isText = (value) => typeof value === 'string'
const isTextOrNull = (value) => value === null || isText(value)

const restatable = [
  ...['day', 'start', 'end', 'place', 'chair', 'secretary', 'about', 'guests', 'presence', 'name'],
  ...['title', 'mover', 'seconder', 'task', 'owner', 'due', 'nominee', 'note', 'correction', 'wording'],
]

const hasWording = ({ restated }) =>
  Array.isArray(restated) && restated.some((one) => one?.field === 'wording')

const isStatement = ({
  field,
  value,
  id = 0,
  under = 0,
  user = 0,
  name = '',
  weight = '',
  was = '',
  isVoteless = true,
  isAfterSending = true,
  ...others
}) =>
  restatable.includes(field) &&
  [value, name, weight, was].every(isText) &&
  [id, under, user].every(Number.isSafeInteger) &&
  same(isVoteless, true) &&
  same(isAfterSending, true) &&
  same(others, {})

/** Checks what no fingerprint covers, and so nothing at all if the minutes are not signed. */
function checkForm({ facts: { version, previous, seals }, signature, notes }) {
  const isLater = Number.isSafeInteger(version) && version > 1
  need(
    isLater ? isText(previous) && /^[0-9a-f]{64}$/.test(previous) : version === 1 && previous === null,
    'the version is damaged, or the hash of the one before it',
  )
  const seal = { line: Number.isSafeInteger, hash: isText, isChanged: (is) => typeof is === 'boolean' }
  need(Array.isArray(seals) && seals.every((one) => hasFields(one, seal)), 'a seal is damaged')
  need(
    signature === null || hasFields(signature, { key: isText, signature: isText }),
    'the signature is damaged',
  )
  const note = {
    ...{ kind: (kind) => ['correction', 'approval'].includes(kind), name: isText, text: isText },
    ...{ added: isText, key: isTextOrNull, signature: isTextOrNull },
  }
  const isReport = (one) => hasFields(one, { item: Number.isSafeInteger, text: isText })
  const writeUp = {
    ...{ ...note, kind: (kind) => kind === 'writeup', replaces: isText },
    reports: (all) => Array.isArray(all) && all.every(isReport),
  }
  const supplement = { ...note, kind: (kind) => kind === 'supplement', incident: isSeatChange }
  const restating = { ...writeUp, restated: (all) => Array.isArray(all) && all.every(isStatement) }
  const atDecision = { ...note, kind: (kind) => kind === 'correction', poll: Number.isSafeInteger }
  const isNote = (one) =>
    [note, writeUp, restating, atDecision, supplement].some((fields) => hasFields(one, fields))
  need(Array.isArray(notes) && notes.every(isNote), 'a note is damaged')
}

/** Checks the seals against what the record says of them, and reports those that were found changed. */
function checkSeals({ facts: { seals }, lines }) {
  const changed = seals.filter(({ isChanged }) => isChanged).map(({ line }) => line)
  for (const { text } of lines.filter(({ sender }) => sender === null)) {
    const digest = /^Digest up to here: ([0-9a-f-]+)$/.exec(text)?.[1]
    const isKept = ({ hash }) => hash.startsWith(digest.replaceAll('-', ''))
    need(!digest || seals.some(isKept), `the seal with the digest ${digest} is missing`)
    const line = /^The record does not match its digest of line (\d+)$/.exec(text)?.[1]
    need(
      !line || changed.includes(Number(line)),
      `the seal of line ${line} does not say that the record was changed`,
    )
  }
  return changed.map((line) => `The server found the record changed before line ${line}`)
}

function checkRecord({ facts, lines }) {
  const seals = facts.seals.map(({ line, hash }) => [line, hash])
  need(seals.length > 0 && seals[0][0] === lines[0]?.id, 'the record does not begin where it was sealed')
  let hash = sha256(`plenum-record-1\n${facts.meeting.id}\n${lines[0].id}`)
  for (const { id, t, sender, text, ...others } of lines) {
    need(Object.keys(others).length === 0 && sender !== undefined, `line ${id} is damaged`)
    need(seals.length > 0, `line ${id} is behind the end`)
    const fields = [id, t, sender === null ? -1 : sender, text].map((value) => {
      need(typeof value === 'string' || Number.isSafeInteger(value), `line ${id} is damaged`)
      return `${Buffer.byteLength(String(value))}:${value}`
    })
    hash = sha256(hash, sha256(fields.join('')))
    if (id !== seals[0][0]) continue
    need(hash.toString('hex') === seals.shift()[1], `the record is not what was sealed at line ${id}`)
  }
  need(seals.length === 0, 'the end of the record is missing')
}

function isSigned(text, { key, signature }) {
  const spki = createPublicKey({ key: Buffer.from(key, 'base64url'), format: 'der', type: 'spki' })
  const isWhole = [key, signature].every((one) => Buffer.from(one, 'base64url').toString('base64url') === one)
  return isWhole && verify(null, Buffer.from(text), spki, Buffer.from(signature, 'base64url'))
}

function checkSignatures({ facts, signature, notes, ...others }, expected) {
  need(
    same(Object.keys(others).sort(), ['format', 'lines']),
    'something is there that does not belong to minutes',
  )
  need(
    expected === undefined || (facts.key && isKey(facts.key, expected)),
    `they are not signed by the key ${expected}`,
  )
  if (facts.key === null && signature === null) return 'They are not signed, nor are their notes'
  need(signature?.key === facts.key && isSigned(canonical(facts), signature), 'these minutes were not signed')
  let previous = null
  for (const { key, signature: own, ...note } of notes) {
    const minutes = sha256(canonical(facts)).toString('hex')
    const text = canonical({ format: 'plenum-note-1', minutes, previous, ...note })
    need(
      key === facts.key && own && isSigned(text, { key, signature: own }),
      'a note was not signed by their key',
    )
    previous = sha256(text).toString('hex')
  }
  const hash = sha256(Buffer.from(facts.key, 'base64url')).toString('hex').slice(0, 16)
  const whose = expected ? ', as expected' : ': is it that of your association?'
  return `They and ${notes.length} notes are signed by key ${hash.match(/.{4}/g).join('-')}${whose}`
}

const isWriteUp = ({ kind }) => kind === 'writeup'

/** Checks that each write-up names the version before it. Returns the codes of all versions, oldest first. */
function checkVersions({ facts, notes }) {
  const codes = [sha256(canonical(facts)).toString('hex')]
  let [previous, isApproved] = [null, false]
  for (const note of notes) {
    const signed = {
      format: 'plenum-note-1',
      minutes: codes[0],
      previous,
      ...without(note, 'key', 'signature'),
    }
    previous = sha256(canonical(signed)).toString('hex')
    isApproved ||= note.kind === 'approval'
    if (!isWriteUp(note)) continue
    const version = `version ${codes.length + 1}`
    need(note.replaces === codes.at(-1), `${version} does not name the one before it`)
    need(!isApproved, `${version} was written after an approval`)
    const isOfItem = ({ item }) => facts.items.some(({ id }) => id === item)
    need(note.reports.every(isOfItem), `${version} has a report on an item that the meeting did not have`)
    codes.push(previous)
  }
  return codes
}

const tellVersions = (codes) =>
  codes.length === 1
    ? []
    : [
        `This is version ${codes.length}, with the code ${short(codes.at(-1))}; each names the one before`,
        'No digest of the meeting covers the reports that were written up after it',
      ]

const tellStatements = ({ name: by, restated = [] }) =>
  restated.map(({ field, id, name, was, value }) => {
    const subject = [field, id, name && quoted(name), was && quoted(was)].filter(Boolean).join(' ')
    return `Restated by ${quoted(by)}, and not proven: ${subject} is ${quoted(value)}`
  })

/** A right count can still resolve nothing. This repeats what was sealed about that. */
function tellStanding({ poll, replacedBy, replacedItems = [], whole }, { polls }) {
  const find = (id) => polls.find((one) => one.id === id)
  const named = (id) => `vote ${find(id)?.decision?.number}, ${quoted(find(id)?.question ?? '')}`
  if (replacedBy !== undefined) return `As sealed, ${named(poll)}, gives way to ${named(replacedBy)}`
  if (whole && whole !== 'included' && find(poll)?.decision?.outcome?.carried)
    return `As sealed, ${named(poll)}, resolves nothing: it is a clause of a motion that was not ${whole === 'failed' ? 'carried' : 'decided'}`
  return replacedItems.map(({ by }) => `As sealed, ${named(poll)}, gives way in part to ${named(by)}`)
}

const quoted = (text) =>
  JSON.stringify(text).replace(/[\p{Cc}\p{Cf}]/gu, (one) => `\\u{${one.codePointAt(0).toString(16)}}`)
const short = (hash) => hash.toString('hex').slice(0, 32).match(/.{4}/g).join('-')
const fingerprint = (what, facts) => `Fingerprint of ${what}: ${short(sha256(canonical(facts)))}`
const isFingerprint = ({ sender, text }) =>
  sender === null &&
  /^Fingerprint of (the rules and the roll|this vote|the minutes): [0-9a-f-]{39}$/.test(text)
const without = (object, ...names) =>
  Object.fromEntries(Object.entries(object).filter(([name]) => !names.includes(name)))
const plain = (text) => text.replace(/\p{Bidi_Control}/gu, '')

/** Returns the index of the line that vouches for each poll, for the 'opening', and for 'all' the facts. */
function checkFingerprints({ facts, lines }) {
  const { meeting, rules, opening, roll, polls } = facts
  const covered = new Map()
  if (facts.format === 'plenum-minutes-1') {
    need(!lines.some(isFingerprint), 'the record has fingerprints, so its minutes are not of this format')
    return covered
  }
  const isClosing = (line) => isFingerprint(line) && line.text.startsWith('Fingerprint of the minutes')
  const open = new Map(
    lines.flatMap((line, n) => (isFingerprint(line) && !isClosing(line) ? [[line.text, n]] : [])),
  )
  const claim = (what, texts) => {
    const found = texts.map((text) => open.get(text))
    for (const text of texts) open.delete(text)
    if (!found.includes(undefined)) covered.set(what, found.at(-1))
  }
  claim('opening', [fingerprint('the rules and the roll', { meeting: meeting.id, rules, opening, roll })])
  const isClosed =
    lines.length > 1 && lines.at(-1).text === 'This meeting is now finished' && isClosing(lines.at(-2))
  for (const poll of polls.filter(({ standing }) => standing)) {
    const { decision, superseded } = poll
    const fixed = without(poll, 'opened', 'closes', 'ended', 'annulled', 'demands', 'superseded')
    const stages = decision
      ? [...superseded, decision.outcome].map((outcome) => ({ ...fixed, decision: { ...decision, outcome } }))
      : [fixed]
    claim(
      poll,
      stages.map((stage) => fingerprint('this vote', { meeting: meeting.id, rules, poll: stage })),
    )
    need(covered.has(poll) || !isClosed, `${quoted(poll.question)} is not what the record has sealed`)
  }
  need(open.size === 0, `nothing in these minutes has the record's "${[...open.keys()][0]}"`)
  if (!isClosed) return covered
  const known = without(facts, 'version', 'previous', 'key', 'seals', 'finished')
  need(
    lines.at(-2).text === fingerprint('the minutes', known),
    'these are not the facts that the record has sealed',
  )
  need(
    Date.parse(facts.finished) === Math.floor(lines.at(-1).t / 1e6) * 1000,
    'the meeting was finished at another time',
  )
  return covered.set('all', lines.length - 2)
}

/** Checks that the record tells each poll in words, in order, and no question that the minutes lack. */
function checkWords({ facts, lines }, covered) {
  const system = lines.filter(({ sender }) => sender === null)
  const said = system.map(({ text }) => plain(text))
  const firstFingerprint = system.findIndex(isFingerprint)
  need(
    !facts.opening ||
      (facts.long
        ? facts.opening.entitled === facts.roll.size &&
          facts.opening.present + facts.opening.represented === 0
        : followsRules(facts.rules, facts.opening, null, false) &&
          [undefined, facts.opening.entitled + (facts.voteless ?? 0)].includes(facts.opening.members)),
    'the quorum at the opening is not that of the rules',
  )
  let next = 0
  for (const poll of facts.polls) {
    const { question, decision, standing, ballots } = poll
    const isEarly = !decision && Date.parse(poll.opened) < Date.parse(facts.opened)
    const isTold = standing ? covered.has(poll) : facts.finished !== null
    if (poll.ending === null || isEarly || !isTold) continue
    const other = `${quoted(question)} is not what the record says in words`
    const posted = `A new poll has been posted for ${question}`
    for (const expected of [posted, ...wordsOf(poll)]) {
      const isIt = typeof expected === 'string' ? (line) => line === expected : expected
      while (next < said.length && !isIt(said[next])) next++
      need(next++ < said.length, other)
    }
    const isOlder = firstFingerprint < 0 || said.lastIndexOf(posted, next - 1) < firstFingerprint
    need(standing || isOlder, `${quoted(question)} has no fingerprint`)
    need(!ballots || hasKeys(ballots, Number(decision.number), said), other)
    need(!decision?.bloc || blocWords(decision).every((line) => said.includes(line)), other)
    if (facts.long) checkWritten(facts, poll, said)
    else if (decision) checkQuestion(facts, poll, said, next)
  }
  for (const line of said) {
    const number = Number(/^Question (\d+): \d+ of \d+ did not vote$/.exec(line)?.[1])
    const found = () => facts.polls.filter(({ decision }) => decision?.outcome && decision.number === number)
    need(!number || found().length === 1, `question ${number} is missing, or there twice`)
  }
}

/** Reads a line on the attendance; undefined for any other line. Shares are as they are written. */
function censusIn(line = '') {
  const verdict =
    '(?:(?:second call: )?no quorum is needed|the quorum of the opening holds|there is (?:a|no) quorum)'
  const heads = `(?:at least (?<needed>\\d+) are needed: )?${verdict}`
  const count = '(?<here>\\d+) of (?<entitled>\\d+)'
  const forms = [
    `Present or represented: ${count} \\([\\d.]+ %\\), (?<represented>\\d+) of them represented; ${heads}`,
    `Present: ${count} \\([\\d.]+ %\\); represented, and not counted: (?<represented>\\d+); ${heads}`,
    `For the quorum: ${count} \\([\\d.]+ %\\); present: (?<present>\\d+), represented: (?<represented>\\d+), by votes in advance: (?<advance>\\d+); ${heads}`,
    `For the quorum count ${count} members, with (?<shares>[\\d.]+) of (?<all>[\\d.]+) shares; shares needed: (?:more than|at least) [\\d.]+, members needed: (?<needed>\\d+); ${verdict}`,
  ]
  if (!/^(Present|For the quorum)/.test(line)) return undefined
  const found = forms.map((form) => new RegExp(`^${form}$`).exec(line)).find(Boolean)
  return found && { ...found.groups, quorate: String(!line.endsWith('there is no quorum')) }
}

const headsIn = ({ present, represented, presentAlone, advance = 0 }) =>
  present + (presentAlone ? 0 : represented) + advance
const sharesIn = ({ shares, presentAlone }) =>
  amountOf(shares.present) +
  (presentAlone ? 0n : amountOf(shares.represented)) +
  amountOf(shares.advance ?? '0')

/** The number of members that the meeting's quorum asks for. */
function headsNeeded({ quorum, call }, entitled) {
  if (!quorum || call === 2) return 0
  const byShare = quorum.need && quorum.by !== 'shares' ? neededOf(entitled, { atLeast: true, ...quorum }) : 0
  return Math.max(quorum.persons ?? 0, byShare)
}

/** A number of members, which is given as such or as a part of those who are entitled. */
const membersIn = (amount, entitled) =>
  Array.isArray(amount) ? neededOf(entitled, { need: amount, atLeast: true }) : (amount?.persons ?? 0)

/** How many votes must be cast on a question; 0 if any number will do. */
const leastCastOf = (decision) =>
  Math.max(
    membersIn(decision.election?.leastCast ?? decision.majority?.leastCast, entitledOf(decision)),
    decision.census.turnout?.members ?? 0,
  )

const asksForVotes = ({ election, majority, census }) =>
  election?.leastCast ?? majority?.leastCast ?? census.turnout?.members

/** The shares of all who may vote on a question. */
const sharesEntitled = ({ shares }) => amountOf(shares?.entitled) - amountOf(shares.barred ?? '0')

/** How many members may vote on a question, present or not. */
const entitledOf = ({ census, barred }) =>
  census.entitled - barred.length + (census.barredGuests ?? 0) - (census.presiding ? 1 : 0)

/** Whether `here` of `all` shares are this part of them. */
function reaches(here, all, { need: fraction, atLeast = true }) {
  const [part, whole] = fraction.map(BigInt)
  return atLeast ? here * whole >= amountOf(all) * part : here * whole > amountOf(all) * part
}

const countsShares = ({ quorum, call }) => quorum?.by === 'shares' && quorum.need && call === 1

/** Whether a census says what the rules, and a question's majority, make of its numbers. `holds`: an earlier quorum counts. */
function followsRules(rules, census, majority, holds) {
  const { quorum, call } = rules
  const [here, usual] = [headsIn(census), headsNeeded(rules, census.members ?? census.entitled)]
  const hasShares = !countsShares(rules) || reaches(sharesIn(census), census.shares.entitled, quorum)
  const stricter = membersIn(
    call === 2 ? majority?.quorumAtSecondCall : majority?.quorum,
    census.members ?? census.entitled,
  )
  const part = call === 2 ? majority?.sharesQuorumAtSecondCall : majority?.sharesQuorum
  const hasOwnShares = !part || reaches(sharesIn(census), census.shares.entitled, { need: part })
  const hasQuorum = holds || (here >= usual && hasShares)
  return (
    census.call === call &&
    (rules.advance?.quorum === true || (census.advance ?? census.shares?.advance) === undefined) &&
    (rules.quorumBase === 'members' ? census.members >= census.entitled : census.members === undefined) &&
    Boolean(census.presentAlone) === (quorum?.represented === false) &&
    census.quorate === (hasQuorum && here >= stricter && hasOwnShares) &&
    census.needed === (hasQuorum && here < stricter ? stricter : Math.max(stricter, usual))
  )
}

/** Holds a census of a question against the rules, and against the line at `position`. */
function checkCensus(facts, decision, census, said, position, noQuorum) {
  const own = {
    ...census,
    here: headsIn(census),
    all: census.shares?.entitled,
    shares: census.shares && written(sharesIn(census)),
  }
  for (const [name, told] of Object.entries(censusIn(said[position])))
    need(told === undefined || told === String(own[name]), noQuorum)
  const { quorum } = facts.rules
  // The quorum of a class is a part of that class, and no more people than it has.
  const ofClass = decision.census.class && {
    quorumBase: undefined,
    quorum: quorum && { ...quorum, persons: Math.min(quorum.persons ?? 0, census.entitled) },
  }
  // A question that needs more than the meeting says "no quorum" although the meeting has one.
  const hadQuorum = (told) => {
    const usual = told && headsNeeded(facts.rules, facts.opening?.members ?? Number(told.entitled))
    const hasShares =
      told?.shares && (!countsShares(facts.rules) || reaches(amountOf(told.shares), told.all, quorum))
    return (
      told &&
      (told.quorate === 'true' || (Number(told.here) >= usual && (Number(told.needed) > usual || hasShares)))
    )
  }
  const lapse = said.lastIndexOf(
    'After a break of six hours or more, the quorum has to be reached anew',
    position,
  )
  const mayHold =
    !decision.census.class &&
    quorum?.at === 'opening' &&
    said
      .slice(lapse + 1, position)
      .map(censusIn)
      .some(hadQuorum)
  need(
    [false, mayHold].some((holds) =>
      followsRules({ ...facts.rules, ...ofClass }, census, decision.majority, holds),
    ),
    noQuorum,
  )
}

/** A final attendance has everybody who could vote in the meeting, and those who had gone cast no vote there. */
function checkGone({ attendance }, { decision, electors, advance, votes }, wrong) {
  const { census, gone } = decision.outcome.attendance
  const inAdvance = new Set(advance?.voters)
  const attended = new Set(attendance.map(({ id }) => id))
  const voters = new Set(votes?.filter(({ id, by }) => by === null && !inAdvance.has(id)).map(({ id }) => id))
  need(census.present + census.represented + (census.advance ?? 0) >= electors.length - inAdvance.size, wrong)
  need(
    gone.every((id) => attended.has(id) && !voters.has(id)),
    wrong,
  )
}

/** Holds a question's quorum and voters against the rules and the record. `end` is the index after its result. */
function checkQuestion(facts, poll, said, end) {
  const { question, decision, electors, standing } = poll
  const { number, census, barred } = decision
  const of = `in ${quoted(question)} `
  need(!poll.totals && !census.turnout, `${of}there is what only a long vote can have`)
  const termsAfter = (n) => n + (said[n + 2]?.endsWith(' put this question without a quorum') ? 3 : 2)
  const start = said.findIndex(
    (line, n) =>
      line === `A new poll has been posted for ${question}` &&
      censusIn(said[n + 1]) &&
      said[termsAfter(n)]?.startsWith(`Question ${number} `),
  )
  const noQuorum = `${of}the quorum is not that of the rules and the record`
  need(start >= 0, noQuorum)
  checkCensus(facts, decision, census, said, start + 1, noQuorum)
  const { census: final = census } = decision.outcome?.attendance ?? {}
  const namesGone = (line) => line.startsWith(`Question ${number}: had gone before it, and take no part: `)
  const stated = said.findIndex((line, n) => n > start && n < end && namesGone(said[n - 1]) && censusIn(line))
  need(stated >= 0 === (final !== census), noQuorum)
  if (stated >= 0) {
    checkCensus(facts, decision, final, said, stated, noQuorum)
    need(final.entitled === census.entitled && final.members === census.members, noQuorum)
    checkGone(facts, poll, noQuorum)
  }
  if (census.members !== undefined) {
    const added = census.members - facts.opening?.members
    need(added >= 0 && added <= facts.rollChanges.filter(({ isEntitled }) => isEntitled).length, noQuorum)
  }
  if (electors && standing) {
    const unheld = facts.mandates.filter(({ holder }) => barred.includes(holder))
    const { presiding } = census
    const kept = facts.rules.advance?.byHolder === false ? (census.advanceVotes?.held ?? 0) : 0
    need((final.advance ?? 0) <= (facts.advanceVoters?.length ?? 0), noQuorum)
    const most = electors.length + barred.length + unheld.length + kept + (presiding ? 1 : 0)
    const inClass = census.class && new Set(census.class.members)
    const size = Math.min(inClass?.size ?? Infinity, standing.roll.size)
    need(census.entitled === size && final.present + final.represented <= most, noQuorum)
    need(
      !inClass || (inClass.size === size && electors.every(({ id }) => inClass.has(id))),
      `${of}somebody of another class had a vote`,
    )
    need(
      !presiding || (facts.rules.castingVoteOnly && electors.every(({ id }) => id !== presiding.member)),
      `${of}the chair's vote is not as the rules have it`,
    )
  }
  checkRules(decision, said, of)
  checkBarred(decision, said.slice(termsAfter(start)), of)
  if (poll.votes) checkCasters(facts, poll, said.slice(start, end), of)
  if (poll.hall) checkOnPaper(facts, poll, said.slice(start, end), of)
  if (decision.outcome) checkAdvance(facts, poll, said.slice(start, end), of)
}

const postalCountOf = (long) => long?.incidents.find(({ type }) => type === 'postCounted')

/** Holds a question's postal ballots against the envelopes and the totals, and returns how many were valid. */
function checkPost(long, poll, of) {
  const { answers, decision } = poll
  const { post, heads, rankings: piles, voted } = poll.totals
  need(!post === !long.terms.byPost, `${of}the postal ballots are missing, or the terms allow none`)
  if (!post) return 0
  const wrong = `${of}the postal ballots do not fit the envelopes and the totals`
  const { totals, rankings, encrypted, invalid = 0 } = post
  const { envelopes, isEncrypted } = postalCountOf(long) ?? {}
  const hasMarks = isRanked(decision.election) ? rankings && !totals : totals && !rankings
  const hasOnlyNumber = Number.isSafeInteger(encrypted) && encrypted >= 0 && !totals && !rankings
  need(isEncrypted ? hasOnlyNumber : hasMarks && encrypted === undefined, wrong)
  const papers = encrypted ?? totals?.papers ?? rankings.length
  need(envelopes === long.voted.onPaper && invalid >= 0 && papers + invalid <= envelopes, wrong)
  need(voted.members - papers === long.voted.members - envelopes, wrong)
  if (totals) {
    dealOut(poll, totals, BigInt)
    const isAmong = (field) =>
      answers.every((_, n) => (totals[field]?.[n] ?? 0) <= (heads?.[field]?.[n] ?? 0))
    need(isAmong('tally') && isAmong('against') && totals.blank <= heads?.blank, wrong)
  }
  const left = new Map(piles?.map((pile) => [String(pile.ranks), pile.papers]))
  for (const ranks of (rankings ?? []).map(String)) {
    need(left.get(ranks) > 0, wrong)
    left.set(ranks, left.get(ranks) - 1)
  }
  return papers
}

/** Of rankings it gives the first preferences. */
function postalFigures(answers, { totals, rankings, encrypted }) {
  if (encrypted !== undefined) return `${encrypted} encrypted into the ballot box`
  const tally = totals?.tally ?? sums(answers, rankings, 1)
  const figures = answers.map((answer, n) => {
    const against = totals?.against?.[n]
    return `${quoted(answer)} ${tally[n]}${against ? ` (${against} against)` : ''}`
  })
  return `${figures.join(', ')}, blank ${totals?.blank ?? rankings.filter(isBlank).length}`
}

/** What rests on those who counted the postal ballots. */
function postalLimit({ enteredBy, by, envelopes }, { question, answers, totals: { post } }) {
  return (
    `Not proven, as they rest on those who counted (entered by ${quoted(enteredBy)}, confirmed by ${quoted(by)}): ` +
    `in ${quoted(question)} the postal ballots of ${envelopes} envelopes: ${postalFigures(answers, post)}, invalid ${post.invalid ?? 0}`
  )
}

/** Holds the candidates and voters of a question, counted or not, against the nominations and the incidents. */
function checkCandidatesAndVoters({ terms, incidents, nominations }, poll, of) {
  const { decision, electors } = poll
  const nominated = nominations?.items
    .find(({ item }) => item === poll.item)
    ?.nominees.filter(({ proposer, seconders = [] }) => {
      const backers = new Set([proposer?.member, ...seconders.map(({ member }) => member)])
      return backers.size > (terms.seconders ?? 0) && (proposer || !terms.needsProposer)
    })
  need(
    !nominated ||
      !(terms.seconders || terms.needsProposer) ||
      same(
        nominated.map(({ name }) => name),
        decision.election?.reopen ? poll.answers.slice(0, -1) : poll.answers,
      ),
    `${of}the names on the ballot are not those that were nominated and seconded`,
  )
  const [struck, withdrawn] = [new Set(), new Set()]
  for (const { type, member, item, answer, vote } of incidents) {
    if (type === 'struck' && (vote !== 'stays' || terms.names !== 'secret')) struck.add(member)
    if (type === 'putBack') struck.delete(member)
    if (type === 'withdrew' && item === poll.item) withdrawn.add(answer)
    if (type === 'standsAgain' && item === poll.item) withdrawn.delete(answer)
  }
  need(!electors?.some(({ id }) => struck.has(id)), `${of}somebody who was struck off could vote`)
  need(
    same(
      [...withdrawn].sort((a, b) => a - b),
      decision.election?.withdrawn ?? [],
    ),
    `${of}the names that were passed over are not those that were withdrawn`,
  )
}

/** Holds a question of a long vote against the vote's terms. */
function checkWritten({ long, chairs, rules }, poll, said) {
  const { terms, ending } = long
  const { question, decision, electors, votes, totals, standing, present } = poll
  const { number, census, majority, barred, mode, outcome } = decision
  const of = `in ${quoted(question)} `
  checkRules(decision, said, of)
  if (poll.ending === 'aborted') {
    need(ending === 'calledOff' || terms.names === 'secret', `${of}an open vote was given up`)
    return checkCandidatesAndVoters(long, poll, of)
  }
  need(ending !== 'calledOff', `${of}a vote that was called off is counted`)
  need(
    (terms.names === 'shown' ? electors && !totals : totals && !electors) &&
      (mode === 'secret') === (terms.names === 'secret'),
    `${of}the votes are not shown as the terms of the vote say`,
  )
  const byPost = totals ? checkPost(long, poll, of) : 0
  need(
    !totals || totals.voted.members - byPost >= (terms.leastBallots ?? 0),
    `${of}fewer ballots were counted than the terms demand`,
  )
  const inClass = census.class && new Set(census.class.members)
  need(
    census.entitled === Math.min(inClass?.size ?? Infinity, standing.roll.size) &&
      present === entitledOf(decision) &&
      headsIn(census) === 0 &&
      (!census.presiding || rules.castingVoteOnly) &&
      (electors ?? []).every(({ id }) => id !== census.presiding?.member && (!inClass || inClass.has(id))) &&
      barred.every((name) => said.includes(`${name} may not vote on question ${number}`)),
    `${of}those who could vote are not those of the voting list`,
  )
  checkCandidatesAndVoters(long, poll, of)
  const { persons = 0, need: part, by } = terms.turnout ?? {}
  const most = Math.max(
    inClass ? Math.min(persons, census.entitled) : persons,
    by === 'heads' ? membersIn(part, present) : 0,
    membersIn(majority?.quorum, present),
  )
  const members = census.presiding && most === census.entitled ? most - 1 : most
  const limits = [by === 'shares' && part, majority?.sharesQuorum]
    .filter(Boolean)
    .map(([one, whole]) => (sharesEntitled(census) * BigInt(one) + BigInt(whole) - 1n) / BigInt(whole))
  const shares = limits.length > 0 && written(limits.reduce((one, other) => (one > other ? one : other)))
  need(
    same(census.turnout ?? {}, { ...(members > 0 && { members }), ...(shares && { shares }) }),
    `${of}the least turnout is not that of the terms`,
  )
  const { tiebreak, election } = outcome
  need(
    !decision.election?.openTie || (election.ranked ? lotsOf(election) : election.drawn).length === 0,
    `${of}a lot was drawn, though the terms leave a tie open`,
  )
  const isOwn = ({ name, answer }) => name === tiebreak.name && answer === tiebreak.answer
  need(
    tiebreak?.by !== 'chair' ||
      (census.presiding
        ? terms.names === 'shown' && tiebreak.name === census.presiding.name
        : chairs.includes(tiebreak.name) && votes?.some(isOwn)),
    `${of}the tie is not decided by the chair's own vote`,
  )
}

function checkRules(decision, said, of) {
  const rule = `Question ${decision.number} has a rule: `
  const announced = said.flatMap((line) => (line.startsWith(rule) ? [line.slice(rule.length)] : []))
  need(same(announced, rulesOf(decision)), `${of}the rules are not those that the record has announced`)
}

/** The terms that a question announces with "has a rule", in their order. */
function rulesOf(decision) {
  const { election, census } = decision
  const { held, changed, leftOut } = census.advanceVotes ?? {}
  const { perPaper } = census.shares ?? {}
  return [
    election?.by === 'shares' && 'each vote counts with its shares',
    perPaper && `members get one ballot paper for every ${perPaper} of their shares`,
    election?.reopen && 'the last answer is no person, but re-opens the nominations',
    election?.dropsLast && 'if nobody is elected, the last drops out',
    election?.openTie && 'a tie stays open, and no lot is drawn',
    ...(election?.withdrawn ?? []).map((n) => `the count passes over name ${n + 1} of the ballot`),
    asksForVotes(decision) && `at least ${leastCastOf(decision)} votes must be cast`,
    census.turnout?.shares && `at least ${census.turnout.shares} shares must vote`,
    census.class && `only the class "${census.class.name}" votes; its members: ${census.entitled}`,
    census.presiding && `${census.presiding.name} is in the chair, and has only a casting vote`,
    held && `votes in advance, which stay closed until its end: ${held}`,
    changed && `votes in advance that were cast on another wording or other names: ${changed}`,
    leftOut && `votes in advance that do not count in it: ${leftOut}`,
  ].filter(Boolean)
}

/** The barred are named right after the lines with the terms. Only a guest can have been renamed since. */
function checkBarred({ number, barred, census }, said, of) {
  const ending = ` may not vote on question ${number}`
  const isBarring = (line = '') => line.endsWith(ending) && !line.includes(' raised a point of order: ')
  const terms = new RegExp(`^(Question|Ballots of question|Ballot papers of question) ${number}[ :]`)
  const named = []
  let next = said.findIndex((line) => isBarring(line) || !terms.test(line))
  while (isBarring(said[next])) named.push(said[next++].slice(0, -ending.length))
  const others = barred.filter((name) => !named.includes(name))
  need(
    named.length === barred.length && others.length <= (census.barredGuests ?? 0),
    `${of}those who were barred are not those of the record`,
  )
}

/** A vote by proxy needs that proxy, and its line. There the holder may have a name that nobody in the minutes has. */
function checkCasters({ mandates, attendance }, { votes, answers }, said, of) {
  const wrong = `${of}a vote was not cast by whom the record and the proxies name`
  const lists = said.filter((line) => /^(Votes (for|against) |Blank papers: |Ranking )/.test(line)).join('\n')
  const single = said.filter((line) => line.includes(' voted for '))
  const singles = `\n${single.join('\n')}`
  const isListed = (by, name) => [':', ','].some((mark) => lists.includes(`${mark} ${by} (for ${name})`))
  const isTold = (by, name) => isListed(by, name) || singles.includes(`\n${by} voted for ${name}: `)
  const given = new Set(mandates.map(({ principal, holder }) => canonical([principal, holder])))
  const held = votes.filter(({ by }) => by !== null)
  for (const { name, by } of held) {
    const isRenamed = () =>
      (lists.includes(` (for ${name})`) || singles.includes(` voted for ${name}: `)) &&
      !attendance.some((other) => isTold(other.name, name))
    need(given.has(canonical([name, by])) && (isTold(by, name) || isRenamed()), wrong)
  }
  const principals = new Set(held.map(({ name }) => name))
  const isAnswer = (rest) =>
    answers.some((one) => rest.endsWith(one)) && !/(voted|vote to|of order:) /.test(rest)
  for (const { principal, holder } of mandates.filter((one) => !principals.has(one.principal))) {
    const start = `${holder} voted for ${principal}: `
    const hasVoted = single.some((line) => line.startsWith(start) && isAnswer(line.slice(start.length)))
    need(!hasVoted && !isListed(holder, principal), wrong)
  }
}

/** Each vote on paper is named in the record, and its member or their holder was checked in on paper. */
function checkOnPaper({ attendance, mandates }, { hall, decision, electors }, said, of) {
  const start = `Question ${decision.number}: voting on paper: `
  const named = said
    .filter((line) => line.startsWith(start))
    .map((line) => `, ${line.slice(start.length)}, `)
    .join('')
  const there = attendance.filter(({ stays }) => stays.some((stay) => stay.hall === 'paper'))
  const isThere = ({ id, name }) =>
    there.some((one) => one.id === id) ||
    mandates.some(({ principal, holder }) => principal === name && there.some((one) => one.name === holder))
  const onPaper = new Set(hall.voters)
  for (const voter of electors.filter(({ id }) => onPaper.has(id)))
    need(
      named.includes(`, ${voter.name}, `) && isThere(voter),
      `${of}those on paper are not those of the record and the attendance`,
    )
}

/** Each vote in advance that a question held counts, has lapsed or gave way. The record names those that count. */
function checkAdvance({ rules, advanceVoters = [], incidents = [] }, { advance, decision, votes }, said, of) {
  const wrong = `${of}the votes in advance are not those of the record and of who has voted so`
  const { voters = [], lapsed = [], replaced = [] } = advance ?? {}
  const held = [...voters, ...lapsed, ...replaced]
  const isOpen = decision.mode !== 'secret' && [undefined, 'hands'].includes(decision.manner)
  need(held.length === (decision.census.advanceVotes?.held ?? 0), wrong)
  need(held.length === 0 || (rules.advance && isOpen), wrong)
  const unused = new Set(advanceVoters.map(({ id }) => id))
  const told = incidents.filter(({ type, number }) => type === 'advanceLeftOut' && number === decision.number)
  for (const id of told.flatMap(({ members }) => members)) unused.delete(id)
  const leftOut = told.filter(({ cause }) => cause !== 'noVote').flatMap(({ members }) => members)
  need(told.length === 0 || leftOut.length === (decision.census.advanceVotes?.leftOut ?? 0), wrong)
  const names = new Map(votes?.map(({ id, name }) => [id, name]))
  need(
    held.every((id) => unused.delete(id)),
    wrong,
  )
  need(voters.every((id) => names.has(id)) && !lapsed.some((id) => names.has(id)), wrong)
  const start = `Question ${decision.number}: votes in advance that count: `
  const named = said.filter((line) => line.startsWith(start)).map((line) => line.slice(start.length))
  need(named.join(', ') === voters.map((id) => names.get(id)).join(', '), wrong)
}

/** Checks that each list of ballots has the root that the record names for it, if it names one. */
function checkRoots({ facts, lines }) {
  for (const { sender, text } of lines) {
    const [, number, named] =
      /^The list of question (\d+) has the root ([0-9a-f-]{79}; ballots: \d{1,9}, papers: \d{1,9})$/.exec(
        text,
      ) ?? []
    if (sender !== null || !named) continue
    for (const { question, decision, ballots: list } of facts.polls)
      if (list && decision?.number === Number(number))
        need(
          named === `${rootOf(list)}; ballots: ${list.ballots.length}, papers: ${list.papers.length}`,
          `in ${quoted(question)} the ballots have not the root that the record names`,
        )
  }
}

function wordsOf({ answers, tally, decision, superseded = [], hall }) {
  if (decision?.outcome?.assent) return [`Question ${decision.number} is adopted without objection`]
  if (decision?.outcome?.declared) return declaredWords(decision.number, answers, decision.outcome.declared)
  const counts = tally === null || tally.includes(null) ? [] : tally
  const told = counts.map((votes, n) => `Answer "${answers[n]}": ${votes} vote${votes === 1 ? '' : 's'}`)
  if (!decision?.outcome) return told
  const { notVoted, electors, election, winner, tied, tiebreak, carried, yes, of } = decision.outcome
  const begins = (text) => (line) => line.startsWith(text)
  const tie = (by, n) => (line) =>
    line.endsWith(` decided the tie ${by === 'lot' ? 'by lot' : 'as the chair'}: ${answers[n]}`)
  if (hall && decision.outcome.hall) {
    const { cast, voters } = decision.outcome.hall
    const who = `entered by ${hall.enteredBy}, confirmed by ${hall.confirmedBy}`
    told.unshift(`Question ${decision.number}: votes in the hall: ${cast} of ${voters}, ${who}`)
  }
  told.push(`Question ${decision.number}: ${notVoted} of ${electors} did not vote`)
  const { shares, thresholds } = decision.outcome
  told.push(
    ...(shares?.tally ?? []).flatMap((one, n) =>
      one === null ? [] : [`Shares for "${answers[n]}": ${one}`],
    ),
  )
  for (const one of thresholds ?? [])
    told.push(begins(`Question ${decision.number} by ${one.by}: ${one.yes} of ${one.of}, `))
  told.push(...(election?.ranked?.points ?? []).map((sum, n) => `Points for "${answers[n]}": ${sum}`))
  if (election?.ranked)
    [...superseded, decision.outcome].forEach(({ election: { elected } }, n) => {
      if (n > 0) told.push(tie('lot', lotsOf(election)[n - 1]))
      const added = elected.slice(superseded[n - 1]?.election.elected.length)
      told.push(...added.map((name) => `Elected: ${answers[name]}, by the ranks`))
    })
  else if (election)
    told.push(
      ...election.elected.map((n) =>
        election.drawn.includes(n) ? tie('lot', n) : begins(`Elected: ${answers[n]}, by `),
      ),
    )
  else if (winner !== null) told.push(begins(`Chosen: ${answers[winner]}, `))
  else if (!decision.roles || !decision.majority) told.push(begins('No answer has the '))
  else
    told.push(
      begins(
        tied ? 'Tied: ' : `${carried ? 'Carried' : 'Not carried'}: ${thresholds ? '' : `${yes} of ${of} `}`,
      ),
    )
  return tiebreak ? [...told, tie(tiebreak.by, tiebreak.answer)] : told
}

const declaredText = (result) =>
  ({ accepted: 'accepted by the mover', disposed: 'disposed of' })[result] ?? result

const declaredWords = (number, answers, { result, words, winners = [] }) => [
  `Question ${number} is declared without a count: ${declaredText(result)}`,
  ...(words ? [`Question ${number}: in the words of the chair: "${words}"`] : []),
  ...winners.map((n) =>
    result === 'elected'
      ? `Elected: ${answers[n]}, by the decision on question ${number}`
      : `Question ${number}: the answer is "${answers[n]}"`,
  ),
]

/** Checks that a declared outcome has no figures, and that those present could have decided so. Returns it in words. */
function checkDeclared(poll, of) {
  const { answers, decision, electors, votes } = poll
  const { kind, election, roles, bloc, manner, outcome } = decision
  const wrong = `${of}the result is not what was declared`
  need(manner === 'declared' && outcome?.declared, wrong)
  need(
    poll.voters === 0 && votes?.length === 0 && !(poll.hall ?? poll.ballots ?? poll.advance ?? poll.totals),
    wrong,
  )
  const { result, winners = [], words } = outcome.declared
  const ofMotion = ['carried', 'rejected', ...(bloc ? [] : ['accepted', words && 'disposed'])]
  need({ motion: ofMotion, choice: ['chosen'], election: ['elected'] }[kind].includes(result), wrong)
  const names = answers.slice(0, election?.reopen ? -1 : undefined).filter((_, n) => winners.includes(n))
  need(names.length === winners.length && names.length <= (election?.seats ?? 1), wrong)
  need((kind === 'motion') === (names.length === 0), wrong)
  const tally = answers.map(() => null)
  const expected = {
    ...{ declared: outcome.declared, electors: electors.length, tally },
    carried: election ? winners.length === election.seats : !['rejected', 'disposed'].includes(result),
    winner: result === 'chosen' ? winners[0] : null,
    ...(election && { election: { elected: winners, drawn: [], runOff: [], counts: tally } }),
    ...{ tied: false, tiebreak: null, base: null, need: null, atLeast: false, minimum: null },
    ...{ yes: 0, no: 0, abstain: 0, blank: 0, notVoted: 0, of: 0, needed: 0 },
  }
  need(same([expected, tally], [outcome, poll.tally]), wrong)
  const tooFew = `${of}too few were there to decide what was declared`
  if (isRanked(election)) need(electors.length >= leastCastOf(decision), tooFew)
  else if (['carried', 'chosen', 'elected'].includes(result)) {
    const paper = election
      ? answers.map((_, n) => Number(winners.includes(n)))
      : (winners[0] ?? roles.indexOf('yes'))
    const [ifAllAgree] = decideAll(
      { ...poll, votes: electors },
      electors.map(() => paper),
      {},
      false,
    )
    need(election ? ifAllAgree.election.elected.length === winners.length : ifAllAgree.carried, tooFew)
  }
  return [
    `only declared by the chair, and not counted: ${declaredText(result)}`,
    names.length > 0 ? ` (${names.map(quoted).join(', ')})` : '',
    words ? `; in the chair's words: ${quoted(words)}` : '',
    poll.demands ? '; a count was demanded' : '',
  ].join('')
}

/** Checks that the record has each demand for a count. A draft's record may end earlier. */
function checkDemands({ facts, lines }) {
  if (facts.finished === null) return
  for (const { question, decision, demands = [] } of facts.polls)
    for (const { name, recordedBy } of demands) {
      const who =
        recordedBy === null ? `by "${name}"` : `in the hall by "${name}", as recorded by "${recordedBy}"`
      const line = `Question ${decision?.number}: a count is demanded ${who}`
      need(
        lines.some(({ sender, text }) => sender === null && text === line),
        `who demanded a count of ${quoted(question)} is not what the record says`,
      )
    }
}

function blocWords({ number, bloc, outcome }) {
  const named = `Question ${number} elects, if it is carried: ${bloc.join(', ')}`
  if (!outcome?.carried) return [named]
  return [named, ...bloc.map((name) => `Elected: ${name}, by the decision on question ${number}`)]
}

/** Checks that a vote on several items has put their words. After an annulment they may have changed. */
function checkJointVotes({ polls, items }) {
  const motionOf = ({ kind, text }) => (kind === 'motion' ? text : '')
  const lineOf = (item) => `${item.label} ${item.title}${motionOf(item) && `: ${item.text}`}`
  for (const { question, decision, annulled } of polls) {
    if (!decision?.items || !decision.outcome || annulled) continue
    const taken = decision.items.map((id) => items.find((item) => item.id === id))
    const isRival = (words, n) => words === (taken[n] ? motionOf(taken[n]) || taken[n].title : '')
    need(
      taken.every(Boolean) &&
        (decision.wordings?.every(isRival) ?? decision.text === taken.map(lineOf).join('\n')),
      `the words of ${quoted(question)} are not those of its items`,
    )
  }
}

/** Checks that the record annuls the same questions as the facts, for the same reasons. A draft's record may end earlier. */
function checkAnnulments({ facts, lines }) {
  const said = lines.filter(({ sender }) => sender === null).map(({ text }) => plain(text))
  for (const { question, decision, annulled } of facts.polls) {
    const at = said.indexOf(`Question ${decision?.number} is annulled`)
    if (at < 0 && (!annulled || facts.finished === null)) continue
    const reason = annulled?.replacedBy
      ? `Question ${decision?.number} is replaced by the count of question ${annulled.replacedBy}`
      : `Reason for annulling question ${decision?.number}, given by ${annulled?.by}: ${annulled?.reason}`
    need(
      at >= 0 && annulled && said[at + 1] === reason,
      `whether and why ${quoted(question)} is annulled is not what the record says`,
    )
  }
}

/** Adds to the verdict of a count whom it elects as a bloc, which words it has put, and whether it is annulled. */
function withEffects({ decision, annulled }, verdict) {
  const elected =
    decision?.bloc && decision.outcome?.carried ? `; elected: ${decision.bloc.map(quoted).join(', ')}` : ''
  const before = annulled?.replacedBy
    ? `replaced by the count of question ${annulled.replacedBy}; it had been `
    : annulled
      ? `annulled by ${quoted(annulled.by)} (${quoted(annulled.reason)}); it had been `
      : ''
  const { text, wordings, outcome } = decision ?? {}
  const words = wordings ? outcome?.carried && wordings[outcome.winner] : text
  return before + verdict + elected + (words ? `; on the words: ${quoted(words)}` : '')
}

function hasKeys({ key, stampKey, tellers = [] }, number, said) {
  const hashOf = (spki) => short(sha256(Buffer.from(spki, 'base64url')))
  const stamped = new RegExp(`^Ballots of question ${number} are stamped by key [0-9a-f-]+$`)
  const isNamed = ({ key, signs }) => {
    const named = `Question ${number} is sealed with key ${short(sha256(signs ? `${key}\n${signs}` : key))} of `
    return said.some((line) => line.startsWith(named))
  }
  return (
    said.includes(`Question ${number} is a secret ballot; its papers are signed by key ${hashOf(key)}`) &&
    said.every((line) => !stamped.test(line) || line.endsWith(hashOf(stampKey))) &&
    tellers.every(isNamed)
  )
}

/** Counts and decides a poll again. Returns the verdict in words, and a secret vote's list with its choices. */
function checkPoll(poll, { meeting, rules }) {
  const { question, answers, tally, votes, decision, ballots: list, ending, voters, present, electors } = poll
  const of = `in ${quoted(question)} `
  const outcome = decision?.outcome
  if (ending === null || ending === 'aborted') {
    need(!outcome && (ending === null || tally === null), `${of}there is a result, but no count`)
    return { verdict: ending ? 'aborted, without a result' : 'still under way' }
  }
  if (decision?.manner === 'declared' || outcome?.declared) return { verdict: checkDeclared(poll, of) }
  const isSecret = decision?.mode === 'secret'
  const { totals } = poll
  need(
    totals ? !list && !votes && !poll.hall : isSecret ? list && !votes : votes && !list,
    `${of}the votes or ballots are missing`,
  )
  const own = totals
    ? readTotals(poll, of)
    : isSecret
      ? readBallots(poll, meeting, of)
      : votes.map(({ answer }) => answer)
  const isValid = (choice) => isChoice({ answers, election: decision?.election }, choice)
  need(isSecret || own.every(isValid), `${of}a vote is for no answer`)
  const whole = poll.hall?.together ? { ...poll, hall: ownCountOf(poll, own, of) } : poll
  const choices = [...own, ...readHall(whole, isValid, of)]
  need(
    (totals?.voted.members ?? choices.length) === voters,
    `${of}the number of voters is not that of the votes`,
  )
  if (!decision) {
    need(same(sums(answers, choices, 1), tally), `${of}the numbers are not those of the votes`)
    return { verdict: 'counted' }
  }
  const names = new Map(electors?.map(({ id, name }) => [id, name]))
  const areElectors = () =>
    names.size === present &&
    (votes ?? []).every(({ id, name }) => names.get(id) === name && names.delete(id))
  need(
    voters <= papersOf(poll) && (!electors || areElectors()),
    `${of}the votes are not those of who could vote, once each`,
  )
  // `checkQuestion` holds the final attendance against the record and the electors.
  const { attendance } = outcome
  const outcomes = decide(whole, choices, rules, !poll.standing).map((one) => ({
    ...one,
    ...(attendance && { attendance }),
  }))
  const isRight = poll.standing
    ? same(outcomes, [...poll.superseded, outcome])
    : same(outcomes.at(-1), outcome)
  need(isRight, `${of}the result is not that of the rule`)
  need(same(outcome.tally, tally), `${of}the numbers are not those of the votes`)
  const isOldTie = outcomes[0].tied !== decide(whole, choices, rules, false)[0].tied
  const rule = isOldTie ? '; held under the rule of plenum-minutes-1 on ties: equal votes are one' : ''
  const why = outcome.election?.reopened
    ? '; the nominations are re-opened'
    : outcome.leastCast?.met === false || outcome.leastShares?.met === false
      ? '; too few votes were cast'
      : ''
  const gone = attendance
    ? `; without ${attendance.gone.length} who had gone${attendance.census.quorate ? '' : ', and without a quorum'}`
    : ''
  return { verdict: verdictOf(answers, outcome) + why + gone + rule, list, choices: own }
}

/**
 * Returns piles of papers that give these totals, each with its amount. The marks are dealt out to the marked papers in
 * turn, so a new pile begins wherever the marks for or against a name end.
 */
function dealOut({ answers, decision: { election } }, totals, read) {
  const wrong = 'valid votes cannot give the totals of a question'
  const [blank, yes] = [read(totals.blank), totals.tally.map(read)]
  const [marked, no] = [read(totals.papers) - blank, totals.against?.map(read) ?? yes.map(() => 0n)]
  need(
    [blank, marked, ...yes, ...no].every((one) => one >= 0n),
    wrong,
  )
  need(yes.length === answers.length && no.length === answers.length, wrong)
  if (!election) {
    need(total(yes) === marked && total(no) === 0n, wrong)
    return [[null, blank], ...yes.entries()]
  }
  need(total(yes) + total(no) >= marked && yes.every((one, n) => one + no[n] <= marked), wrong)
  const runs = yes.flatMap((one, n) => [one, no[n]])
  const starts = [...runs, 0n].map((_, n) => total(runs.slice(0, n)))
  const cuts = marked > 0n ? [...new Set(starts.map((start) => start % marked))] : []
  cuts.sort((one, other) => (one < other ? -1 : 1))
  const piles = cuts.map((cut, n) => {
    const isIn = (run) => (((cut - starts[run]) % marked) + marked) % marked < runs[run]
    const paper = answers.map((_, name) => (isIn(2 * name) ? 1 : isIn(2 * name + 1) ? -1 : 0))
    need(isChoice({ answers, election }, paper), wrong)
    return [paper, (cuts[n + 1] ?? marked) - cut]
  })
  return [[answers.map(() => 0), blank], ...piles]
}

/** Returns choices that give the totals of a long vote without names: each ranking, or one for each pile. */
function readTotals(poll, of) {
  const { answers, decision, totals, present } = poll
  const { voted, heads, shares, rankings, unread = 0 } = totals
  const wrong = `${of}valid votes of those who could vote cannot give the totals`
  const { election, census } = decision
  const isRanking = ({ ranks, papers }) => papers > 0 && isChoice({ answers, election }, ranks)
  need(
    isRanked(election) ? !heads && !shares && rankings?.every(isRanking) : heads && !rankings && !unread,
    wrong,
  )
  const piles = rankings?.map(({ ranks, papers }) => [ranks, BigInt(papers)]) ?? dealOut(poll, heads, BigInt)
  const papers = total(piles.map(([, amount]) => amount)) + BigInt(unread)
  const cast = total((rankings ?? [{ shares: shares?.papers }]).map((one) => amountOf(one.shares ?? '0')))
  const all = census.shares ? sharesEntitled(census) : 0n
  const { perPaper } = census.shares ?? {}
  need(voted.members <= present && cast <= all, wrong)
  need(perPaper ? papers * amountOf(perPaper) === cast : papers === BigInt(voted.members), wrong)
  if (voted.shares !== undefined)
    need(
      isWeighed(decision) && !unread ? amountOf(voted.shares) === cast : amountOf(voted.shares) <= all,
      wrong,
    )
  if (!rankings) return piles.map(([paper]) => paper)
  need(papers <= present, wrong)
  return [...rankings.flatMap((one) => Array(one.papers).fill(one.ranks)), ...Array(unread).fill(undefined)]
}

const isWeighed = ({ majority, election }) =>
  majority ? [majority.by, majority.and?.by].includes('shares') : election?.by === 'shares'

/** Returns each ballot's choice; undefined for a void one. */
function readBallots({ id, question, answers, ballots: list, decision, present, electors }, meeting, of) {
  const { status, lines, choices } = checkList(JSON.stringify(list))
  need(status === 0, `${of}${lines.join()}`)
  const asked = [
    list.meeting,
    list.poll,
    [list.question, ...list.answers].map(plain),
    list.election ?? null,
    list.electors,
  ]
  const isThis = same(asked, [meeting.id, id, [question, ...answers], decision.election ?? null, present])
  const mayVote = new Set(electors?.map((one) => one.id))
  need(
    isThis && (!electors || list.papers.every((one) => mayVote.has(one.id))),
    `${of}the ballots are those of another question`,
  )
  const { perPaper } = decision.census.shares ?? {}
  need(list.perPaper === perPaper, `${of}the ballots carry other shares`)
  const drawn = new Map()
  for (const paper of list.papers) drawn.set(paper.id, (drawn.get(paper.id) ?? 0n) + 1n)
  const hasOwn = (one) =>
    !drawn.has(one.id) || drawn.get(one.id) * amountOf(perPaper) === amountOf(one.weight)
  need(
    perPaper === undefined || electors.every(hasOwn),
    `${of}somebody has not as many papers as their shares make`,
  )
  return choices
}

/** How many papers the electors have: one each, or one for every `perPaper` of their shares. */
function papersOf({ decision, electors, present, votes, totals }) {
  const { perPaper } = decision?.census.shares ?? {}
  if (perPaper === undefined) return present
  if (totals) return Number(sharesEntitled(decision.census) / amountOf(perPaper))
  const [each, weights] = [amountOf(perPaper), electors.map(({ weight }) => amountOf(weight))]
  need(
    each > 0n && !votes?.length && weights.every((one) => one % each === 0n),
    'shares make no whole number of papers',
  )
  return Number(total(weights) / each)
}

/** Where few voted on paper, the minutes count all papers `together`. Returns the hall with what the ballots leave of that. */
function ownCountOf({ answers, hall, decision }, ballots, of) {
  const wrong = `${of}the votes in the hall are not those of who could vote there`
  const { totals, rankings } = hall.together
  need(decision?.mode === 'secret' && !hall.totals && !hall.rankings && !totals !== !rankings, wrong)
  const read = ballots.filter((choice) => choice !== undefined)
  if (rankings) {
    const rest = new Map()
    for (const paper of rankings) rest.set(canonical(paper), (rest.get(canonical(paper)) ?? 0) + 1)
    for (const ballot of read.map(canonical))
      need(rest.set(ballot, rest.get(ballot) - 1).get(ballot) >= 0, wrong)
    return { ...hall, rankings: [...rest].flatMap(([paper, times]) => Array(times).fill(JSON.parse(paper))) }
  }
  const less = (all, online) => all?.map((votes, n) => votes - online[n])
  const own = {
    papers: totals.papers - read.length,
    blank: totals.blank - read.filter(isBlank).length,
    tally: less(totals.tally, sums(answers, read, 1)),
    against: less(totals.against, sums(answers, read, -1)),
  }
  return { ...hall, totals: own }
}

const isBlank = (choice) => choice === null || (Array.isArray(choice) && !choice.some(Boolean))

/** Returns the papers from the hall that name nobody, after checking that nobody can have voted both ways. */
function readHall(poll, isValid, of) {
  const { answers, hall, decision, electors, votes, ballots } = poll
  const wrong = `${of}the votes in the hall are not those of who could vote there`
  const { manner, election, mode } = decision ?? {}
  need(!manner || votes?.length === advanceOf(poll).size, wrong)
  if (!hall) return []
  const { voters, totals, rankings } = hall
  const onPaper = new Set(voters)
  need(electors.filter(({ id }) => onPaper.has(id)).length === voters.length, wrong)
  need(!ballots?.papers.some(({ id }) => onPaper.has(id)), wrong)
  const inAdvance = advanceOf(poll)
  const present = new Set(voters.filter((id) => !inAdvance.has(id)))
  const most = manner ? papersOf(poll) - inAdvance.size : present.size
  const isOpen = !manner && mode !== 'secret'
  // Hands beside the votes that were cast online: nobody is among both.
  if (isOpen && totals) need(!isRanked(election) && !votes.some(({ id }) => present.has(id)), wrong)
  else if (isOpen || manner === 'assent') {
    need(!totals && !rankings, wrong)
    return []
  }
  if (isRanked(election)) {
    need(!totals && rankings?.length <= most && rankings.every(isValid), wrong)
    return rankings
  }
  need(!rankings && totals?.papers <= most, wrong)
  const { papers, blank, tally, against = tally.map(() => 0) } = totals
  const isCount = (n) => Number.isSafeInteger(n) && n >= 0 && n <= papers
  need([papers, blank, ...tally, ...against].every(isCount), wrong)
  need(tally.length === answers.length && against.length === answers.length, wrong)
  // Any papers with these totals give the same result, so the marks are dealt out in turn.
  const marks = tally.flatMap((yes, n) =>
    Array.from({ length: yes + against[n] }, (_, k) => [n, k < yes ? 1 : -1]),
  )
  const marked = papers - blank
  if (!election) {
    need(marks.length === marked && !against.some(Boolean), wrong)
    return [...marks.map(([n]) => n), ...Array(blank).fill(null)]
  }
  need(marks.length >= marked && tally.every((yes, n) => yes + against[n] <= marked), wrong)
  const dealt = Array.from({ length: papers }, () => answers.map(() => 0))
  marks.forEach(([n, mark], turn) => (dealt[turn % marked][n] = mark))
  need(dealt.every(isValid), wrong)
  return dealt
}

/** The members whose votes in advance count. */
const advanceOf = ({ advance }) => new Set(advance?.voters)

/** Adds which part of an outcome was cast in advance. Until the hall's part is added, the rest of its shares is online. */
function withAdvance(poll, outcome) {
  const { answers, votes, electors, decision } = poll
  const inAdvance = advanceOf(poll)
  if (inAdvance.size === 0) return outcome
  const own = votes.filter(({ id }) => inAdvance.has(id))
  const papers = own.map(({ answer }) => answer)
  const shown = (mark) =>
    sums(answers, papers, mark).map((one, n) => (outcome.tally[n] === null ? null : one))
  const against = decision.election?.method === 'each' && { against: shown(-1) }
  const advance = { cast: own.length, tally: shown(1), ...against, blank: papers.filter(isBlank).length }
  const { shares } = outcome
  if (!shares) return { ...outcome, advance }
  const weights = new Map(electors.map(({ id, weight }) => [id, amountOf(weight)]))
  const amounts = answers.map((_, n) =>
    total(own.flatMap(({ id, answer }) => (isFor(answer, n) ? [weights.get(id)] : []))),
  )
  const parts = {
    online: shares.tally.map((all, n) => all && written(amountOf(all) - amounts[n])),
    paper: shares.tally.map((all) => all && '0'),
    advance: shares.tally.map((all, n) => all && written(amounts[n])),
  }
  return { ...outcome, advance, shares: { ...shares, parts } }
}

const isFor = (answer, n) => answer === n || answer[n] === 1

/** Decides a poll like `decideAll`, and adds to each outcome which parts of it came in advance and from the hall. */
function decide(poll, choices, rules, isLevel) {
  const { answers, decision, hall, votes, present } = poll
  const { manner, roles, election } = decision
  const inAdvance = advanceOf(poll)
  const outcomes = decideAll(poll, choices, rules, isLevel).map((outcome) => withAdvance(poll, outcome))
  if (!hall) return outcomes
  if (manner === 'assent') {
    const [ifAllAgree] = decideAll(
      { ...poll, votes: poll.electors },
      Array(present).fill(roles.indexOf('yes')),
      rules,
      isLevel,
    )
    return [
      {
        ...without(outcomes[0], 'thresholds', 'shares', 'leastCast'),
        carried: ifAllAgree.carried,
        assent: ifAllAgree.carried,
      },
    ]
  }
  const onPaper = new Set(hall.voters)
  const nameless = hall.totals?.papers ?? hall.rankings?.length
  const papers =
    nameless === undefined
      ? votes.filter(({ id }) => onPaper.has(id) && !inAdvance.has(id)).map(({ answer }) => answer)
      : choices.slice(choices.length - nameless)
  const blank = papers.filter(isBlank).length
  return outcomes.map((outcome) => {
    const shown = (mark) =>
      sums(answers, papers, mark).map((one, n) => (outcome.tally[n] === null ? null : one))
    const part = {
      voters: manner ? papersOf(poll) - inAdvance.size : onPaper.size,
      cast: papers.length,
      tally: shown(1),
      blank,
    }
    if (hall.together)
      return { ...outcome, hall: { ...part, tally: answers.map(() => null), blank: null, isHidden: true } }
    if (hall.rankings) part.rankings = hall.rankings
    return {
      ...withPaperShares(poll, outcome, part),
      hall: { ...part, ...(election?.method === 'each' && { against: shown(-1) }) },
    }
  })
}

/** For each answer, how many have chosen it, or in an election have given it this mark. */
const sums = (answers, choices, mark) =>
  answers.map((_, n) => choices.filter((one) => (Array.isArray(one) ? one[n] === mark : one === n)).length)

const neededOf = (of, { need: [part, whole], atLeast }) =>
  atLeast ? Math.ceil((of * part) / whole) : Math.floor((of * part) / whole) + 1

/**
 * Returns the outcome at the end of a vote, and after each casting vote or lot. `isLevel` chooses the rule on ties of
 * plenum-minutes-1.
 */
function decideAll(poll, choices, rules, isLevel) {
  const { answers, decision } = poll
  const electors = papersOf(poll)
  const { majority, election } = decision
  const read = choices.filter((choice) => choice !== undefined)
  // A choice that was dealt out from totals stands for a pile of papers.
  const piles = poll.totals?.heads && dealOut(poll, poll.totals.heads, BigInt)
  const each = read.map((_, n) => (piles?.[n][1] ?? 1n) * unit)
  const howMany = (isIn) => Number(sumOf(read, { each }, isIn) / unit)
  const tallyOf = (mark) =>
    answers.map((_, n) => howMany((one) => (Array.isArray(one) ? one[n] === mark : one === n)))
  const [papers, unread] = [howMany(() => true), choices.length - read.length]
  const entitled = entitledOf(decision)
  const [cast, fewest] = [poll.totals?.voted.members ?? papers, leastCastOf(decision)]
  const least = decision.census.turnout?.shares
  const held = least && (poll.totals ? amountOf(poll.totals.voted.shares) : total(weightsOf(poll, read).each))
  const leastShares = least && { cast: written(held), needed: least, met: held >= amountOf(least) }
  const hasTurnout = cast >= fewest && leastShares?.met !== false
  /** Holds votes against the majority. `isOneShort`: they are exactly the share of the votes that has to be exceeded. */
  const weigh = (yes, no) => {
    const of = { decided: yes + no, cast: papers, present: electors, entitled }[majority.base]
    const needed = neededOf(of, majority)
    const least = majority.minimum && neededOf(entitled, majority.minimum)
    const minimum = majority.minimum ? { needed: least, met: entitled > 0 && yes >= least } : null
    const mayTie = ['decided', 'cast'].includes(majority.base) && minimum?.met !== false
    const isEnough = of > 0 && yes >= needed && minimum?.met !== false
    return {
      of,
      needed,
      minimum,
      isEnough,
      mayTie,
      isOneShort: mayTie && yes * majority.need[1] === of * majority.need[0],
    }
  }
  const common = {
    ...{ electors, notVoted: electors - papers - unread, winner: null, tiebreak: null },
    ...{ base: majority?.base ?? null, need: majority?.need ?? null, atLeast: majority?.atLeast ?? false },
    ...(unread > 0 && { unread }),
    ...(asksForVotes(decision) && { leastCast: { cast, needed: fewest, met: cast >= fewest } }),
    ...(leastShares && { leastShares }),
  }
  const count = {
    superseded: poll.superseded,
    answers,
    read,
    each,
    papers,
    howMany,
    tallyOf,
    weigh,
    common,
    isLevel,
    hasTurnout,
  }
  if (!election) {
    const decided =
      majority?.by === 'shares' || majority?.and
        ? decideByThresholds(poll, count)
        : decideQuestion(decision, count)
    return hasTurnout ? decided : [{ ...decided[0], carried: false, tied: false, winner: null }]
  }
  const shares = isWeighed(decision) && weightsOf(poll, read)
  const heads = {
    each,
    present: BigInt(electors) * unit,
    entitled: BigInt(entitled) * unit,
  }
  const outcomes = (isRanked(election) && hasTurnout ? electByRanks : elect)(
    decision,
    { ...count, heads, shares },
    rules,
  )
  return shares ? outcomes.map((outcome) => withShares(outcome, election, read, shares)) : outcomes
}

function decideQuestion(
  { majority, roles, outcome: { tiebreak } },
  { papers, howMany, tallyOf, weigh, common, isLevel },
) {
  const tally = tallyOf(1)
  const blank = howMany((choice) => choice === null)
  const most = Math.max(0, ...tally)
  const sum = (role) => tally.reduce((sum, votes, n) => (roles[n] === role ? sum + votes : sum), 0)
  const [yes, no, abstain] = roles ? ['yes', 'no', 'abstain'].map(sum) : [most, papers - blank - most, 0]
  const plurality = { of: yes + no, needed: Math.max(1, yes), minimum: null, isEnough: yes > 0 }
  const { of, needed, minimum, isEnough, mayTie, isOneShort } = majority ? weigh(yes, no) : plurality
  const counted = { ...common, tally, yes, no, abstain, blank, of, needed, minimum }
  if (!roles || !majority) {
    const carried = isEnough && tally.filter((votes) => votes === yes).length === 1
    return [{ ...counted, carried, tied: false, winner: carried ? tally.indexOf(yes) : null }]
  }
  const isEven = majority.need[0] * 2 === majority.need[1] && (isLevel ? mayTie && yes === no : isOneShort)
  const tied = !isEnough && isEven && yes > 0 && majority.tie !== 'fails'
  const first = { ...counted, tied, carried: tied ? null : isEnough }
  const role = roles[tiebreak?.answer]
  const isBroken = tied && tiebreak?.by === majority.tie && ['yes', 'no'].includes(role)
  return isBroken ? [first, { ...first, tiebreak, carried: role === 'yes' }] : [first]
}

/** Shares are computed in whole millionths. */
const unit = 10n ** 6n
const total = (amounts) => amounts.reduce((all, one) => all + one, 0n)
const written = (amount) =>
  `${amount / unit}.${String(unit + (amount % unit)).slice(1)}`.replace(/\.?0*$/, '')

function amountOf(text) {
  const [, whole, decimals = ''] = /^(0|[1-9]\d*)(?:\.(\d{0,5}[1-9]))?$/.exec(isText(text) ? text : '') ?? []
  need(whole, 'a number of shares is damaged')
  return BigInt(whole) * unit + BigInt(decimals.padEnd(6, '0'))
}

/** Returns the shares of each choice, of the electors, and of all who may vote. Choices with names come first. */
function weightsOf(poll, read) {
  const { electors, votes, totals } = poll
  const { census } = poll.decision
  const entitled = sharesEntitled(census)
  // Only the sum of equal rankings counts, so the first of them gets it all.
  const spread = ({ papers, shares }) => [amountOf(shares), ...Array(papers - 1).fill(0n)]
  if (totals?.rankings) return { each: totals.rankings.flatMap(spread), present: entitled, entitled }
  if (totals) {
    const piles = dealOut(poll, totals.shares, amountOf)
    const [choices, each] = [0, 1].map((n) => piles.map((pile) => pile[n]))
    return { choices, each, present: entitled, entitled }
  }
  const weights = new Map(electors.map(({ id, weight }) => [id, amountOf(weight)]))
  const all = [...weights.values()]
  const { perPaper } = census.shares ?? {}
  need(
    votes?.length >= read.length || perPaper || new Set(all).size === 1,
    'weights differ in a vote without names',
  )
  need(total(all) <= entitled, 'the electors have more shares than there are')
  return {
    each: read.map((_, n) =>
      votes?.[n] ? weights.get(votes[n].id) : perPaper ? amountOf(perPaper) : all[0],
    ),
    present: total(all),
    entitled,
  }
}

/** Adds which part of an outcome's shares was cast on paper. `tally` has the heads on paper. */
function withPaperShares({ electors, votes, hall, advance, decision }, outcome, { tally }) {
  const { shares } = outcome
  if (!shares) return outcome
  const onPaper = new Set(hall.voters)
  for (const id of advance?.voters ?? []) onPaper.delete(id)
  const weights = new Map(electors.map(({ id, weight }) => [id, amountOf(weight)]))
  const amounts = tally.map((heads, n) =>
    hall.totals || hall.rankings
      ? BigInt(heads ?? 0) * amountOf(decision.census.shares.perPaper ?? electors[0].weight)
      : total(
          votes.flatMap(({ id, answer }) => (onPaper.has(id) && isFor(answer, n) ? [weights.get(id)] : [])),
        ),
  )
  const online = (shares.parts?.online ?? shares.tally).map(
    (both, n) => both && written(amountOf(both) - amounts[n]),
  )
  const paper = shares.tally.map((both, n) => both && written(amounts[n]))
  return { ...outcome, shares: { ...shares, parts: { ...shares.parts, online, paper } } }
}

/** The sum of the choices for which `isIn` holds, in one measure. Totals in shares have `choices` of their own. */
const sumOf = (read, { each, choices = read }, isIn) => total(each.filter((_, n) => isIn(choices[n])))

/** Adds its numbers in shares to the outcome of an election. */
function withShares(outcome, { method }, read, shares) {
  const marking = (mark) =>
    outcome.tally.map((heads, n) =>
      heads === null ? null : written(sumOf(read, shares, (marks) => marks[n] === mark)),
    )
  return {
    ...outcome,
    shares: {
      ...{ tally: marking(1), ...(method === 'each' && { against: marking(-1) }) },
      ...{
        blank: written(sumOf(read, shares, isBlank)),
        notVoted: written(shares.present - total(shares.each)),
      },
      ...{ electors: written(shares.present), entitled: written(shares.entitled) },
    },
  }
}

/** Holds votes against one threshold. `yes` and `decided` are in its `measure`. */
function faredAt({ by = 'heads', base, need: fraction, atLeast }, measure, yes, decided) {
  const of = { ...measure, decided, cast: total(measure.each) }[base]
  const [part, whole] = fraction.map(BigInt)
  const met = of > 0n && (atLeast ? yes * whole >= of * part : yes * whole > of * part)
  const bound =
    by === 'heads'
      ? { reach: 'atLeast', limit: String(neededOf(Number(of / unit), { need: fraction, atLeast })) }
      : {
          reach: atLeast ? 'atLeast' : 'above',
          limit: written((of * part + (atLeast ? whole - 1n : 0n)) / whole),
        }
  return { by, base, need: fraction, atLeast, yes: written(yes), of: written(of), ...bound, met }
}

/** Decides a motion or a choice whose majority counts shares, or has a second threshold. */
function decideByThresholds(poll, count) {
  const { majority, roles, outcome } = poll.decision
  const { answers, read, each, papers, weigh } = count
  const [counted] = decideQuestion(poll.decision, count)
  const asked = majority.and ? [majority, majority.and] : [majority]
  const heads = {
    each,
    present: BigInt(poll.present) * unit,
    entitled: BigInt(entitledOf(poll.decision)) * unit,
  }
  const shares = asked.some(({ by }) => by === 'shares') && weightsOf(poll, read)
  const sum = (measure, isIn) => sumOf(read, measure, isIn)
  const tallyIn = (measure) => answers.map((_, n) => sum(measure, (choice) => choice === n))
  const deciding = tallyIn(majority.by === 'shares' ? shares : heads)
  const most = deciding.reduce((one, other) => (other > one ? other : one))
  const ahead = roles ? roles.indexOf('yes') : deciding.indexOf(most)
  const thresholds = asked.map((threshold) => {
    const measure = threshold.by === 'shares' ? shares : heads
    const yes = sum(measure, (choice) => choice === ahead)
    const decided = sum(measure, (choice) => choice !== null && roles?.[choice] !== 'abstain')
    return faredAt(threshold, measure, yes, decided)
  })
  const [{ met, base, need: fraction, yes: pro, of }, second] = thresholds
  const yes = counted.tally[ahead]
  const { minimum } = weigh(yes, 0)
  const isRestMet = (!second || second.met) && minimum?.met !== false
  const isHalf = fraction[0] * 2 === fraction[1] && pro !== '0' && amountOf(pro) * 2n === amountOf(of)
  const mayTie = roles !== null && majority.tie !== 'fails' && ['decided', 'cast'].includes(base)
  const tied = mayTie && isHalf && !met && isRestMet
  const carried = met && isRestMet && (roles !== null || deciding.lastIndexOf(most) === ahead)
  const first = { ...counted, yes, minimum, thresholds, tied, carried: tied ? null : carried }
  if (!roles) Object.assign(first, { no: papers - counted.blank - yes, winner: carried ? ahead : null })
  if (majority.by === 'shares') first.needed = 0
  if (shares)
    first.shares = {
      tally: tallyIn(shares).map(written),
      blank: written(sum(shares, (choice) => choice === null)),
      notVoted: written(shares.present - total(shares.each)),
      electors: written(shares.present),
      entitled: written(shares.entitled),
    }
  const { tiebreak } = outcome
  const role = roles?.[tiebreak?.answer]
  const isBroken = tied && tiebreak?.by === majority.tie && ['yes', 'no'].includes(role)
  return isBroken ? [first, { ...first, tiebreak, carried: role === 'yes' }] : [first]
}

function elect(
  { majority, election, outcome },
  { answers, read, papers, howMany, tallyOf, weigh, common, isLevel, hasTurnout, heads, shares, superseded },
  rules,
) {
  const { method, seats, reopen, dropsLast } = election
  const [yes, no] = [tallyOf(1), tallyOf(-1)]
  const marked = howMany((marks) => marks.some(Boolean))
  // A paper whose single name is withdrawn counts as blank for the majority.
  const isValid = (marks) =>
    marks.some((mark, n) => mark && !(method === 'single' && election.withdrawn?.includes(n)))
  const valid = howMany(isValid)
  const measureOf = ({ by }) => (by === 'shares' ? shares : heads)
  const deciding = measureOf(majority ?? election)
  const votesIn = (measure, n) => sumOf(read, measure, (marks) => marks[n] === 1)
  const votes = answers.map((_, n) => votesIn(deciding, n))
  const decidedIn = (measure, n) =>
    sumOf(read, measure, (marks) => (method === 'each' ? marks[n] !== 0 : isValid(marks)))
  const thresholds = answers.map((_, n) =>
    [majority, majority?.and]
      .filter(Boolean)
      .map((one) => faredAt(one, measureOf(one), votesIn(measureOf(one), n), decidedIn(measureOf(one), n))),
  )
  const weighed = thresholds.map(([first, second], n) => {
    if (!first) return { of: valid, needed: isRanked(election) ? 0 : 1, isEnough: votes[n] > 0n }
    const { of, needed, minimum, mayTie } = weigh(yes[n], method === 'each' ? no[n] : valid - yes[n])
    const isRestMet = (!second || second.met) && minimum?.met !== false
    const [part, whole] = first.need.map(BigInt)
    return {
      ...{ of, needed: first.by === 'shares' ? 0 : needed, isEnough: first.met && isRestMet },
      isOneShort: mayTie && isRestMet && votes[n] * whole === amountOf(first.of) * part,
    }
  })
  const ranked = answers
    .map((_, n) => n)
    .filter((n) => !election.withdrawn?.includes(n))
    .sort(
      (one, other) => Number(votes[other] > votes[one]) - Number(votes[other] < votes[one]) || one - other,
    )
  const last = answers.length - 1
  const enough = ranked.filter(
    (n) => hasTurnout && weighed[n].isEnough && (!reopen || votes[n] > votes[last]),
  )
  const level =
    enough.length > seats && votes[enough[seats - 1]] === votes[enough[seats]] ? votes[enough[seats]] : null
  let elected = level === null ? enough.slice(0, seats) : enough.filter((n) => votes[n] > level)
  let runOff = enough.filter((n) => votes[n] === level)
  let tied = level !== null
  const isOpen = hasTurnout && enough.length === 0 && !(reopen && weighed[last].isEnough)
  if (method === 'single' && isOpen && votes[ranked[1]] > 0n) {
    const all = decidedIn(deciding)
    runOff = ranked.filter(
      (n) => votes[n] >= votes[ranked[1]] || (dropsLast && votes[n] > votes[ranked.at(-1)]),
    )
    // Whoever only draws level with re-opening the nominations is not elected, not even by lot.
    if (reopen && runOff.includes(last) && runOff.every((n) => votes[n] * BigInt(runOff.length) === all))
      runOff = []
    tied =
      runOff.length > 0 &&
      runOff.every(
        (n) => votes[n] * BigInt(runOff.length) === all && (isLevel || weighed[n].isOneShort === true),
      )
  }
  const isUnfilled = hasTurnout && elected.length < seats && runOff.length === 0
  const reopened =
    reopen &&
    isUnfilled &&
    votes[last] > 0n &&
    ranked.every((n) => elected.includes(n) || votes[n] <= votes[last])
  const withheld = withheldOf(rules, yes, papers, [...elected, ...runOff])
  const shown = (all) => all.map((one, n) => (withheld.includes(n) ? null : one))
  const counts = shown(weighed.map(({ of, needed }, n) => ({ yes: yes[n], no: no[n], of, needed })))
  let [drawn, stoodDown] = [[], []]
  const stage = () => ({
    ...{ ...common, tied, carried: elected.length === seats, tally: shown(yes), of: papers },
    ...{ yes: marked, no: 0, abstain: 0, blank: papers - marked, needed: 0, minimum: null },
    election: {
      ...{ elected, drawn, runOff, counts, ...(withheld.length > 0 && { withheld }) },
      ...(reopened && { reopened }),
      ...(stoodDown.length > 0 && { stoodDown }),
      ...((majority?.by === 'shares' || majority?.and) && { thresholds: shown(thresholds) }),
    },
  })
  const stages = [stage()]
  while (tied) {
    // The next stored stage tells whether a lot or a withdrawal came next.
    const next = (superseded?.[stages.length] ?? outcome).election
    const isLot = next.drawn.length > drawn.length
    const name = isLot ? next.drawn[drawn.length] : next.stoodDown?.[stoodDown.length]
    if (!runOff.includes(name)) break
    runOff = runOff.filter((n) => n !== name)
    if (isLot)
      [elected, drawn] = [
        [...elected, name],
        [...drawn, name],
      ]
    else stoodDown = [...stoodDown, name]
    if (!isLot && elected.length + runOff.length <= seats) elected = [...elected, ...runOff]
    tied = elected.length < seats
    if (!tied) runOff = []
    stages.push(stage())
  }
  return stages
}

/** The names whose votes the rules keep out of the result. `ahead`: those who are elected or level. */
function withheldOf(rules, yes, papers, ahead) {
  const showAll = rules.elections?.showAll ?? true
  const limit = showAll === true ? 0 : showAll ? neededOf(papers, showAll) : Infinity
  return yes.flatMap((votes, n) => (ahead.includes(n) || votes >= limit ? [] : [n]))
}

const byLot = ({ settled }) => settled.filter(({ by }) => by === 'lot')
const lotsOf = ({ ranked }) => byLot(ranked).map(({ picked }) => picked)

function electByRanks({ election, outcome, mode, manner }, { answers, read, common, shares }, rules) {
  const lots = lotsOf(outcome.election)
  // Papers without names weigh the same, and count as one each.
  const asked = { answers, election, ...(shares && mode !== 'secret' && !manner && { weights: shares.each }) }
  const counts = [countRanks(asked, read)]
  for (const [n, name] of lots.entries()) {
    if (!counts[n].tie?.among.includes(name)) break
    counts.push(countRanks(asked, read, lots.slice(0, n + 1)))
  }
  const isPerson = (n) => !election.reopen || n < answers.length - 1
  const firsts = sums(answers, read, 1)
  const marked = read.filter((ranks) => ranks.some(Boolean)).length
  const withheld = withheldOf(rules, firsts, read.length, [
    ...counts[0].elected.filter(isPerson),
    ...(counts[0].tie?.among ?? []),
  ])
  const shown = (all) => all.map((one, n) => (withheld.includes(n) ? null : one))
  return counts.map((ranked) => {
    const { tie } = ranked
    const elected = ranked.elected.filter(isPerson)
    return {
      ...{ ...common, tied: tie !== null, carried: elected.length === election.seats, tally: shown(firsts) },
      ...{
        of: read.length,
        yes: marked,
        no: 0,
        abstain: 0,
        blank: read.length - marked,
        needed: 0,
        minimum: null,
      },
      election: {
        ...{ elected, runOff: tie?.among ?? [], ranked },
        ...(elected.length < ranked.elected.length && { reopened: true }),
        drawn: byLot(ranked).flatMap((lot) => (lot.for === 'seat' ? [lot.picked] : [])),
        counts: shown(firsts.map((yes) => ({ yes, no: 0, of: marked, needed: 0 }))),
        ...(withheld.length > 0 && {
          withheld,
          ranked: { elected: ranked.elected, stages: [], settled: byLot(ranked), tie },
        }),
      },
    }
  })
}

const isSeatChange = (incident) => ['passedOver', 'reinstated'].includes(incident?.type)

/** Checks the successors of each winner who was passed over, and says who holds the seats in the end. */
function checkSeats({ polls }, counted, incidents) {
  const changes = incidents.filter(isSeatChange)
  return [...new Set(changes.map(({ item }) => item))].map((item) => {
    const at = polls.findIndex((poll) => poll.item === item && poll.decision?.outcome?.election)
    need(at >= 0, 'somebody is passed over who is in no election')
    const { question, answers, decision } = polls[at]
    const { election, tied } = decision.outcome
    const wrong = `in ${quoted(question)} a seat was not passed on by the rule`
    const placed = (names) => names.map((name) => answers.indexOf(name))
    const states = [{ seated: election.elected, gone: [], skipped: [], tied: tied ? election.runOff : [] }]
    for (const change of changes.filter((one) => one.item === item)) {
      const [before, name] = [states.at(-1), answers.indexOf(change.name)]
      if (change.type === 'reinstated') {
        need(states.pop().gone.at(-1) === name, wrong)
        continue
      }
      need(name >= 0 && !before.gone.includes(name), wrong)
      need([...before.seated, ...before.tied].includes(name) === !change.hadNoSeat, wrong)
      need(!change.hadNoSeat || !change.byRunOff, wrong)
      const [seated, gone] = [before.seated.filter((n) => n !== name), [...before.gone, name]]
      const byRunOff = placed(change.byRunOff ?? [])
      const holders = [...seated, ...byRunOff]
      const out = [...gone, ...placed(change.unavailable ?? []).filter((n) => n >= 0)]
      const stands = (n) => n >= 0 && !out.includes(n) && !decision.election.withdrawn?.includes(n)
      need(
        holders.length <= decision.election.seats && new Set(holders.filter(stands)).size === holders.length,
        wrong,
      )
      const found = change.hadNoSeat
        ? { successors: [], tied: before.tied, lots: [] }
        : refill(polls[at], counted[at].choices, {
            seated: holders,
            gone: out,
            picks: placed(change.lots),
          })
      found.successors.unshift(...byRunOff)
      const skipped = [...before.skipped, ...out]
      if (change.runOff) {
        need(seated.length + found.successors.length + found.tied.length === 0, wrong)
        found.runOff = bestOfRest(polls[at], counted[at].choices, change.hadNoSeat ? skipped : out)
      }
      need(
        Object.entries(found).every(([field, names]) => same(names, placed(change[field]))),
        wrong,
      )
      states.push({ seated: [...seated, ...found.successors], gone, skipped, tied: found.tied })
    }
    const names = states.at(-1).seated.map((n) => quoted(answers[n]))
    return `${quoted(question)}: after passing over, the seats are held by ${names.join(', ') || 'nobody'}`
  })
}

/** Checks that nobody holds two offices if the terms say so, and that nobody else was passed over for that. */
function checkOneOffice({ polls, long }, incidents) {
  const offices = polls
    .filter(({ decision }) => decision?.outcome?.election)
    .map(({ item, question, answers, decision }) => {
      const { elected, runOff } = decision.outcome.election
      return {
        item,
        question,
        elected: elected.map((n) => answers[n]),
        hadTie: runOff.length > 0,
        passed: [],
      }
    })
  const holders = ({ elected, passed }) =>
    [...elected, ...passed.flatMap(({ successors }) => successors)].filter((name) =>
      passed.every((one) => one.name !== name),
    )
  const holds = (office, name) => holders(office).some((one) => one.toLowerCase() === name.toLowerCase())
  const isShown = ({ name, office }, at) =>
    offices.slice(0, at).some((one) => one.question === office && holds(one, name))
  const isRunOff = incidents.some(({ type }) => type === 'runOff')
  for (const change of incidents.filter(isSeatChange)) {
    const at = offices.findIndex(({ item }) => item === change.item)
    if (change.type === 'reinstated') {
      offices[at].passed.pop()
      continue
    }
    offices[at].passed.push(change)
    offices[at].hadTie ||= (change.runOff ?? change.tied).length > 0
    if (change.cause !== 'otherOffice') continue
    need(
      long.terms.oneOffice,
      'somebody is passed over for another office, though the terms have no such rule',
    )
    need(
      change.heldIn === undefined
        ? isShown(change, at)
        : isRunOff || offices.slice(0, at).some(({ hadTie }) => hadTie),
      `${quoted(change.name)} is passed over without holding an earlier office`,
    )
  }
  if (!long?.terms.oneOffice) return []
  const unproven = offices.flatMap((office, at) => {
    for (const name of holders(office))
      need(!offices.slice(0, at).some((one) => holds(one, name)), `${quoted(name)} holds two offices`)
    return office.passed.filter((one) => one.cause === 'otherOffice' && !isShown(one, at))
  })
  return [
    'Nobody holds two offices',
    ...unproven.map(
      ({ name, office }) =>
        `Not shown by these minutes: that ${quoted(name)} holds the office ${quoted(office)}`,
    ),
  ]
}

/** Who is in the run-off for a single seat, without those who are `out`. */
function bestOfRest(poll, choices, out) {
  const { method, seats, reopen, dropsLast, withdrawn = [] } = poll.decision.election
  if (seats !== 1 || !['single', 'limited'].includes(method)) return []
  const [all] = decideAll(poll, choices, {}, false)
  const votes = all.tally.map((heads, n) =>
    amountOf(String(all.election.thresholds?.[n][0].yes ?? all.shares?.tally[n] ?? heads)),
  )
  const rest = [...votes.keys()].filter((n) => !out.includes(n) && !withdrawn.includes(n))
  const aheadOf = (n) => rest.filter((other) => votes[other] > votes[n]).length
  if (reopen && aheadOf(votes.length - 1) === 0) return []
  return rest.filter((n) => aheadOf(n) < 2 || (dropsLast && rest.some((other) => votes[other] < votes[n])))
}

/** Fills the free seats with the next in line. `picks` are the lots that the minutes state. */
function refill(poll, choices, { seated, gone, picks }) {
  const { answers, decision } = poll
  const { election, outcome, mode } = decision
  const found = { successors: [], tied: [], lots: [] }
  if (outcome.election.reopened) return found
  const withdrawn = [...(election.withdrawn ?? []), ...gone]
  const isWaiting = (n) => ![...seated, ...withdrawn, ...found.successors].includes(n)
  const draws = (among) =>
    !election.openTie && among.includes(picks[found.lots.length]) && found.lots.push(picks[found.lots.length])
  const free = election.seats - seated.length
  let [line, levelOf, open] = [[], null, []]
  const read = choices.filter(Boolean)
  const weights = isWeighed(decision) && mode !== 'secret' ? weightsOf(poll, read).each : []
  if (election.method === 'borda') {
    const { order, points } = countRanks({ answers, election, weights }, read)
    line = order
    levelOf = (n) => points[n]
  } else if (isRanked(election)) {
    do {
      const { elected, stages, tie } = countRanks(
        { answers, election: { ...election, withdrawn }, weights },
        read,
        found.lots,
        seated,
      )
      const stageOf = (n) => stages.findIndex((stage) => stage.elected.includes(n))
      line = elected
      levelOf = (n) => (stages.length > 0 ? `${stageOf(n)} ${stages[stageOf(n)].votes[n]}` : n)
      open = tie && line.filter(isWaiting).length < free ? tie.among : []
    } while (draws(open))
  } else {
    // With a seat for each, the count elects all who have enough votes, in their order.
    const roomy = { ...decision, election: { ...election, seats: answers.length } }
    const [all] = decideAll({ ...poll, decision: roomy }, choices, {}, false)
    line = all.election.elected
    levelOf = (n) => all.election.thresholds?.[n][0].yes ?? all.shares?.tally[n] ?? all.tally[n]
  }
  while (found.successors.length < free) {
    const next = line.filter(isWaiting).filter((n, _, [first]) => levelOf(n) === levelOf(first))
    if (next.length === 0) return { ...found, tied: open }
    if (election.reopen && next.includes(answers.length - 1)) break
    if (found.successors.length + next.length <= free) found.successors.push(...next)
    else if (draws(next)) found.successors.push(found.lots.at(-1))
    else return { ...found, tied: next }
  }
  return found
}

function verdictOf(answers, { election, winner, carried, tiebreak, thresholds, yes, of, assent }) {
  if (assent) return 'adopted without objection'
  if (election) {
    const names = election.elected.map(
      (n) => `${quoted(answers[n])}${election.drawn.includes(n) ? ' (by lot)' : ''}`,
    )
    const gone = election.stoodDown?.map((n) => quoted(answers[n])).join(', ')
    return names.length > 0
      ? `elected: ${names.join(', ')}${gone ? `; withdrew after a tie: ${gone}` : ''}${carried ? '' : '; not every seat is filled'}`
      : 'nobody is elected'
  }
  if (winner !== null) return `chosen: ${quoted(answers[winner])}`
  const tie = tiebreak ? `, the tie decided by ${tiebreak.by === 'lot' ? 'lot' : 'the chair'}` : ''
  const each = thresholds?.map((one) => `${one.yes} of ${one.of} ${one.by} (${one.met ? 'met' : 'not met'})`)
  return `${carried === null ? 'tied' : carried ? 'carried' : 'not carried'}: ${each?.join(', ') ?? `${yes} of ${of}`}${tie}`
}

/** Checks that a proxy holder who is no member had no votes but those that were given to them. */
function checkGuestHolder({ id, name, principals }, { rules, polls, mandates, incidents = [] }) {
  const who = `${quoted(name)} is no member, and`
  const isExcepted =
    principals.length > 0 &&
    principals.every((principal) =>
      incidents.some((one) => one.type === 'proxyException' && one.member === principal.id),
    )
  need(rules.mandates.guests === true || isExcepted, `${who} the rules let only members hold proxies`)
  const needProxy = (member) =>
    need(
      mandates.some(({ principal, holder }) => holder === name && principal === member.name),
      `${who} had a vote without a proxy for it`,
    )
  for (const member of principals) needProxy(member)
  for (const { electors = [], votes } of polls) {
    for (const elector of electors) {
      need(elector.id !== id, `${who} had a vote of their own`)
      if (elector.holder === name) needProxy(elector)
    }
    for (const vote of votes ?? []) if (vote.by === name) needProxy(vote)
  }
  return `${who} had only the votes of ${principals.map((one) => quoted(one.name)).join(', ')}`
}

const questionsOf = (polls) => polls.map(({ question }) => quoted(question)).join(', ')

function limitsOf({ format, polls, long }, covered) {
  if (format === 'plenum-minutes-1')
    return [
      'Not proven by plenum-minutes-1: terms, roll, proxies, single votes, agenda and attendance. A digest covers only the lines of its record',
    ]
  const bare = polls.filter((poll) => poll.ending !== null && !covered.has(poll))
  return [
    ...(long?.archive
      ? [
          `Not checked: whether the totals are the result of the archive whose last hash is ${long.archive.hash}`,
        ]
      : []),
    ...polls.flatMap((poll) => (poll.totals?.post ? postalLimit(postalCountOf(long), poll) : [])),
    ...(long?.archive?.proofs
      ? [`Not checked: the signatures and proofs in the file whose SHA-256 is ${long.archive.proofs.hash}`]
      : []),
    ...(bare.length > 0
      ? [
          `Not proven, as the record has no fingerprint: terms, roll, proxies and single votes of ${questionsOf(bare)}`,
        ]
      : []),
    ...(covered.has('all')
      ? []
      : ['Not proven, as the chair has not finished this record: agenda, attendance, offices and times']),
  ]
}

/** Names each paper with its hash. Those that voters were told of must be listed as added. */
function checkPapers({ papers = [], long }) {
  for (const { file, sha256: hash } of long?.incidents.filter(({ type }) => type === 'paperAdded') ?? [])
    need(
      papers.some((one) => one.added && one.name === file && one.sha256 === hash),
      `the paper ${quoted(file)} was added during the vote, and is not listed so`,
    )
  return papers.map(({ name, sha256: hash }) => {
    need(/^[0-9a-f]{64}$/.test(hash), `the paper ${quoted(name)} has no hash`)
    return `The paper ${quoted(name)} has the SHA-256 ${hash}`
  })
}

function findDigest({ facts, lines, notes }, covered, digest, versions) {
  if (digest === undefined)
    return ['Not checked: whether this is the record that members saw. Give a digest that one has kept']
  const letters = digest.toLowerCase().replace(/[^0-9a-f]/g, '')
  const isIt = (hash) => letters.length >= 32 && hash?.startsWith(letters)
  const version = versions.findIndex(isIt) + 1
  if (version === versions.length) return [`${digest} is the digest of these minutes`]
  const editsSince = notes.filter(({ kind }) => kind === 'writeup').slice(version - 1)
  if (version > 0)
    return [
      `${digest} is the digest of version ${version} of these minutes`,
      editsSince.some(hasWording)
        ? 'That version has the same counts, but the words of a decision were restated since'
        : 'That version has the same decisions, but its reports were changed since',
    ]
  const seal = facts.seals.find(({ hash }) => isIt(hash))
  need(seal || !isIt(facts.previous), `${digest} is only the digest of minutes that these claim to replace`)
  need(seal, `neither these minutes nor their record have the digest ${digest}`)
  const last = lines.findIndex(({ id }) => id === seal.line)
  const isCovered = (what) => covered.get(what) <= last
  const later = questionsOf(facts.polls.filter((poll) => !isCovered(poll)))
  const left = [
    later,
    !isCovered('opening') && 'rules and roll',
    facts.polls.some(({ annulled }) => annulled) && 'annulments',
    facts.polls.some(({ decision }) => decision?.outcome?.declared) && 'demands for a count',
    'agenda, attendance, offices and times',
  ].filter(Boolean)
  return [
    `${digest} is the digest of the record up to line ${seal.line}`,
    ...(isCovered('all') ? [] : [`That digest does not cover the facts of: ${left.join('; ')}`]),
  ]
}

if (process.argv[1] && import.meta.url === pathToFileURL(realpathSync(process.argv[1])).href)
  run(
    'node verify-minutes.mjs FILE [DIGEST] [--key KEY] [--code CODE]',
    ['digest', 'key', 'code'],
    (text, given) => checkMinutes(text, given.digest, given),
  )
