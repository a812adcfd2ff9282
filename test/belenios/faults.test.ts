import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { suite, test } from 'node:test'
import { ed25519, ED25519_TORSION_SUBGROUP } from '@noble/curves/ed25519.js'
import { curve } from '../../src/belenios/curve.ts'
import { compact, hexHash } from '../../src/belenios/hashes.ts'
import { proveKnowledge } from '../../src/belenios/prove.ts'
import { verifyArchive } from '../../src/belenios/verify.ts'
import { written } from '../../src/belenios/written.ts'
import { archiveOf, eventsOf, samplePath, voterOf } from '../support/belenios.ts'
import { Random, seed } from '../support/random.ts'

const nothingKept = { code: null, digest: null }
const verify = (events, kept = {}) => verifyArchive(archiveOf(events), { ...nothingKept, ...kept })
const faultsIn = ({ checks }) => checks.flatMap(({ ok, text }) => (ok === false ? [text] : []))

/** Each case changes the events, and names the one fault that this must give. */
function refuses(eventsFor, cases) {
  test('is sound as it is', async () => assert.deepEqual(faultsIn(await verify(eventsFor())), []))
  for (const [name, [change, fault]] of Object.entries(cases))
    test(name, async () => {
      const events = eventsFor()
      change(events)
      assert.match(faultsIn(await verify(events)).join('\n'), fault)
    })
}

const bump = (holder, key) => (holder[key] = String((BigInt(holder[key]) + 1n) % curve.order))
const shift = (holder, key) => (holder[key] = curve.read(holder[key]).times(curve.generator).toString())
const reversed = (hex) => Buffer.from(hex, 'hex').reverse().toString('hex')
/** A point of the curve that is outside the group. */
const twisted = (element) =>
  reversed(
    ed25519.Point.fromHex(reversed(element.toString()))
      .add(ed25519.Point.fromHex(ED25519_TORSION_SUBGROUP[1]))
      .toHex(),
  )

const [summed, ranked] = ['tool-3.3-ed25519', 'trial-ed25519-ranked']

suite('the chain', () =>
  refuses(() => eventsOf(summed).slice(0, 3), {
    'a wrong parent': [
      (events) => (events[2].over = { parent: hexHash('') }),
      /^event 2 does not name the event before/,
    ],
    'a wrong height': [(events) => (events[2].over = { height: 3 }), /^event 2 has the height 3/],
    'missing data': [
      (events) => (events[1].over = { payload: hexHash('') }),
      /^event 1 \(Ballot\): the archive lacks data/,
    ],
    'no setup': [(events) => events.shift(), /does not begin with the setup/],
    'a second setup': [(events) => events.push(events[0]), /^event 3 \(Setup\): it cannot follow/],
    'a late ballot': [
      (events) => events.splice(2, 0, { type: 'EndBallots' }),
      /^event 3 \(Ballot\): it cannot follow EndBallots/,
    ],
    'data at an end': [(events) => (events[2].type = 'EndBallots'), /^event 2 \(EndBallots\): it has data/],
    'a ballot twice': [(events) => events.push(events[1]), /^event 3 \(Ballot\): the ballot was cast before/],
    'deep JSON': [(events) => (events[1].data = '['.repeat(2 ** 20)), /the ballot is nested more than/],
  }),
)

suite('the setup', () => {
  const of =
    (change) =>
    ([{ data }]) =>
      change({ ...data, single: data.trustees[0][1], shared: data.trustees[1][1] })
  const neutral = curve.one.toString()
  refuses(() => eventsOf(ranked).slice(0, 1), {
    'another key': [of(({ election }) => shift(election, 'public_key')), /key is not that of its trustees/],
    'a key that hides nothing': [
      of(({ election, trustees }) => {
        election.public_key = neutral
        trustees.splice(0, 2, [
          'Single',
          { pok: proveKnowledge(curve, `pok|Ed25519|${neutral}`, 0n), public_key: neutral },
        ])
      }),
      /key hides nothing/,
    ],
    'an impossible question': [
      of(({ election }) => (election.questions[1].min = 3)),
      /more answers than it allows/,
    ],
    'a ranking in a group without them': [
      of(({ election }) => (election.group = 'BELENIOS-2048')),
      /ranked question is not possible/,
    ],
    'a credential twice': [of(({ credentials }) => credentials.push(`${credentials[0]},2`)), /listed twice/],
    'a credential outside the group': [
      of(({ credentials }) => credentials.push(twisted(credentials[0]))),
      /outside the group/,
    ],
    'the neutral credential': [
      of(({ credentials }) => credentials.push(neutral)),
      /a credential is malformed/,
    ],
    "a trustee's proof": [of(({ single }) => bump(single.pok, 'response')), /does not prove that they know/],
    "a share's proof": [
      of(({ shared }) => bump(shared.verification_keys[1].pok, 'response')),
      /does not prove that they know/,
    ],
    'a certificate': [
      of(({ shared }) => bump(shared.certs[0].signature, 'response')),
      /trustee 1 .* not signed their certificate/,
    ],
    'a polynomial': [
      of(({ shared }) => bump(shared.coefexps[1].signature, 'response')),
      /trustee 2 .* not signed their polynomial/,
    ],
    'the list of certificates': [
      of(({ shared }) => bump(shared.signatures[2], 'response')),
      /trustee 3 .* not signed the certificates/,
    ],
    'no signatures of the certificates': [
      of(({ shared }) => delete shared.signatures),
      /trustee 1 of a threshold has not signed the certificates/,
    ],
    'no signature of a share': [
      of(({ shared }) => delete shared.verification_keys[1].signature),
      /trustee 2 of a threshold has not signed their key/,
    ],
    "a share's signature": [
      of(({ shared }) => bump(shared.verification_keys[0].signature, 'response')),
      /not signed their key/,
    ],
    'another threshold': [of(({ shared }) => (shared.threshold = 1)), /made for another place/],
    'a threshold that nobody can reach': [of(({ shared }) => (shared.threshold = 4)), /4 of 3 trustees/],
    'a share of its own': [
      of(({ shared, single }) => (shared.verification_keys[2] = single)),
      /does not follow from the polynomials/,
    ],
  })

  test('what is not known is not called faulty', async () => {
    for (const [change, unknown] of [
      [{ version: 2 }, "version 2 of the election's format"],
      [{ group: 'P-256' }, 'the group P-256'],
      [{ questions: [{ type: 'Lists', value: {} }] }, 'a question of the type Lists'],
    ]) {
      const [setup] = eventsOf(summed)
      Object.assign(setup.data.election, change)
      assert.deepEqual(await verify([setup]), { unknown })
    }
  })
})

