#!/usr/bin/env node
// Checks the minutes of an assembly, as docs/member/verify.md describes them: node verify-minutes.mjs FILE [DIGEST]
// It is written from that description, and shares no code with Plenum. Sceptics can read it, or write their own.
// It exits with 0 if everything is right, 1 if something is not, 2 if the file has no minutes.
import { createHash, createPublicKey, verify } from 'node:crypto'
import { realpathSync } from 'node:fs'
import process from 'node:process'
import { pathToFileURL } from 'node:url'
import { checkFile, checkList } from './verify-ballots.mjs'

/** Returns the report on minutes and the exit status. `digest` is a digest that somebody has kept. */
export function checkMinutes(text, digest) {
  let minutes
  try {
    minutes = JSON.parse(text)
  } catch {
    minutes = null
  }
  if (minutes?.format !== 'plenum-minutes-1') return { status: 2, lines: ['there are no minutes in it'] }
  try {
    const hashes = checkRecord(minutes)
    const signed = checkSignatures(minutes)
    for (const poll of minutes.facts.polls) checkPoll(poll, minutes.facts.rules)
    const known = [...hashes, sha256(canonical(minutes.facts)).toString('hex'), minutes.facts.previous ?? '']
    return {
      status: 0,
      lines: [`${minutes.lines.length} lines are what was sealed`, signed, ...find(known, digest)],
    }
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

function checkRecord({ facts, lines }) {
  const seals = facts.seals.map(({ line, hash }) => [line, hash])
  const hashes = seals.map(([, hash]) => hash)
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
  return hashes
}

function isSigned(text, { key, signature }) {
  const spki = createPublicKey({ key: Buffer.from(key, 'base64url'), format: 'der', type: 'spki' })
  const isWhole = [key, signature].every((one) => Buffer.from(one, 'base64url').toString('base64url') === one)
  return isWhole && verify(null, Buffer.from(text), spki, Buffer.from(signature, 'base64url'))
}

function checkSignatures({ facts, signature, notes, ...others }) {
  need(
    same(Object.keys(others).sort(), ['format', 'lines']),
    'something is there that does not belong to minutes',
  )
  if (facts.key === null && signature === null) return 'They are not signed'
  need(signature?.key === facts.key && isSigned(canonical(facts), signature), 'these minutes were not signed')
  let previous = null
  for (const { key, signature: own, ...note } of notes) {
    const minutes = sha256(canonical(facts)).toString('hex')
    const text = canonical({ format: 'plenum-note-1', minutes, previous, ...note })
    need(key && own && isSigned(text, { key, signature: own }), 'a note was not signed')
    previous = sha256(text).toString('hex')
  }
  const hash = sha256(Buffer.from(facts.key, 'base64url')).toString('hex').slice(0, 16)
  return `They are signed by key ${hash.match(/.{4}/g).join('-')}: is it that of your association?`
}

function checkPoll({ id, question, answers, tally, votes, decision, ballots }, rules) {
  if (tally === null) return
  const of = `in ${JSON.stringify(question)} `
  // In an election a vote has a mark for each name.
  const isFor = (answer, n) => (Array.isArray(answer) ? answer[n] === 1 : answer === n)
  const counted = votes && answers.map((_, n) => votes.filter(({ answer }) => isFor(answer, n)).length)
  need(
    votes === null || same(shown(counted, decision, rules), tally),
    `${of}the numbers are not those of the votes`,
  )
  const outcome = decision?.outcome
  if (!outcome) return
  need(same(outcome.tally, tally), `${of}the result has other numbers`)
  need(isCarried(decision, tally, outcome) === outcome.carried, `${of}the result is not that of the rule`)
  if (decision.mode !== 'secret') return
  need(
    ballots?.poll === id && same(shown(ballots.tally, decision, rules), tally),
    `${of}the ballots are missing`,
  )
  const { status, lines } = checkList(JSON.stringify(ballots))
  need(status === 0, `${of}${lines.join()}`)
}

/** The sums as they appear in a result: null for candidates who are not elected, if the rules withhold their votes. */
function shown(sums, decision, rules) {
  const limit = rules.elections?.showAll ?? true
  if (!decision?.election || limit === true) return sums
  const { election, of: papers } = decision.outcome
  // A candidate who lost a drawing of lots has as many votes as the one who was drawn.
  const isAhead = (n) =>
    [...election.elected, ...election.runOff].includes(n) ||
    (election.counts[n] !== null && election.drawn.some((drawn) => sums[drawn] === sums[n]))
  const reaches = (votes, { need: [part, whole], atLeast }) =>
    atLeast ? votes * whole >= papers * part : votes * whole > papers * part
  return sums.map((votes, n) => (isAhead(n) || (limit && reaches(votes, limit)) ? votes : null))
}

/** Applies the question's rule; returns null for an undecided tie. An election is carried if every seat is filled. */
function isCarried({ majority, roles, census, barred, election }, tally, outcome) {
  if (election) return outcome.election.elected.length === election.seats
  const { blank, electors, tiebreak } = outcome
  const maxVotes = Math.max(0, ...tally)
  const all = tally.reduce((sum, votes) => sum + votes, 0)
  const sum = (role) => tally.reduce((sum, votes, n) => (roles[n] === role ? sum + votes : sum), 0)
  const [yes, no] = roles ? [sum('yes'), sum('no')] : [maxVotes, all - maxVotes]
  const isAlone = roles !== null || tally.filter((votes) => votes === maxVotes).length === 1
  if (!majority) return maxVotes > 0 && isAlone
  const entitled = census.entitled - barred.length
  const base = { decided: yes + no, cast: all + blank, present: electors, entitled }[majority.base]
  const reaches = (of, { need: [part, whole], atLeast }) =>
    of > 0 && (atLeast ? yes * whole >= of * part : yes * whole > of * part)
  const hasMinimum = !majority.minimum || reaches(entitled, majority.minimum)
  if (reaches(base, majority) && hasMinimum && isAlone) return true
  const isHalf = majority.need[0] * 2 === majority.need[1] && ['decided', 'cast'].includes(majority.base)
  // Minutes of this format may also call it a tie if yes and no are equal, but less than half.
  const isEven = outcome.tied ? yes * 2 === base || yes === no : yes * 2 === base && yes === no
  const isTied = roles && isHalf && isEven && yes > 0 && majority.tie !== 'fails' && hasMinimum
  if (!isTied) return false
  return tiebreak ? roles[tiebreak.answer] === 'yes' : null
}

function find(known, digest) {
  if (!digest) return []
  const letters = digest.toLowerCase().replace(/[^0-9a-f]/g, '')
  const isKnown = letters.length >= 32 && known.some((hash) => hash.startsWith(letters))
  need(isKnown, `neither these minutes nor their record have the digest ${digest}`)
  return [`${digest} is a digest of these`]
}

if (process.argv[1] && import.meta.url === pathToFileURL(realpathSync(process.argv[1])).href) {
  const [file, digest] = process.argv.slice(2)
  if (!file) {
    console.error('usage: node verify-minutes.mjs FILE [DIGEST]')
    process.exit(2)
  }
  const { status, lines } = checkFile(file, (text) => checkMinutes(text, digest))
  console.log(lines.join('\n'))
  process.exitCode = status
}
