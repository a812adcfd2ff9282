import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { curve } from '../../src/belenios/curve.ts'
import { readElection } from '../../src/belenios/election.ts'
import { logarithmsOf } from '../../src/belenios/logarithms.ts'
import * as make from '../../src/belenios/make.ts'
import { tallyOf } from '../../src/belenios/tally.ts'
import { newTellerCode, readTellerCode } from '../../src/belenios/teller-code.ts'
import * as teller from '../../src/belenios/teller.ts'
import { verifyArchive } from '../../src/belenios/verify.ts'
import { finish } from '../../src/belenios/work.ts'
import { codeText, signs } from '../../src/edge/tokens/typed-code.ts'
import { exchange, openElection, withInexactRanking } from '../support/belenios-election.ts'
import { eventsOf } from '../support/belenios.ts'

const motion = { type: 'summed', question: 'Dues', answers: ['yes', 'no'], blank: true, min: 1, max: 1 }
const marks = { type: 'summed', question: 'Board', answers: ['A', 'B', 'C'], blank: false, min: 0, max: 2 }
const ranking = { type: 'ranked', question: 'Chair', answers: ['A', 'B', 'C'] }
const tellers = await exchange('Ed25519', 2, 3)

async function assertSound(election, code = null) {
  const { checks } = await verifyArchive(election.archive(), { code, digest: null })
  assert.deepEqual(
    checks.filter(({ ok }) => ok !== true),
    [],
  )
}

test('sums with weights, a blank and a changed vote are counted by the server and two tellers of three', async () => {
  const election = openElection({ questions: [motion, marks], weights: [1, 20, 300, 1], tellers })
  await election.vote(0, [
    [1, 0],
    [1, 1, 0],
  ])
  await election.vote(1, [
    [1, 0],
    [1, 0, 0],
  ])
  await election.vote(2, [null, [0, 0, 0]])
  const { ballot, tracker } = await election.vote(1, [
    [0, 1],
    [0, 1, 1],
  ])
  const { credential } = election.credentials[1]
  assert.deepEqual(make.checkBallot(election.setup.election, ballot), { credential, tracker })
  assert.deepEqual(await election.count({ decrypters: [2, 0] }), [
    [300n, 1n, 20n],
    [1n, 21n, 20n],
  ])
  await assertSound(election, tracker)
})

test('rankings are shuffled and decrypted, up to thirty names', async () => {
  const long = Array.from({ length: 30 }, (_, at) => 255 - at)
  const questions = [ranking, motion, { ...ranking, answers: long.map(String) }]
  const election = openElection({ questions, weights: [1, 1, 1], tellers })
  for (const [voter, ranks] of [[2, 1, 3], null, [0, 1, 0]].entries())
    await election.vote(voter, [ranks, [0, 1], long])
  const [rankings, sums, longs] = await election.count({ shufflers: [1, 0], decrypters: [1, 2] })
  assert.deepEqual(rankings.map(String).sort(), ['0,0,0', '0,1,0', '2,1,3'])
  assert.deepEqual(
    [sums, longs],
    [
      [0n, 0n, 3n],
      [long, long, long],
    ],
  )
  await assertSound(election)
})

test('an election in which nobody votes has a result', async () => {
  const election = openElection({ questions: [motion, ranking], weights: [1], tellers })
  assert.deepEqual(await election.count({ shufflers: [0, 2], decrypters: [0, 1] }), [[0n, 0n, 0n], []])
  await assertSound(election)
})

test('the tally of rankings has the order that belenios-tool 3.3 has accepted', () => {
  const events = eventsOf('trial-ed25519-ranked')
  const cast = events.filter(({ type }) => type === 'Ballot').map(({ data }) => [data.credential, data])
  const ballots = [...new Map(cast).values()].map((data) => ({ text: JSON.stringify(data), weight: 1n }))
  const election = readElection(JSON.stringify(events[0].data.election))
  assert.deepEqual(finish(tallyOf(election, ballots)), events[8].data.encrypted_tally)
})