suite('a ballot', () => {
  const [{ data: setup }] = eventsOf(ranked)
  const [voter, other] = [voterOf(setup.election), voterOf(setup.election)]
  const answers = [voter.answer(0, [0, 1, 0]), voter.answer(1, [1, 0, 1, 0]), voter.answer(2, [7])]
  const eventsFor = () => [
    { type: 'Setup', data: Object.assign({}, setup, { credentials: [voter.credential, other.credential] }) },
    { type: 'Ballot', data: voter.sign(answers) },
  ]
  const cast = (make) => (events) => (events[1].data = make())
  const answering = (at, make) => cast(() => voter.sign(answers.with(at, make())))
  const marking = (at, numbers) => answering(at, () => voter.answer(at, numbers))
  const elsewhere = voterOf({ ...setup.election, name: 'Another' })
  refuses(eventsFor, {
    'of a stranger': [([{ data }]) => data.credentials.shift(), /credential is not on the list/],
    'with a wrong signature': [
      ([, { data }]) => bump(data.signature.proof, 'response'),
      /signature is wrong/,
    ],
    'that was changed after it was signed': [
      ([, { data }]) => (data.answers = answers.with(2, voter.answer(2, [8]))),
      /signature is wrong/,
    ],
    'with another uuid': [cast(() => voter.sign(answers, { election_uuid: 'x' })), /for another election/],
    'with another fingerprint': [
      cast(() => voter.sign(answers, { election_hash: 'x' })),
      /for another election/,
    ],
    'with a space': [cast(() => `${written(voter.sign(answers))} `), /not written in the one way/],
    'with an answer too few': [cast(() => voter.sign(answers.slice(0, 2))), /malformed at answers\.2/],
    'with a mark too few': [marking(1, [1, 0, 0]), /question 2 has 3 marks/],
    'with two votes for one answer': [marking(1, [2, 0, 0, 0]), /a mark in question 2 is 0 or 1/],
    'with too many marks': [marking(1, [1, 1, 1, 0]), /question 2 has from 0 to 2 marks/],
    'with too few marks, and not blank': [marking(0, [0, 0, 0]), /question 1 has from 1 to 1 marks/],
    'that is blank and has a mark': [marking(0, [1, 1, 0]), /a blank vote in question 1/],
    "with another voter's marks": [
      answering(0, () => other.answer(0, [0, 1, 0])),
      /a mark in question 1 is 0 or 1/,
    ],
    "with another voter's ranking": [answering(2, () => other.answer(2, [7])), /the ranking of question 3/],
    'with proofs from another election': [
      (events) => {
        events[0].data.credentials = [elsewhere.credential]
        const { election_hash } = events[1].data
        events[1].data = elsewhere.sign(answers.with(0, elsewhere.answer(0, [0, 1, 0])), { election_hash })
      },
      /a mark in question 1 is 0 or 1/,
    ],
    'with a point outside the group': [
      answering(2, () => ({
        ...answers[2],
        choices: { ...answers[2].choices, beta: twisted(answers[2].choices.beta) },
      })),
      /outside the group at answers\.2\.choices\.beta/,
    ],
    'with a number beyond the order': [
      ([, { data }]) => (data.signature.proof.response += curve.order),
      /not below the group's order/,
    ],
    'that is ranked and weighted': [
      ([{ data }]) => (data.credentials[0] += ',2'),
      /is ranked, and the ballot has the weight 2/,
    ],
  })

  test('is found by its tracking code, until its voter casts another', async () => {
    const events = [...eventsFor(), eventsFor()[1]]
    const [first, second] = [1, 2].map((at) => compact(hexHash(written(events[at].data))))
    assert.deepEqual(faultsIn(await verify(events, { code: first })), [
      `the ballot ${first} was replaced by ${second}`,
    ])
    assert.deepEqual(faultsIn(await verify(events, { code: second })), [])
  })
})

