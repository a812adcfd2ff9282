import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { readArchive } from '../../src/belenios/archive.ts'
import { curve } from '../../src/belenios/curve.ts'
import { challengeOf, listed, pairText, sumOf } from '../../src/belenios/group.ts'
import { compact, hexHash } from '../../src/belenios/hashes.ts'
import { commitment } from '../../src/belenios/proofs.ts'
import { written } from '../../src/belenios/shapes.ts'

// Takes archives apart and puts them together again, so that one with a fault still has a sound chain of hashes.

export const samplePath = (name) => `test/files/belenios/${name}.bel`

/** The fields of an event's data that name further data. */
const links = ['election', 'trustees', 'credentials', 'encrypted_tally', 'payload']
const mapLinks = (json, change) =>
  Array.isArray(json)
    ? json
    : Object.fromEntries(
        Object.entries(json).map(([key, value]) => [key, links.includes(key) ? change(value) : value]),
      )

/** A sample's events, each with its `data` in the place of hashes. */
export function eventsOf(name) {
  const { events, textOf } = readArchive(readFileSync(samplePath(name)))
  const open = (hash) => mapLinks(JSON.parse(textOf(hash)), open)
  return events.map(({ type, payload }) => ({ type, data: payload && open(payload) }))
}

function entry(name, text) {
  const [head, body] = [Buffer.alloc(512), Buffer.from(text)]
  head.write(name)
  head.write(body.length.toString(8).padStart(11, '0'), 124)
  return Buffer.concat([head, body, Buffer.alloc(-body.length & 511)])
}

/** Data that is a text is stored as it is, and an event's `over` replaces fields of the event. */
export function archiveOf(events) {
  const entries = [entry('BELENIOS', '{"version":1,"timestamp":"1"}')]
  const add = (kind, text) => {
    entries.push(entry(`${hexHash(text)}.${kind}.json`, text))
    return hexHash(text)
  }
  const store = (json) => add('data', typeof json === 'string' ? json : written(mapLinks(json, store)))
  let parent
  for (const [height, { type, data, over }] of events.entries())
    parent = add('event', JSON.stringify({ parent, height, type, payload: data && store(data), ...over }))
  return Buffer.concat(entries)
}

const { generator, order } = curve
const random = () => BigInt(`0x${randomBytes(48).toString('hex')}`) % order
const answer = (nonce, secret, challenge) => ({
  challenge,
  response: (((nonce - secret * challenge) % order) + order) % order,
})

export function proveKnowledge(prefix, secret) {
  const nonce = random()
  return answer(nonce, secret, challengeOf(curve, `${prefix}|${generator.power(nonce).toString()}`))
}

/** Proves one of the claims. If none is true, the first is passed off as true. */
function proveOneOf(key, prefix, claims) {
  const real = Math.max(
    0,
    claims.findIndex(([{ plain }, number]) => plain === number),
  )
  const nonce = random()
  const proofs = claims.map((_, at) =>
    at === real ? { challenge: 0n, response: nonce } : { challenge: random(), response: random() },
  )
  const committed = claims.flatMap(([{ alpha, beta }, number], at) => [
    commitment(generator, alpha, proofs[at]),
    commitment(key, beta.over(generator.power(BigInt(number))), proofs[at]),
  ])
  const rest = proofs.reduce(
    (sum, { challenge }) => sum + order - challenge,
    challengeOf(curve, `${prefix}|${listed(committed)}`),
  )
  return proofs.with(real, answer(nonce, claims[real][0].secret, rest % order))
}

/** A voter of an election on Ed25519 who encrypts whatever numbers they are given. */
export function voterOf(election) {
  const secret = random()
  const credential = generator.power(secret).toString()
  const fingerprint = compact(hexHash(written(election)))
  const [key, voter] = [curve.read(election.public_key, true), `${fingerprint}|${credential}`]
  const encrypt = (plain) => {
    const secret = random()
    return {
      alpha: generator.power(secret),
      beta: key.power(secret).times(generator.power(BigInt(plain))),
      plain,
      secret,
    }
  }
  const bare = ({ alpha, beta }) => ({ alpha, beta })

  function answerTo({ type, blank, min, max }, numbers) {
    const choices = numbers.map(encrypt)
    const [first] = choices
    if (type)
      return {
        choices: bare(first),
        proof: proveKnowledge(`raweg|${voter}|${key.toString()},${pairText(first)}`, first.secret),
      }
    const marks = choices.slice(blank ? 1 : 0)
    const total = (field) => marks.map((mark) => mark[field]).reduce((one, other) => one + other)
    const sum = { ...sumOf(curve, marks), plain: total('plain'), secret: total('secret') }
    const all = `${voter}|${choices.map(pairText).join()}`
    const range = Array.from({ length: max - min + 1 }, (_, at) => [sum, min + at])
    return {
      choices: choices.map(bare),
      individual_proofs: choices.map((one) =>
        proveOneOf(key, `prove|${voter}|${pairText(one)}`, [
          [one, 0],
          [one, 1],
        ]),
      ),
      overall_proof: blank
        ? proveOneOf(key, `bproof1|${all}`, [[first, 1], ...range])
        : proveOneOf(key, `prove|${all}|${pairText(sum)}`, range),
      ...(blank && {
        blank_proof: proveOneOf(key, `bproof0|${all}`, [
          [first, 0],
          [sum, 0],
        ]),
      }),
    }
  }

  function sign(answers, over = {}) {
    const signed = { election_uuid: election.uuid, election_hash: fingerprint, credential, answers, ...over }
    const hash = compact(hexHash(written(signed)))
    return { ...signed, signature: { hash, proof: proveKnowledge(`sig|${hash}`, secret) } }
  }
  return { credential, sign, answer: (at, numbers) => answerTo(election.questions[at], numbers) }
}
