import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { groupNamed } from '../../src/belenios/election.ts'
import type { Group } from '../../src/belenios/group.ts'
import { type Choice, makeBallot } from '../../src/belenios/make-ballot.ts'
import * as make from '../../src/belenios/make.ts'
import { newTellerCode } from '../../src/belenios/teller-code.ts'
import * as teller from '../../src/belenios/teller.ts'

// Holds whole elections with the pure functions, as server, members and tellers would.

const nth = <One>(list: readonly One[], at: number): One =>
  list[at] ?? assert.fail(`there is no number ${at}`)

/** The three rounds of `size` tellers, each checked as the server does. */
export async function exchange(group: string, threshold: number, size: number) {
  const places = Array.from({ length: size }, (_, at) => ({ group, size, threshold, index: at + 1 }))
  const codes = places.map(newTellerCode)
  const round = (turn: (place: make.Place, code: string) => Promise<string> | string) =>
    Promise.all(places.map(async (place, at) => await turn(place, nth(codes, at))))
  const certs = await round(teller.makeCertificate)
  const polynomials = await round((place, code) => teller.makePolynomial(place, code, certs))
  const outputs = await round((place, code) =>
    teller.makeOutput(place, code, certs, make.inputFor(place.index, polynomials)),
  )
  for (const [at, place] of places.entries()) {
    make.checkCertificate(place, nth(certs, at))
    make.checkPolynomial(place, certs, nth(polynomials, at))
    make.checkOutput(place, certs, polynomials, nth(outputs, at))
  }
  const text = make.makeThreshold({ group, threshold }, certs, polynomials, outputs)
  return { places, codes, certs, polynomials, outputs, text }
}

type Plan = {
  group?: string
  questions: make.Question[]
  weights: number[]
  tellers?: Awaited<ReturnType<typeof exchange>>
}

/** An election that is open. `weights` has one for each credential, and `tellers` is an exchange. */
export function openElection({ group = 'Ed25519', questions, weights, tellers }: Plan) {
  const [uuid, server] = [make.newUuid(), make.makeTrusteeKey(group)]
  const credentials = make.makeCredentials(group, uuid, weights.length)
  const setup = make.makeSetup({
    group,
    uuid,
    name: 'Vorstand für 2027',
    description: '',
    questions,
    trustee: server.trustee,
    threshold: tellers?.text ?? null,
    credentials: credentials.map(({ credential }, at) => ({ credential, weight: BigInt(nth(weights, at)) })),
  })
  const events: ReturnType<typeof make.writeEvent>[] = []
  const add = (content: make.Content) =>
    void events.push(make.writeEvent(1_800_000_000, events.at(-1) ?? null, content))
  const archive = () => Buffer.concat(events.map(({ bytes }) => bytes))
  add({ type: 'Setup', setup })

  const ballotOf = (voter: number, choices: Choice[]) =>
    makeBallot(
      { election: setup.election, credential: nth(credentials, voter).secret, choices },
      undefined,
      groupNamed(group),
    )
  async function vote(voter: number, choices: Choice[]) {
    const made = await ballotOf(voter, choices)
    add({ type: 'Ballot', text: made.ballot })
    return made
  }
  function close() {
    add({ type: 'EndBallots' })
    add(make.makeTally(archive()))
  }
  /** What the teller at this place in the lists would send now. */
  async function turnOf(type: make.Contribution['type'], at: number) {
    assert.ok(tellers)
    const [place, code] = [nth(tellers.places, at), nth(tellers.codes, at)]
    const text = await (type === 'Shuffle'
      ? teller.shuffleAsTeller(place, code, archive())
      : teller.decryptAsTeller(place, code, archive(), nth(tellers.outputs, at)))
    return { type, owner: at + 2, text }
  }
  async function take(type: make.Contribution['type'], at: number) {
    const contribution = await turnOf(type, at)
    make.checkContribution(archive(), contribution)
    add(contribution)
  }
  /** Closes and counts, with these tellers. The server shuffles `byServer` times, and `told` replaces the result's text. */
  async function count({
    shufflers = [] as number[],
    decrypters = [] as number[],
    byServer = 1,
    told = '',
  } = {}) {
    close()
    if (questions.some(({ type }) => type === 'ranked')) {
      for (let turn = 0; turn < byServer; turn++) add(await make.makeShuffle(archive()))
      for (const at of shufflers) await take('Shuffle', at)
      add({ type: 'EndShuffles' })
    }
    for (const at of decrypters) await take('PartialDecryption', at)
    add(await make.makeDecryption(archive(), server.secret))
    const made = make.makeResult(archive())
    add({ ...made, text: told || made.text })
    return made.result
  }
  return { uuid, server, setup, credentials, add, archive, ballotOf, vote, close, turnOf, take, count }
}

/** The group of a voter who encrypts an element that holds their numbers, but is not their embedding. */
export function inexactGroup(name = 'Ed25519'): Group {
  const group = groupNamed(name)
  const ranked = group.ranked!
  return { ...group, ranked: { ...ranked, embed: (numbers) => ranked.embed([1, ...numbers]) } }
}

/** A counted election with one such ballot, and a sound one. */
export async function withInexactRanking(group = 'Ed25519') {
  const election = openElection({
    group,
    questions: [{ type: 'ranked', question: 'Chair', answers: ['Ann', 'Bo'] }],
    weights: [1, 1],
  })
  await election.vote(0, [[1, 2]])
  const given = {
    election: election.setup.election,
    credential: nth(election.credentials, 1).secret,
    choices: [[2, 1]],
  }
  election.add({ type: 'Ballot', text: (await makeBallot(given, undefined, inexactGroup(group))).ballot })
  return { result: await election.count(), uuid: election.uuid, archive: election.archive() }
}

export const noTool = spawnSync('belenios-tool', ['--version']).status !== 0 && 'no belenios-tool here'

export function verifiedByTool(uuid: string, archive: Uint8Array) {
  const cwd = mkdtempSync(join(tmpdir(), 'plenum-test-'))
  writeFileSync(join(cwd, `${uuid}.bel`), archive)
  const env = { ...process.env, BELENIOS_USE_URANDOM: '1' }
  const { status, stderr } = spawnSync('belenios-tool', ['election', 'verify'], {
    cwd,
    env,
    encoding: 'utf8',
  })
  rmSync(cwd, { recursive: true })
  return { status, stderr }
}
