#!/usr/bin/env node
// Checks the published ballots of a secret vote, as docs/clients/verifying-ballots.md describes them: node verify-ballots.mjs FILE [CODE] [--key KEY]
// It is written from that description, and shares no code with Plenum. Sceptics can read it, or write their own.
// It exits with 0 if everything is right, 1 if something is not, 2 if the file is not a list of ballots.
import { createDecipheriv, createECDH, createHash, createPublicKey, hkdfSync, verify } from 'node:crypto'
import { openSync, readSync, realpathSync } from 'node:fs'
import process from 'node:process'
import { pathToFileURL } from 'node:url'
import { parseArgs } from 'node:util'

/** Returns the report on a ballot list and the exit status. `code` identifies a ballot to look for; `key` is the
 * expected key of the papers. */
export function checkList(text, code, key) {
  let list
  try {
    list = JSON.parse(text)
  } catch {
    list = null
  }
  if (!['plenum-ballots-1', 'plenum-ballots-2'].includes(list?.format))
    return { status: 2, lines: ['this is no list of ballots'] }
  try {
    checkForm(list)
    checkBallots(list)
    const choices = readChoices(list)
    checkSums(list, choices)
    need(
      list.root === undefined || list.root === rootOf(list),
      'ballots and papers have another root than the list names',
    )
    need(key === undefined || isKey(list.key, key), `the papers are not signed by the key ${key}`)
    const found = code === undefined ? [] : [findBallot([{ list, choices }], code)]
    return { status: 0, lines: [...describe(list, choices, key), ...found], choices }
  } catch (error) {
    return { status: 1, lines: [`WRONG: ${error.message}`] }
  }
}

/** Like `checkList`, for the file that a page saves if its ballots are missing; null for any other file. `key` is the
 * expected key of the stamps. */
export function checkMissing(text, code, key) {
  let ballots
  try {
    ballots = JSON.parse(text)
    need(Array.isArray(ballots) && [ballots[0].stamp, ballots[0].stampKey].every(isLine))
  } catch {
    return null
  }
  try {
    const lines = ballots.map((ballot) => {
      const { meeting, poll, pk, stampKey } = ballot
      const name = `ballot ${codeOf(pk)}`
      need(isCount(meeting) && isCount(poll), 'a number is missing')
      need(isStamped(ballot, ballot, publicKey(stampKey, 'ed25519')), `${name} has no stamp of the urn`)
      need(key === undefined || isKey(stampKey, key), `${name} is not stamped by the key ${key}`)
      const by = `${short(keyHash({ key: stampKey }))}${key ? ', as expected' : ': is it that of the record?'}`
      return `Poll ${poll} of meeting ${meeting}: ${name} was stamped by key ${by}`
    })
    const letters = code?.toUpperCase().replace(/[^A-Z2-7]/g, '')
    need(code === undefined || ballots.some(({ pk }) => codeOf(pk) === letters), `there is no ballot ${code}`)
    return {
      status: 0,
      lines: [
        ...lines,
        'Not proven by this file alone: that a ballot is missing. Look for it in the minutes',
      ],
    }
  } catch (error) {
    return { status: 1, lines: [`WRONG: ${error.message}`] }
  }
}

function stampedLines({ meeting, poll }, { pk, prefix, paper, countersigned = [], choice, signature }) {
  return ['plenum-stamp-1', meeting, poll, pk, prefix, paper, choice ?? 'blank', signature, ...countersigned]
}

const isStamped = (vote, ballot, key) =>
  verify(null, sha256(stampedLines(vote, ballot).join('\n')), key, bytes(ballot.stamp, 64))

/** The Merkle Tree Hash of RFC 9162, 2.1.1, for at least one leaf. */
function treeHash(leaves) {
  if (leaves.length === 1) return sha256(Buffer.concat([Buffer.of(0), leaves[0]]))
  let half = 1
  while (half * 2 < leaves.length) half *= 2
  return sha256(Buffer.concat([Buffer.of(1), treeHash(leaves.slice(0, half)), treeHash(leaves.slice(half))]))
}

function leavesOf(entries) {
  const groups = Array.from({ length: Math.max(1, Math.floor(entries.length / 64)) }, () => [])
  for (const hash of entries.map((lines) => sha256(lines.join('\n'))).sort((a, b) => a.compare(b)))
    groups[hash.readUInt32BE() % groups.length].push(hash)
  return groups.map((hashes) => Buffer.concat(hashes))
}