test('in a field, a number outside the group is refused', async () => {
  const events = eventsOf('tool-2.0-field').slice(0, 2)
  events[1].data.answers[0].choices[0].alpha = '2'
  assert.match(faultsIn(await verify(events))[0], /outside the group at answers\.0\.choices\.0\.alpha/)
})

suite('the count of sums', () =>
  refuses(() => eventsOf(summed), {
    'a dropped ballot': [
      (events) => events.splice(1, 1),
      /\(EncryptedTally\): it counts 3 ballots, but 2 count/,
    ],
    'a wrong weight': [(events) => events[5].data.total_weight++, /has the weight 9/],
    'a wrong sum': [
      (events) => shift(events[5].data.encrypted_tally[0][1], 'beta'),
      /tally of question 1 is not that of/,
    ],
    'a wrong factor': [
      (events) => shift(events[6].data.payload.decryption_factors[0], 1),
      /^event 6 .* proof of a decryption/,
    ],
    'a factor outside the group': [
      (events) => {
        const [factors] = events[6].data.payload.decryption_factors
        factors[0] = twisted(factors[0])
      },
      /^event 6 .* the decryption has a value outside the group/,
    ],
    'a wrong ballot before a wrong weight': [
      (events) => {
        bump(events[2].data.signature.proof, 'response')
        events[5].data.total_weight++
      },
      /^event 2 .* signature is wrong/,
    ],
    'an unknown trustee': [(events) => (events[6].data.owner = 2), /there is no trustee 2/],
    'a decryption twice': [(events) => events.splice(6, 0, events[6]), /has decrypted before/],
    'a wrong result': [
      (events) => (events[7].data.result = [[0, 2, 6]]),
      /^event 7 \(Result\): the result of question 1/,
    ],
    'a result that wraps round': [
      (events) => (events[7].data.result[0][0] = String(curve.order)),
      /the result is malformed/,
    ],
  }),
)

suite('the count of rankings', () => {
  const shuffle = (change) => (events) => change(events[9].data.payload)
  const wrongShuffle = /^event 9 \(Shuffle\): the proof of the shuffle of question 3/
  refuses(() => eventsOf(ranked), {
    'a ranking twice in the tally': [
      (events) => (events[8].data.encrypted_tally[2][0] = events[8].data.encrypted_tally[2][1]),
      /tally of question 3/,
    ],
    'a ranking changed by a shuffle': [
      shuffle(({ ciphertexts }) => shift(ciphertexts[0][2], 'beta')),
      wrongShuffle,
    ],
    'a shuffle with a point outside the group': [
      shuffle(({ proofs }) => (proofs[0][3][1] = twisted(proofs[0][3][1]))),
      /^event 9 .* the shuffle has a value outside the group/,
    ],
    'a ranking dropped by a shuffle': [shuffle(({ ciphertexts }) => ciphertexts[0].pop()), wrongShuffle],
    ...Object.fromEntries(
      [0, 1, 2, 3].map((at) => [
        `response ${at + 1} of a shuffle`,
        [shuffle(({ proofs }) => bump(proofs[0][1], at)), wrongShuffle],
      ]),
    ),
    "a response in a shuffle's chain": [shuffle(({ proofs }) => bump(proofs[0][1][4], 4)), wrongShuffle],
    "another trustee's decryption": [
      (events) => (events[14].data.owner = 3),
      /^event 14 .* proof of a decryption/,
    ],
    'too few of a threshold': [(events) => events.splice(14, 1), /too few trustees/],
    'a wrong ranking in the result': [
      (events) => events[15].data.result[2][0].reverse(),
      /the result of question 3/,
    ],
  })
})

test('a damaged file is never sound and complete, and never ends the check in an error', async () => {
  const random = new Random(seed)
  const sound = readFileSync(samplePath(summed))
  const expected = await verifyArchive(sound, nothingKept)
  // Only the sizes and the files themselves count: tar's other fields, and its padding, are not read.
  const places = Array.from(sound.keys()).filter(
    (at) => at > 1024 && sound[at] !== 0 && (at % 512 < 136 || at % 512 > 156),
  )
  let refused = 0
  for (let round = 0; round < 60; round++) {
    const at = random.pick(places)
    const bytes =
      round % 3 === 0
        ? sound.subarray(0, at)
        : Buffer.from(sound).fill(sound[at] ^ (1 + random.below(255)), at, at + 1)
    const verdict = await verifyArchive(bytes, nothingKept)
    if (verdict.checks.some(({ ok }) => ok !== true)) refused++
    else assert.deepEqual(verdict, expected, `byte ${at}`)
  }
  assert.ok(refused >= 40, `${refused} were refused`)
})
