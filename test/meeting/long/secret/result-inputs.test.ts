// A server that has the key of the minutes must not be able to change a secret result unnoticed.
import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { verifyArchive } from '../../../../src/belenios/verify.ts'
import { withArchive } from '../../../../src/meeting/long/secret/outcome.ts'
import { checkFile } from '../../../../src/meeting/minutes/check-file.ts'
import { openAssociation } from '../../../support/association.ts'
import { Electorate, tellersOf } from '../../../support/election.ts'
import {
  decryptBlindly,
  hideWeights,
  reworded,
  signTallyBlindly,
  storeSetup,
  withoutShares,
} from '../../../support/forged-setup.ts'
import { election, makeLongVote, motion } from '../../../support/long-vote.ts'
import { presenceFolder } from '../../../support/presence-client.ts'
import { runPlenum } from '../../../support/server.ts'
import { leavesOf, sealedAgain, signer } from '../../../support/verifiers.ts'

const club = await openAssociation({ after }, ['-rate', '0'])
const { sql } = club.db
// 30 members hold two shares and ten hold one.
const members = await club.addMembers(
  Array.from({ length: 40 }, (_, n) => ({ name: `Member ${n}`, weight: n < 30 ? '2' : '1' })),
)
const tellers = members.slice(0, 2)
const [ada, ben] = tellers
const ofAllShares = { by: 'shares', base: 'entitled', need: [1, 2], atLeast: false, tie: 'fails' }
const byShares = { questions: [motion('Sell?', { majority: ofAllShares })] }
const nothingKept = { code: null, digest: null, key: null }

/** A vote whose set-up waits for the tellers' signatures. */
async function proposed({ terms = {}, ...options }): Promise<Electorate> {
  const vote = await makeLongVote(club, {
    chair: ada,
    phase: 'waiting',
    terms: { names: 'secret', ...terms },
    plan: { keys: tellersOf(tellers, 1) },
    ...options,
  })
  const people = new Electorate(vote, true)
  await people.step(...tellers, ...tellers, ...tellers)
  return people
}

async function open(people: Electorate): Promise<void> {
  await people.takeTurns(...tellers)
  await people.vote.begin()
}

async function count(people: Electorate) {
  await people.vote.timeUp()
  await people.reaches(
    (await people.vote.desk()).questions.some((one) => one.election) ? 'shuffling' : 'decrypting',
  )
  await people.takeTurns(ada)
  await people.vote.reaches('over')
  const { text: proofs } = await people.vote.minutes('election.proofs.json')
  return {
    file: (await people.vote.minutes()).json,
    verdict: await verifyArchive(await people.archive(), { ...nothingKept, proofs }),
  }
}

async function verifyFiles(people: Electorate) {
  const folder = await presenceFolder()
  const names = ['minutes.json', 'election.bel', 'election.proofs.json']
  for (const name of names) writeFileSync(join(folder, name), await people.download(name))
  const [minutes, archive, proofs] = names.map((name) => join(folder, name))
  return await runPlenum(['verify', minutes, '--archive', archive, '--proofs', proofs])
}

const page = readFileSync(new URL('../../../../docs/clients/result-inputs.md', import.meta.url), 'utf8')
const rows = [...page.matchAll(/^\|(.+)\| (signed|computed|trusted) /gm)]
  .flatMap(([, fields, kind]) => [...fields.matchAll(/`(.+?)`/g)].map(([, field]) => ({ field, kind })))
  .sort((one, other) => other.field.length - one.field.length)

const fieldOf = (path: string[]): string =>
  path
    .filter((name) => !/^\d+$/.test(name))
    .join('.')
    .replace(/^polls/, 'poll')

/** Another value that has the same form. */
function otherThan(value) {
  if (value === 'borda') return 'schulze'
  if (typeof value === 'string') return /^[\d.]+$/.test(value) ? String(Number(value) + 1) : `x${value}`
  if (typeof value === 'number') return value + 1
  if (typeof value === 'boolean') return !value
  return value === null ? 'x' : ['x']
}

const wrongIn = (findings): string[] => findings.flatMap(({ ok, text }) => (ok === false ? text : []))