/** The root of a list's ballots and papers, as the record writes it. */
export function rootOf(list) {
  const { meeting, poll, ballots, papers, tellers = [] } = list
  const head = treeHash([
    ...leavesOf(ballots.map((ballot) => [...stampedLines(list, ballot), ...tellers.map(({ key }) => key)])),
    ...leavesOf(papers.map(({ id }) => ['plenum-drawn-1', meeting, poll, id])),
  ])
  const text = ['plenum-list-1', meeting, poll, ballots.length, papers.length, head.toString('hex')].join(
    '\n',
  )
  return sha256(text).toString('hex').match(/.{4}/g).join('-')
}

const short = (hash) => hash.slice(0, 32).replace(/(.{4})(?=.)/g, '$1-')

function describe(list, choices, expected) {
  const { ballots, papers, electors, answers, tally, blank, against, tellers = [], unread } = list
  return [
    list.perPaper
      ? `${ballots.length} ballots are right; ${papers.length} papers were given out, one for every ${list.perPaper} shares; ${electors} members could vote`
      : `${ballots.length} ballots are right; ${papers.length} had a paper, ${electors} could vote`,
    ...answers.map((answer, n) => {
      const no = against?.[n] ? `, against: ${against[n]}` : ''
      return `${tally[n]}  ${JSON.stringify(answer)}${no}`
    }),
    `${blank}  blank`,
    ...(unread ? [`${unread}  void: they cannot be read`] : []),
    ...(list.onPaper
      ? [`${Number(list.onPaper)} more votes were cast on paper: the minutes have the whole result`]
      : []),
    ...(isRanked(list.election) && !list.onPaper ? [describeRanks(list, choices)] : []),
    `The papers were signed by key ${short(keyHash(list))}${expected ? ', as expected' : ': is it that of the record?'}`,
    ...tellers.map(
      ({ name, key, signs }) =>
        `They were sealed${signs ? ', and their papers signed,' : ''} with key ${short(sha256(signs ? `${key}\n${signs}` : key).toString('hex'))} of ${JSON.stringify(name)}: is that in the record too?`,
    ),
    ...(list.root ? [`Ballots and papers have the root ${list.root}: is it that of the record?`] : []),
    'Not proven by the list alone: that no ballot is missing, who had a paper, and what was decided',
  ]
}

/** Says how the ballot with this code is counted, in whichever of the lists it is. */
export function findBallot(lists, code) {
  const letters = code.toUpperCase().replace(/[^A-Z2-7]/g, '')
  for (const { list, choices } of lists) {
    const found = list.ballots.findIndex(({ pk }) => codeOf(pk) === letters)
    if (found >= 0) return `Ballot ${code}: ${words(list, choices[found])}`
  }
  throw new Error(`there is no ballot ${code}`)
}

/** Whether a key is the expected one, which is given by the beginning of its hash, or in Base64. */
export function isKey(key, expected) {
  const letters = expected.toLowerCase().replace(/[\s-]/g, '')
  if (/^[0-9a-f]{16,64}$/.test(letters)) return keyHash({ key }).startsWith(letters)
  return bytes(key).equals(Buffer.from(expected.replace(/-----[A-Z ]+-----|\s/g, ''), 'base64'))
}

function words({ answers, election }, choice) {
  if (choice === undefined) return 'void'
  if (!Array.isArray(choice)) return choice === null ? 'blank' : JSON.stringify(answers[choice])
  const how = (mark) => (isRanked(election) ? ` rank ${mark}` : mark < 0 ? ' no' : '')
  const marked = answers.flatMap((name, n) => (choice[n] ? `${JSON.stringify(name)}${how(choice[n])}` : []))
  return marked.join(', ') || 'blank'
}

function need(isSo, what) {
  if (!isSo) throw new Error(what)
}

const isCount = (value) => Number.isSafeInteger(value) && value >= 0
const methods = ['single', 'limited', 'approval', 'each']
const isLine = (text) => typeof text === 'string' && !text.includes('\n')
const sha256 = (data) => createHash('sha256').update(data).digest()

/** Decodes base64url without padding. `length` is the required number of bytes. */
function bytes(text, length) {
  need(typeof text === 'string', 'a value is missing')
  const read = Buffer.from(text, 'base64url')
  need(read.toString('base64url') === text, `${text.slice(0, 20)}... is not written as it should be`)
  need(length === undefined || read.length === length, `${text.slice(0, 20)}... has another length`)
  return read
}