test('rankings with the same alpha are sorted by their beta', () => {
  const election = readElection(openElection({ questions: [ranking], weights: [1] }).setup.election)
  const pairs = [curve.one, curve.generator].map((beta) => ({
    alpha: curve.generator.toString(),
    beta: beta.toString(),
  }))
  const ballots = pairs.map((choices) => ({ text: JSON.stringify({ answers: [{ choices }] }), weight: 1n }))
  for (const cast of [ballots, ballots.toReversed()])
    assert.deepEqual(finish(tallyOf(election, cast)), [pairs])
})

test('a ranking that is not exactly the embedding of its numbers is invalid, in the count and in the check', async () => {
  const { result, archive } = await withInexactRanking()
  assert.deepEqual(result[0].map(String).sort(), ['', '1,2'])
  const { checks, counted } = await verifyArchive(archive, { code: null, digest: null })
  assert.deepEqual(counted.result, result)
  assert.match(checks.find(({ ok }) => ok !== true).text, /^1 of the rankings must be counted as invalid/)
  assert.doesNotMatch(checks.at(-1).text, /\[2,1\]/)
})

test('sums are decoded from none to all, also of large weights', () => {
  const decoded = (sums, weights) =>
    logarithmsOf(
      curve,
      sums.map((sum) => curve.generator.power(sum)),
      weights,
    )
  const all = Array.from({ length: 51 }, (_, sum) => BigInt(sum))
  for (const sum of all) assert.deepEqual(decoded([sum], [49n, 1n]), [sum])
  const unit = 10n ** 15n
  assert.deepEqual(decoded([0n, 999_999n * unit], [999_999n * unit, unit]), [0n, 999_999n * unit])
  assert.throws(() => decoded([99n], [3n, 1n]), /greater than the weight of all/)
})

test('a choice that its question does not allow is not encrypted', async () => {
  const election = openElection({ questions: [motion, marks, ranking], weights: [1] })
  const good = [null, [0, 0, 0], null]
  for (const [choices, fault] of [
    [good.slice(1), /2 choices instead of 3/],
    [good.with(0, [0, 0]), /question 1 takes from 1 to 1 marks/],
    [good.with(1, [1, 1, 1]), /question 2 takes from 0 to 2 marks/],
    [good.with(1, [2, 0, 0]), /question 2 takes 3 whole numbers from 0 to 1/],
    [good.with(1, null), /question 2 cannot be left blank/],
    [good.with(2, [1, 2, 256]), /question 3 takes 3 whole numbers from 0 to 255/],
  ])
    await assert.rejects(election.ballotOf(0, choices), fault)
})

test('an election that could not be counted is not made', () => {
  for (const [question, weights, fault] of [
    [ranking, [1, 2], /rankings cannot have weights/],
    [{ ...ranking, answers: Array(31).fill('A') }, [1], /more than 30 answers/],
    [{ ...marks, min: 4, max: 4 }, [1], /cannot have from 4 to 4 marks/],
    [motion, [1, 10 ** 10], /the weights add up to more than/],
  ])
    assert.throws(() => openElection({ questions: [question], weights }), fault)
})