/** A forger would make the rest of the minutes agree, so a signed field has to fail against the archive alone. */
async function unguardedIn({ file, verdict }): Promise<string[]> {
  async function check(change) {
    const json = sealedAgain(file, (facts) => change(Object.assign(facts, { key: signer.sign('').key })))
    const own = await checkFile({ json, text: JSON.stringify(json) }, nothingKept)
    return { facts: json.facts, wrong: wrongIn(withArchive(own, verdict)) }
  }
  assert.deepEqual((await check(() => {})).wrong, [])
  const unguarded = new Set<string>()
  for (const path of leavesOf(file.facts)) {
    const field = fieldOf(path)
    const { kind } = rows.find((row) => `${field}.`.startsWith(`${row.field}.`)) ?? {}
    if (!kind) unguarded.add(`${field} has no row`)
    if (!kind || kind === 'trusted') continue
    const { facts, wrong } = await check((changed) => {
      const holder = path.slice(0, -1).reduce((one, name) => one[name], changed)
      holder[path.at(-1)] = otherThan(holder[path.at(-1)])
    })
    if (wrong.length === 0) unguarded.add(`${field} passes`)
    else if (kind === 'signed' && wrongIn(withArchive({ facts, checks: [] }, verdict)).length === 0)
      unguarded.add(`${field} is not signed`)
  }
  return [...unguarded]
}

test('each field of a vote by heads is signed, computed, or named as trusted', async () => {
  const people = await proposed({
    meeting: { members: members.slice(0, 9), title: 'Vote  of \u200fSpring' },
    terms: { oneOffice: true, leastBallots: 2, turnout: { need: [1, 4], by: 'heads' } },
    questions: [
      { ...motion('Buy?'), text: 'It is  cheap.\n\nVery.' },
      election('Chair', ['Ann', 'Member 1'], 'borda'),
    ],
  })
  await club.ok('POST', `/meetings/${people.vote.id}/papers?name=offer.pdf`, Buffer.from('%PDF-'))
  await people.vote.desk('plan', { ...(await people.vote.desk()).plan, text: 'Please vote.' })
  await open(people)
  const voters = [members[5], members[3], members[4]]
  for (const member of voters) await people.cast(member, 0, [1, 2])
  const { file, verdict } = await count(people)
  assert.deepEqual(await unguardedIn({ file, verdict }), [])
  for (const added of [{ class: { name: 'Rowers' } }, { barredGuests: 3 }, { presiding: { member: ada } }]) {
    const facts = structuredClone(file.facts)
    Object.assign(facts.polls[1].decision.census, added)
    assert.match(wrongIn(withArchive({ facts, checks: [] }, verdict)).join(), /leave voters out/)
  }

  assert.deepEqual(
    file.facts.long.incidents.map(({ type, member, what }) => `${type} ${member ?? what}`).toSorted(),
    ['changed papers', 'changed text', `tellerStands ${ben}`],
  )
  const uses = await sql`
    select distinct used_at from plenum.invitation where meeting_id = ${people.vote.id} and member_id = any(${voters}::int[])`
  assert.equal(uses.length, 1, 'the times of first use do not have the order of the ballots')
})

test('a vote by shares is counted by its signed unit, and each field is guarded', async () => {
  const people = await proposed(byShares)
  await open(people)
  for (const [n, member] of members.slice(0, 15).entries()) await people.cast(member, n < 10 ? 0 : 1)
  await sql`update plenum.election set per_paper = 2 where meeting_id = ${people.vote.id}`
  const { file, verdict } = await count(people)
  const { carried, shares } = file.facts.polls[0].decision.outcome
  assert.deepEqual([carried, shares.tally], [false, ['20', '10', '0']])
  assert.deepEqual(await unguardedIn({ file, verdict }), [])
  assert.doesNotMatch((await verifyFiles(people)).stdout, /WRONG|Not signed by the tellers/)
  const [{ decision, totals }] = file.facts.polls
  Object.assign(decision.census.shares, { perPaper: '2', entitled: '140' })
  Object.assign(totals.shares, { papers: '60', tally: ['40', '20', '0'] })
  assert.match(wrongIn(withArchive({ facts: file.facts, checks: [] }, verdict)).join(), /their unit/)
})