function checkForm(list) {
  const { meeting, poll, question, answers, electors, papers, ballots, tally, blank, election, tellers } =
    list
  need([meeting, poll, electors, blank].every(isCount), 'a number is missing')
  need(isLine(question), 'the question is missing')
  need(Array.isArray(answers) && answers.length > 0 && answers.every(isLine), 'the answers are missing')
  need(Array.isArray(tally) && tally.every(isCount), 'the result is missing')
  need(Array.isArray(papers) && Array.isArray(ballots), 'papers or ballots are missing')
  const isKnown = methods.includes(election?.method) || isRanked(election)
  const readings = [undefined, 'last', 'no-opinion']
  const isElection =
    isKnown && isCount(election.seats) && election.seats > 0 && readings.includes(election.unranked)
  need(election === undefined || isElection, 'it is not said how persons are elected')
  need([undefined, 'heads', 'shares'].includes(election?.by), 'it is not said what is counted')
  const { perPaper } = list
  need(
    perPaper === undefined || (isLine(perPaper) && /^\d+(\.\d+)?$/.test(perPaper)),
    'the shares on a paper are damaged',
  )
  const isSecond =
    perPaper !== undefined ||
    (election?.by ?? election?.reopen ?? election?.dropsLast ?? election?.leastCast) !== undefined
  need(isSecond === (list.format === 'plenum-ballots-2'), 'the list is not of the format that it names')
  const isTeller = ({ name, key, opens }) =>
    typeof name === 'string' && bytes(key, 65)[0] === 4 && (opens === null || bytes(opens, 32))
  need(tellers === undefined || tellers.every(isTeller), 'a teller has no key')
  const signing = (tellers ?? []).filter(({ signs }) => signs !== undefined).length
  need(signing === 0 || signing === tellers.length, 'a teller has no key that signs papers')
  need(
    papers.every((one) => isCount(one?.id) && typeof one.name === 'string'),
    'a paper has no name',
  )
}

function publicKey(text, type) {
  const key = createPublicKey({ key: bytes(text), format: 'der', type: 'spki' })
  need(key.asymmetricKeyType === type, `a key is not of the kind ${type}`)
  return key
}

const keyHash = ({ key }) => sha256(bytes(key)).toString('hex')

/** The first 40 bits of the hash, five for each letter. */
function codeOf(pk) {
  const number = sha256(String(pk)).readUIntBE(0, 5)
  const letter = (n) => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'[Math.floor(number / 32 ** n) % 32]
  return [7, 6, 5, 4, 3, 2, 1, 0].map(letter).join('')
}

/** An election's choice has a number per name: its rank, or 1 for a mark, 0 for none, and -1 for a no. */
export function isChoice({ answers, election }, choice) {
  if (typeof choice === 'string') return false
  if (!election) return choice === null || (isCount(choice) && choice < answers.length)
  if (!Array.isArray(choice) || choice.length !== answers.length) return false
  const { method, seats } = election
  if (isRanked(election)) return areRanks(method, choice)
  const maxMarks = { single: 1, limited: seats, approval: answers.length, each: answers.length }[method]
  const known = method === 'each' ? [1, 0, -1] : [1, 0]
  return (
    choice.every((mark) => known.includes(mark)) && choice.filter((mark) => mark !== 0).length <= maxMarks
  )
}

function checkBallots(list) {
  const { meeting, poll, question, answers, ballots, election } = list
  const stamps = publicKey(list.stampKey, 'ed25519')
  const signers = (list.tellers ?? []).flatMap(({ signs }) => signs ?? [])
  const signing = [list.key, ...signers].map((key) => publicKey(key, 'rsa'))
  const hash = keyHash(list)
  let last = ''
  for (const ballot of ballots) {
    const { pk, prefix, paper, countersigned = [], choice, signature } = ballot
    const name = `ballot ${codeOf(pk)}`
    const point = bytes(pk, 65)
    need(point[0] === 4, `${name} has no key`)
    if (list.tellers) bytes(choice, 65 + sealedLength * list.tellers.length)
    else need(isChoice(list, choice), `${name} has no answer`)

    const onPaper = Buffer.from(['plenum-paper-1', meeting, poll, hash, ...signers, pk].join('\n'))
    const signatures = [paper, ...countersigned]
    const isBy = (key, n) => {
      const pss = { key, padding: 6, saltLength: 48 }
      return verify('sha384', Buffer.concat([bytes(prefix, 32), onPaper]), pss, bytes(signatures[n], 256))
    }
    need(signatures.length === signing.length && signing.every(isBy), `${name} is on no paper of this vote`)

    const chosen = choice === null ? 'blank' : choice
    const begin = [election ? 'plenum-election-1' : 'plenum-ballot-1', meeting, poll, pk, chosen]
    const how = election ? [[election.method, election.unranked ?? []].flat().join(' '), election.seats] : []
    const cast = Buffer.from([...begin, ...how, question, ...answers].join('\n'))
    const [x, y] = [point.toString('base64url', 1, 33), point.toString('base64url', 33)]
    const own = createPublicKey({ key: { kty: 'EC', crv: 'P-256', x, y }, format: 'jwk' })
    const isSigned = verify('sha256', cast, { key: own, dsaEncoding: 'ieee-p1363' }, bytes(signature, 64))
    need(isSigned, `${name} was not signed by who had the paper`)

    need(isStamped(list, ballot, stamps), `${name} has no stamp of the urn`)

    const order = sha256(pk).toString('hex')
    need(order > last, `${name} is there twice, or not in its place`)
    last = order
  }
}