suite('tellers', () => {
  const { places, codes, certs, polynomials, outputs } = tellers

  test('a code is read as it is typed, and each wrong or swapped sign shows', () => {
    const code = newTellerCode()
    assert.equal(
      readTellerCode(` ${codeText(code).toLowerCase().replaceAll('0', 'o').replace('-', ' – ')}\n`),
      code,
    )
    const letters = code.split('')
    const typos = letters.flatMap((sign, at) => [
      ...signs.split('').map((other) => letters.with(at, other)),
      ...(at > 0 && at < 26 ? [letters.with(at, letters[at - 1]).with(at - 1, sign)] : []),
      letters.with(at, ''),
    ])
    assert.deepEqual(new Set(typos.map((typo) => readTellerCode(typo.join('')))), new Set([null, code]))
  })

  test("the server refuses what is another teller's, or of an earlier exchange", async () => {
    assert.throws(() => make.checkCertificate(places[0], certs[1]), /made for another place/)
    assert.throws(() => make.checkPolynomial(places[0], certs, polynomials[1]), /not signed their polynomial/)
    assert.throws(
      () => make.checkOutput(places[0], certs, polynomials, outputs[1]),
      /does not follow from the polynomials/,
    )
    const renewed = certs.with(2, teller.makeCertificate(places[2], newTellerCode()))
    assert.throws(
      () => make.checkPolynomial(places[0], renewed, polynomials[0]),
      /not signed the certificates/,
    )
    const again = polynomials.with(1, await teller.makePolynomial(places[1], codes[1], certs))
    assert.throws(
      () => make.checkOutput(places[0], certs, again, outputs[0]),
      /does not follow from the polynomials/,
    )
  })

  test("a teller refuses another's code, another's messages, and a secret that does not fit", async () => {
    assert.deepEqual(
      codes.map((code) => teller.isCodeOf(places[0], code, certs[0])),
      [true, false, false],
    )
    await assert.rejects(teller.makePolynomial(places[0], codes[1], certs), /not made with this code/)
    const output = (input) => teller.makeOutput(places[0], codes[0], certs, input)
    await assert.rejects(output(make.inputFor(2, polynomials)), /cannot be decrypted/)
    const input = JSON.parse(make.inputFor(1, polynomials))
    await assert.rejects(
      output(JSON.stringify({ ...input, secrets: input.secrets.toReversed() })),
      /not signed by its sender/,
    )
    input.secrets[1] = JSON.parse(await teller.makePolynomial(places[1], codes[1], certs)).secrets[0]
    await assert.rejects(output(JSON.stringify(input)), /from teller 2 does not fit/)
  })

  test('nothing is decrypted before the end, before the shuffles, or by too few', async () => {
    const election = openElection({ questions: [ranking], weights: [1], tellers })
    await election.vote(0, [[1, 2, 3]])
    await assert.rejects(election.turnOf('PartialDecryption', 0), /no encrypted tally yet/)
    election.close()
    const outdated = await election.turnOf('Shuffle', 0)
    await election.take('Shuffle', 1)
    assert.throws(() => make.checkContribution(election.archive(), outdated), /proof of the shuffle/)
    await assert.rejects(election.turnOf('PartialDecryption', 0), /not been shuffled to the end/)
    await election.take('Shuffle', 2)
    election.add({ type: 'EndShuffles' })
    await election.take('PartialDecryption', 0)
    await assert.rejects(election.take('PartialDecryption', 0), /has decrypted before/)
    election.add(await make.makeDecryption(election.archive(), election.server.secret))
    assert.throws(() => make.makeResult(election.archive()), /too few trustees/)
  })

  test('a teller decrypts no rankings that too few tellers have shuffled', async () => {
    const election = openElection({ questions: [ranking], weights: [1], tellers })
    // The server's shuffle is no teller's, and one teller counts once.
    await assert.rejects(
      election.count({ shufflers: [1, 1], decrypters: [0, 1] }),
      /shuffled by 1 of the tellers, and it takes 2/,
    )
  })

  test('a teller touches no archive that has a fault, or lacks their key', async () => {
    const faulty = openElection({ questions: [ranking], weights: [1], tellers })
    const { ballot } = await faulty.ballotOf(0, [null])
    faulty.add({ type: 'Ballot', text: ballot.replace(/"response":"\d+/, '"response":"1') })
    faulty.close()
    for (const type of ['Shuffle', 'PartialDecryption'])
      await assert.rejects(faulty.turnOf(type, 0), /event 1 \(Ballot\): the ballot's signature is wrong/)
    const other = openElection({ questions: [ranking], weights: [1] })
    other.close()
    await assert.rejects(
      teller.shuffleAsTeller(places[0], codes[0], other.archive()),
      /key is not in this election/,
    )
    await assert.rejects(
      teller.decryptAsTeller(places[0], codes[0], other.archive(), outputs[0]),
      /key is not in this election/,
    )
  })
})