test('hidden weights in a vote of equals are refused by tellers, and by the verifier if older tellers counted them', async () => {
  const nine = members.slice(0, 9)
  const people = await proposed({ meeting: { members: nine } })
  await open(people)
  await hideWeights(people, { [nine[0]]: 2n, [nine[1]]: 2n, [nine[7]]: 0n, [nine[8]]: 0n })
  for (const [n, member] of nine.entries()) await people.cast(member, n < 3 ? 0 : 1)
  await people.vote.timeUp()
  await people.reaches('decrypting')
  await assert.rejects(people.nextStep(ada), { kind: 'weights' })

  await signTallyBlindly(people, ada)
  await assert.rejects(people.nextStep(ada), { kind: 'weights' })
  await decryptBlindly(people, ada)
  await people.vote.reaches('over')
  assert.deepEqual((await people.vote.desk()).results[0].outcome.tally, [5, 4, 0])
  const { code, stdout } = await verifyFiles(people)
  assert.equal(code, 1)
  assert.match(stdout, /WRONG the credentials have weights/)
})

test('tellers sign no set-up that leaves its shares out or misstates them, and the server replaces an older one', async () => {
  const people = await proposed(byShares)
  const { turn } = (await people.asTeller(ada)).json
  const fewBallots = { ...turn, statement: turn.statement.replace('"leastBallots":0', '"leastBallots":5') }
  const doubled = reworded(turn, (text) =>
    text.replace('weight: 1.', 'weight: 2.').replace('and 70', 'and 35'),
  )
  const andHeads = { ...turn, statement: turn.statement.replace('"by":"shares"', '$&,"and":{"by":"heads"}') }
  for (const setup of [andHeads, fewBallots, doubled, reworded(turn, withoutShares)]) {
    await storeSetup(people, setup, [ben])
    await assert.rejects(people.nextStep(ada), { kind: 'weights' })
  }
  await people.vote.desk('plan', (await people.vote.desk()).plan)
  await open(people)
})

test('a set-up that all signed without its shares is counted, and checked as far as it allows', async () => {
  for (const unit of [1, 2]) {
    const people = await proposed(byShares)
    await storeSetup(people, reworded((await people.asTeller(ada)).json.turn, withoutShares), tellers)
    await people.vote.begin()
    for (const member of tellers) await people.cast(member, 0)
    await sql`update plenum.election set per_paper = ${unit} where meeting_id = ${people.vote.id}`
    await count(people)
    const { code, stdout } = await verifyFiles(people)
    assert.equal(code, unit - 1, stdout)
    assert.match(
      stdout,
      unit === 1 ? /Not signed by the tellers: that the voters hold 70/ : /WRONG.*their unit/,
    )
  }
})

test('changed shares are signed again; voters who come or go later pass the check, which names the difference', async () => {
  const people = await proposed(byShares)
  const { vote } = people
  await people.takeTurns(...tellers)
  await sql`update plenum.member set weight = 2 where member_id = ${members[39]}`
  await club.addMembers([{ name: 'Guest', entitled: false }])
  assert.equal((await vote.desk('plan', (await vote.desk()).plan)).secret.stage, 'keys')
  await people.takeTurns(...tellers)
  await club.addMembers([{ name: 'Newcomer', weight: '2' }])
  await vote.begin()
  await vote.desk('elector', { member: members[35], entitled: false, reason: 'Left' })
  await people.cast(ada, 0)
  await count(people)
  const { code, stdout } = await verifyFiles(people)
  assert.equal(code, 0, stdout)
  assert.match(stdout, /Not signed by the tellers: the change from 71 shares to 72/)
})

test('the shares of a chair without a vote are left out of the signed total', async () => {
  const [{ rules }] = await sql`select rules from plenum.assembly limit 1`
  const people = await proposed({ ...byShares, rules: { ...rules, castingVoteOnly: true } })
  await open(people)
  await people.cast(ben, 0)
  const { file, verdict } = await count(people)
  assert.equal(file.facts.polls[0].decision.census.presiding.member, ada)
  assert.deepEqual(await unguardedIn({ file, verdict }), [])
})

test('more rankings than tellers can shuffle are refused in the plan', async () => {
  await club.addMembers(Array.from({ length: 1250 }, (_, n) => ({ name: `Late ${n}` })))
  const questions = Array.from({ length: 50 }, (_, n) => election(`Office ${n}`, ['Ann', 'Bo'], 'borda'))
  await assert.rejects(proposed({ questions }), /secretTooManyRankings/)
})