const [choiceLength, sealedLength] = [96, 96 + 32 + 16]

/** Returns each ballot's choice, or undefined if it is void: invalid, or not the same for all tellers. */
function readChoices(list) {
  const { ballots, tellers } = list
  if (!tellers) return ballots.map(({ choice }) => choice)
  const pairs = tellers.filter(({ opens }) => opens !== null)
  need(
    pairs.every(({ key, opens }) => ownKey(bytes(opens)).getPublicKey('base64url') === key),
    'a key is not that of its teller',
  )
  need(pairs.length > 0 || ballots.length === 0, 'there is no key that opens the urn')
  return ballots.map((ballot) => {
    try {
      return openBallot(list, pairs[0], ballot)
    } catch {
      return undefined
    }
  })
}

function ownKey(number) {
  const ecdh = createECDH('prime256v1')
  ecdh.setPrivateKey(number)
  return ecdh
}

/** Throws, or returns undefined, if the ballot cannot be read. */
function openBallot(list, { key, opens }, { pk, choice }) {
  const { meeting, poll, tellers, election } = list
  const sealed = bytes(choice)
  const once = sealed.subarray(0, 65)
  const openPart = (n, own, other) => {
    const part = sealed.subarray(65 + n * sealedLength, 65 + (n + 1) * sealedLength)
    const info = ['plenum-seal-1', meeting, poll, pk, once.toString('base64url'), tellers[n].key].join('\n')
    const common = hkdfSync('sha256', ownKey(own).computeSecret(other), '', info, 32)
    const cipher = createDecipheriv('aes-256-gcm', Buffer.from(common), Buffer.alloc(12))
    cipher.setAuthTag(part.subarray(-16))
    return Buffer.concat([cipher.update(part.subarray(0, -16)), cipher.final()])
  }
  const content = openPart(
    tellers.findIndex((one) => one.key === key),
    bytes(opens),
    once,
  )
  // With the key that sealed the ballot, anybody can check what each teller would read.
  const own = content.subarray(choiceLength)
  const isSame = (teller, n) => openPart(n, own, bytes(teller.key)).equals(content)
  if (!ownKey(own).getPublicKey().equals(once) || !tellers.every(isSame)) return undefined
  const text = content.toString('latin1', 0, choiceLength)
  const numbers = text.split(',').map(Number)
  const read = text.startsWith('blank') ? null : election ? numbers : numbers[0]
  const isRight = isChoice(list, read) && String(read ?? 'blank').padEnd(choiceLength) === text
  return isRight ? read : undefined
}

function checkSums(list, choices) {
  const { answers, ballots, papers, electors, tally, blank, election, against, tellers, unread } = list
  const names = new Set(papers.map(({ id }) => id)).size
  need(names === papers.length || list.perPaper, 'somebody has two papers')
  need(ballots.length <= papers.length, 'there are more ballots than papers')
  need(names <= electors, 'there are more papers than there were voters')
  const read = choices.filter((choice) => choice !== undefined)
  const lost = choices.length - read.length
  need(
    tellers ? unread === lost : unread === undefined,
    'the void ballots are not as many as the result says',
  )
  const count = (isSo) => read.filter(isSo).length
  const [yes, no, none] = election
    ? [(n) => (marks) => marks[n] === 1, (n) => (marks) => marks[n] === -1, (marks) => !marks.some(Boolean)]
    : [(n) => (choice) => choice === n, null, (choice) => choice === null]
  const isRight = (sums, isVote) =>
    Array.isArray(sums) && sums.length === answers.length && sums.every((sum, n) => sum === count(isVote(n)))
  need(isRight(tally, yes), 'the result is not that of the ballots')
  need(no ? isRight(against, no) : against === undefined, 'the votes against are not those of the ballots')
  need(count(none) === blank, 'the blank ballots are not as many as the result says')
}

// Ranked counts, as docs/reference/counting.md describes them. Votes are whole numbers of their last decimal.

const total = (numbers) => numbers.reduce((sum, one) => sum + one, 0n)
const least = (numbers) => numbers.reduce((one, other) => (other < one ? other : one))
const most = (numbers) => numbers.reduce((one, other) => (other > one ? other : one))
const having = (best, among, votes) => {
  const wanted = best(among.map((n) => votes[n]))
  return among.filter((n) => votes[n] === wanted)
}

const million = 10n ** 6n

/** Writes a whole number of 10^-`places` with a point. */
function withPoint(amount, places) {
  const whole = 10n ** BigInt(places)
  return places === 0 ? String(amount) : `${amount / whole}.${String(amount % whole).padStart(places, '0')}`
}

/** Counts the ranks in `choices`, as far as `lots` settle the ties. `weights` are millionths of a vote, by default one vote each. */
export function countRanks({ answers, election: asked, weights = [] }, choices, lots = [], seated = []) {
  // With a seat to spare, re-opening the nominations could keep nobody out.
  const most = asked.reopen ? Math.max(1, answers.length - 1 - (asked.withdrawn?.length ?? 0)) : Infinity
  const election = { ...asked, seated, seats: Math.min(asked.seats, most) }
  const piles = new Map()
  for (const [n, ranks] of choices.entries())
    if (ranks)
      piles.set(String(ranks), {
        ranks,
        times: (piles.get(String(ranks))?.times ?? 0n) + (weights[n] ?? million),
      })
  // The count has as many more decimals as the piles need.
  const stepAt = (places) => million / 10n ** BigInt(places)
  const decimals = [0, 1, 2, 3, 4, 5, 6].find((places) =>
    [...piles.values()].every(({ times }) => times % stepAt(places) === 0n),
  )
  const names = answers.map((_, n) => n)
  const standing = names.filter((n) => !election.withdrawn?.includes(n))
  const papers = [...piles.values()]
    .map(({ ranks, times }) => ({ times, ranks: ranks.map((rank, n) => (standing.includes(n) ? rank : 0)) }))
    .filter(({ ranks, times }) => times > 0n && ranks.some(Boolean))
    .map(({ ranks, times }) => {
      const order = names.filter((n) => ranks[n] > 0).sort((one, other) => ranks[one] - ranks[other])
      return { ranks, times: times / stepAt(decimals), order }
    })
  const count = (supposed) => {
    /** @type {{ elected: number[], stages: object[], settled: object[], tie: { for: string, among: number[] } | null }} */
    const found = { elected: [], stages: [], settled: [], tie: null }
    const picks = [...lots.map((n) => ['lot', n]), ...supposed.map((n) => ['order', n])]
    rankedCounts[election.method]({ ...election, names, standing, papers, decimals, found, picks })
    return found
  }
  const stopped = count([])
  if (!stopped.tie || stopped.tie.for === 'seat') return stopped
  // No lot is needed if each way in which the lots could fall elects the same people.
  let trials = Math.min(500, Math.max(8, Math.floor(200_000 / papers.length)))
  const endsOf = (supposed, { among }) =>
    among.flatMap((n) => {
      if (trials-- <= 0) return []
      const tried = count([...supposed, n])
      return tried.tie ? endsOf([...supposed, n], tried.tie) : [tried]
    })
  const ends = endsOf([], stopped.tie)
  const isIdle = trials >= 0 && ends.every(({ elected }) => ends[0].elected.every((n) => elected.includes(n)))
  return isIdle ? ends[0] : stopped
}

/** Picks one of those who are level, by the latest stage at which they differed or by the next lot; else null. */
function pick({ found, picks }, what, among, history = []) {
  if (among.length === 1) return among[0]
  let level = among
  for (const votes of [...history].reverse())
    level = having(what === 'exclusion' ? least : most, level, votes)
  const [by, picked = null] = level.length === 1 ? ['earlier-stage', level[0]] : (picks.shift() ?? [])
  if (picked === null) found.tie = { for: what, among: level }
  else found.settled.push({ for: what, among: level.length === 1 ? among : level, by, picked })
  return picked
}

/** Picks whom to exclude. Those without votes go in the order of the paper, if all of them have to go. */
function pickLast(count, among, hopeful, history) {
  const spare = hopeful.length - (count.seats - count.found.elected.length)
  if (among.length < 2 || among.length > spare || among.some((n) => history.at(-1)[n] > 0n))
    return pick(count, 'exclusion', among, history)
  count.found.settled.push({ for: 'exclusion', among, by: 'order', picked: among[0] })
  return among[0]
}

/** Elects who has the quota, or all if no more stand than there are seats. Notes the stage, and returns who is left. */
function endStage({ found, seats, papers, decimals }, hopeful, { votes, quota, places, ...step }) {
  const areLast = papers.length > 0 && hopeful.length <= seats - found.elected.length
  const elected = hopeful.filter((n) => areLast || votes[n] >= quota)
  elected.sort((one, other) => Number(votes[other] > votes[one]) - Number(votes[other] < votes[one]))
  const whole = 10n ** BigInt(places)
  const written = (amount) => withPoint(amount, places + decimals)
  const exhausted = written(total(papers.map(({ times }) => times)) * whole - total(votes))
  found.stages.push({ ...step, votes: votes.map(written), exhausted, quota: written(quota), elected })
  found.elected.push(...elected)
  return hopeful.filter((n) => !elected.includes(n))
}

/** A recount excludes nobody who keeps their seat, as long as any other is left. */
const excludable = ({ seated }, hopeful) =>
  hopeful.every((n) => seated.includes(n)) ? hopeful : hopeful.filter((n) => !seated.includes(n))

function scottish(count) {
  const { names, seats, found } = count
  const whole = 100_000n
  const papers = count.papers.map((paper) => ({ ...paper, value: whole, holder: paper.order[0] }))
  const quota = (total(papers.map(({ times }) => times)) / BigInt(seats + 1) + 1n) * whole
  const history = []
  const kept = names.map(() => 0n)
  let [hopeful, step, candidate] = [count.standing, 'first', null]
  for (;;) {
    const votes = [...kept]
    for (const { holder, value, times } of papers) if (holder !== undefined) votes[holder] += value * times
    history.push(votes)
    hopeful = endStage(count, hopeful, { step, candidate, votes, quota, places: 5 })
    if (papers.length === 0 || found.elected.length >= seats || hopeful.length === 0) return
    const over = names.filter((n) => votes[n] > quota)
    step = over.length > 0 ? 'surplus' : 'exclusion'
    const giver =
      step === 'surplus'
        ? pick(count, step, having(most, over, votes), history)
        : pickLast(count, having(least, excludable(count, hopeful), votes), hopeful, history)
    if (giver === null) return
    const left = hopeful.filter((n) => n !== giver)
    if (step === 'surplus') kept[giver] = quota
    for (const paper of papers.filter(({ holder }) => holder === giver)) {
      paper.holder = paper.order.find((n) => left.includes(n))
      if (step === 'surplus') paper.value = (paper.value * (votes[giver] - quota)) / votes[giver]
    }
    hopeful = left
    candidate = giver
  }
}

function meek(count) {
  const { names, seats, papers, found } = count
  const whole = 1_000_000_000n
  const up = (amount, by) => (amount + by - 1n) / by
  const keep = names.map(() => whole)
  const shareOut = () => {
    const votes = names.map(() => 0n)
    for (const { order, times } of papers)
      for (let [at, left] = [0, whole]; at < order.length && left > 0n; at++) {
        const share = up(left * keep[order[at]], whole)
        votes[order[at]] += share * times
        left -= share
      }
    return votes
  }
  const balance = (hopeful) => {
    for (let before = Infinity; ;) {
      const votes = shareOut()
      const quota = total(votes) / BigInt(seats + 1) + 1n
      const surplus = most([0n, total(found.elected.map((n) => votes[n] - quota))])
      if (surplus < 1000n || surplus >= before || hopeful.some((n) => votes[n] >= quota))
        return { votes, quota, surplus }
      for (const n of found.elected)
        keep[n] = least([whole, up(up(keep[n] * quota, whole) * whole, votes[n])])
      before = surplus
    }
  }
  const history = []
  let [hopeful, step] = [count.standing, { step: 'first', candidate: null }]
  for (;;) {
    const { votes, quota, surplus } = balance(hopeful)
    hopeful = endStage(count, hopeful, { ...step, votes, quota, places: 9 })
    if (papers.length === 0 || found.elected.length === seats || hopeful.length === 0) return
    if (found.stages.at(-1).elected.length > 0) {
      history.push(votes)
      step = { step: 'balance', candidate: null }
      continue
    }
    // Whoever is within the remaining surplus of the last is level with them.
    const fewest = least(excludable(count, hopeful).map((n) => votes[n]))
    const last = excludable(count, hopeful).filter((n) => votes[n] <= fewest + surplus)
    history.push(votes.map((amount, n) => (last.includes(n) && fewest > 0n ? fewest : amount)))
    const candidate = pickLast(count, last, hopeful, history)
    if (candidate === null) return
    keep[candidate] = 0n
    hopeful = hopeful.filter((n) => n !== candidate)
    step = { step: 'exclusion', candidate }
  }
}

function schulze(count) {
  const { names, standing, seats, unranked = 'last', papers, found } = count
  const prefers = (one, other) => one > 0 && (other > 0 ? one < other : unranked === 'last')
  const pairs = names.map((a) =>
    names.map((b) =>
      total(
        papers.map(({ ranks, times }) => (standing.includes(b) && prefers(ranks[a], ranks[b]) ? times : 0n)),
      ),
    ),
  )
  const paths = names.map((a) => names.map((b) => (pairs[a][b] > pairs[b][a] ? pairs[a][b] : 0n)))
  for (const via of names)
    for (const a of names)
      for (const b of names) paths[a][b] = most([paths[a][b], least([paths[a][via], paths[via][b]])])
  const beats = (a, b) => paths[a][b] > paths[b][a]
  const wins = (a) => names.filter((b) => beats(a, b)).length
  found.pairs = pairs.map((row) => row.map((votes) => withPoint(votes, count.decimals)))
  found.order = [...standing].sort((a, b) => wins(b) - wins(a))
  found.elected.push(...count.seated)
  for (
    let open = Math.min(seats, standing.length) - found.elected.length;
    open > 0 && papers.length > 0;
    open--
  ) {
    const left = found.order.filter((n) => !found.elected.includes(n))
    const safe = left.find((a) => left.filter((b) => !beats(a, b)).length <= open)
    const unbeaten = names.filter((a) => left.includes(a) && !left.some((b) => beats(b, a)))
    const next = safe ?? pick(count, 'seat', unbeaten)
    if (next === null) return
    found.elected.push(next)
    if (count.reopen && next === names.at(-1)) return
  }
}

function borda(count) {
  const { names, standing, seats, papers, found } = count
  const scoreOf = (n, order) => BigInt(order.includes(n) ? order.length - order.indexOf(n) : 0)
  const points = names.map((n) => total(papers.map(({ order, times }) => scoreOf(n, order) * times)))
  found.points = points.map((sum) => withPoint(sum, count.decimals))
  found.order = [...standing].sort((a, b) => Number(points[b] > points[a]) - Number(points[b] < points[a]))
  for (let open = Math.min(seats, standing.length); open > 0 && papers.length > 0; open--) {
    const left = standing.filter((n) => !found.elected.includes(n))
    const best = having(most, left, points)
    const next = best.length > open ? pick(count, 'seat', best) : best[0]
    if (next === null) return
    found.elected.push(next)
    if (count.reopen && next === names.at(-1)) return
  }
}

const rankedCounts = { scottish, meek, schulze, borda }
export const isRanked = (election) => Object.keys(rankedCounts).includes(election?.method)

/** Ranks count from 1 without a gap, and 0 is none. Only Schulze's method allows equal ones, and Borda's needs all or none. */
function areRanks(method, ranks) {
  const given = ranks.filter((rank) => rank !== 0)
  if (method === 'borda' && given.length > 0 && given.length < ranks.length) return false
  const different = new Set(given).size
  const isInRange = (rank) => isCount(rank) && rank <= different
  return given.every(isInRange) && (method === 'schulze' || different === given.length)
}

function describeRanks(list, choices) {
  const { elected, tie } = countRanks(list, choices)
  const named = (some) => some.map((n) => JSON.stringify(list.answers[n])).join(', ') || 'nobody'
  const lot = tie ? `; the count then needs a lot between ${named(tie.among)}` : ''
  const people = elected.filter((n) => !list.election.reopen || n < list.answers.length - 1)
  const reopened = people.length < elected.length ? '; the nominations are re-opened' : ''
  const turnout = list.election.leastCast ? ', if enough members have voted' : ''
  return `Those are first preferences. Elected by the ranks (${list.election.method})${turnout}: ${named(people)}${reopened}${lot}`
}

/**
 * Reads a file in UTF-8 or UTF-16, and returns what `check` makes of its text. A file that is too large, or whose
 * letters were changed by saving it, is not called wrong: it has status 2.
 */
export function checkFile(file, check) {
  let text
  try {
    text = readText(file)
  } catch (error) {
    return { status: 2, lines: [`the file cannot be checked: ${error.message}`] }
  }
  const report = check(text)
  const mayCompose = report.status === 1 && /\p{M}/u.test(text) && !/\p{M}{31}/u.test(text)
  if (mayCompose && check(text.normalize('NFC')).status === 0)
    return { status: 2, lines: ['its accents were taken apart when it was saved: download it again'] }
  // UTF-8 that was read as Windows-1252 has a first byte and its followers for each letter beyond ASCII.
  const misread = /[\xc2-\xf4][\x80-\xbf€‚ƒ„…†‡ˆ‰Š‹ŒŽ‘’“”•–—˜™š›œžŸ]{1,3}/g
  const beyondAscii = /[\x80-\uffff]/
  if (report.status !== 1 || !beyondAscii.test(text) || beyondAscii.test(text.replace(misread, '')))
    return report
  return { status: 2, lines: ['its letters were garbled when it was saved: download it again'] }
}

function readText(file) {
  const maxMib = Number(process.env.MAX_MIB ?? 64)
  const room = Buffer.alloc(maxMib * 2 ** 20 + 1)
  const descriptor = openSync(file, 'r')
  let length = 0
  for (let got = -1; got !== 0 && length < room.length; length += got)
    got = readSync(descriptor, room, length, room.length - length, null)
  need(length < room.length, `it has more than ${maxMib} MiB; MAX_MIB in the environment allows more`)
  const bytes = room.subarray(0, length)
  const isBig = bytes[0] === 0xfe || bytes[0] === 0
  const isWide = isBig || bytes[0] === 0xff || bytes[1] === 0
  need(!isWide || length % 2 === 0, 'it is not UTF-8, nor whole UTF-16')
  if (isBig) bytes.swap16()
  checkNesting(isWide ? new Uint16Array(room.buffer, 0, length / 2) : bytes, room.length / 32)
  try {
    return new TextDecoder(isWide ? 'utf-16le' : 'utf-8', { fatal: true }).decode(bytes)
  } catch (error) {
    throw new Error('it is not UTF-8 (it may have been saved as Windows-1252): download it again', {
      cause: error,
    })
  }
}

/** Counts brackets outside of strings, before memory is spent on what they hold. */
function checkNesting(units, maxObjects) {
  let [depth, objects, commas, isInString] = [0, 0, 0, false]
  for (let at = 0; at < units.length; at++) {
    const unit = units[at]
    if (unit === 0x22) isInString = !isInString
    else if (isInString) at += unit === 0x5c ? 1 : 0
    else if (unit === 0x2c) need(++commas <= (maxObjects * 32) / 12, 'it has too many values')
    else if (unit === 0x5d || unit === 0x7d) depth--
    else if (unit === 0x5b || unit === 0x7b) {
      need(++depth <= 32, 'it is nested more than 32 deep')
      need(++objects <= maxObjects, 'it has too many lists and objects')
    }
  }
}

/**
 * Runs a check on the file that the command line names. The first of `names` may also follow the file without its name.
 * An option that is unknown or given twice ends the program, so that nobody believes that it was checked.
 */
export function run(usage, names, check) {
  const given = {}
  let file
  try {
    const options = Object.fromEntries(names.map((name) => [name, { type: 'string', multiple: true }]))
    const { values, positionals } = parseArgs({ options, allowPositionals: true })
    file = positionals.shift()
    need(file, 'a file is needed')
    for (const name of names) {
      const all = [values[name] ?? [], positionals.splice(0)].flat()
      need(all.length < 2, `more than one ${name}`)
      given[name] = all[0]
    }
  } catch (error) {
    console.error(`${error.message}\nusage: ${usage}`)
    process.exit(2)
  }
  const { status, lines } = checkFile(file, (text) => check(text, given))
  console.log(lines.join('\n'))
  process.exitCode = status
}

if (process.argv[1] && import.meta.url === pathToFileURL(realpathSync(process.argv[1])).href)
  run(
    'node verify-ballots.mjs FILE [CODE] [--key KEY]',
    ['code', 'key'],
    (text, { code, key }) => checkMissing(text, code, key) ?? checkList(text, code, key),
  )
