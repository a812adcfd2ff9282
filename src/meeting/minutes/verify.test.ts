// runner: slow
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { casesOf } from '../../../test/support/long-form.ts'
import { Random } from '../../../test/support/random.ts'
import {
  changeAt,
  leavesOf,
  signedAgain,
  signer,
  verify,
  verifyBoth,
} from '../../../test/support/verifiers.ts'
import { verifyCommand } from '../cli/verify.ts'
import { noteText } from './notes.ts'
import { canonical, hashOfKey, sha256 } from './hashes.ts'
import { makeKey, readSigner } from './sign.ts'

const released = (name: string) => JSON.parse(readFileSync(`test/meeting/released/${name}.json`, 'utf8'))
const minutes = released('minutes-1')
const digest = minutes.facts.seals.at(-1).hash
const statusOf = async (...args: Parameters<typeof verifyBoth>) => (await verifyBoth(...args)).status

test('minutes of the first format verify under its rule on ties, and what they do not prove is said', async () => {
  const { status, texts } = await verifyBoth(minutes, { digest, key: 'a050-837d-8507-0582' })
  assert.equal(status, 0, texts[0])
  for (const text of texts) {
    assert.match(text, /"Raise the fee\?": .*carried.*: 1 of 10, the tie decided by the chair/)
    assert.match(text, /"Treasurer": .*elected.*: "Bob" \(by lot\)/)
    assert.equal(text.match(/held under the rule of plenum-minutes-1/g)?.length, 2)
    assert.match(text, /Not proven by plenum-minutes-1/)
  }
  for (const name of ['ballots-1', 'ballots-1-sealed']) assert.equal((await verify(released(name))).status, 0)
})

test('the third to sixth formats are checked, and a later one is refused as newer', async () => {
  const as = (format) => signedAgain(minutes, (file) => (file.format = file.facts.format = format))
  for (const format of ['plenum-minutes-3', 'plenum-minutes-4', 'plenum-minutes-5', 'plenum-minutes-6'])
    for (const text of (await verifyBoth(as(format))).texts) assert.match(text, /"Raise the fee\?"/)
  const later = await verifyBoth(as('plenum-minutes-11'))
  assert.equal(later.status, 2)
  for (const text of later.texts) assert.match(text, /newer format/)
})

const edits = casesOf(300)

test(`both verifiers detect each of ${edits} edits of signed minutes`, async () => {
  const paths = leavesOf(minutes)
  for (let seed = 0; seed < edits; seed++) {
    const [file, path] = [structuredClone(minutes), new Random(seed).pick(paths)]
    changeAt(file, path)
    assert.ok((await statusOf(file, {}, path.join('.'))) > 0, path.join('.'))
  }
})

test('both verifiers compute every field of an outcome, and compare it with the record’s words', async () => {
  const outcomes = leavesOf(minutes.facts).filter(
    (at) => at.includes('outcome') && Number(at[1]) < 2 && at.at(-1) !== 'name',
  )
  for (const change of [
    ...outcomes.map(
      (at) =>
        ({ facts }) =>
          changeAt(facts, at),
    ),
    ({ facts }) => facts.polls[1].answers.reverse(),
    ({ facts }) => (facts.polls[5].question = 'Expel Member 106?'),
    ({ facts }) => facts.polls[5].ballots.ballots.pop(),
    ({ facts }) => facts.polls.splice(2, 1),
  ])
    assert.equal(await statusOf(signedAgain(minutes, change), { digest }), 1, String(change))
})

test('a stranger’s key is accepted neither for a note nor as the expected one', async () => {
  const stranger = readSigner(makeKey())
  const note = {
    kind: 'correction',
    name: 'Ada',
    text: 'It was carried',
    added: minutes.facts.finished,
  } as const
  const text = noteText(sha256(canonical(minutes.facts)), null, note)
  assert.equal(await statusOf({ ...minutes, notes: [{ ...note, ...signer.sign(text) }] }), 0)
  assert.equal(await statusOf({ ...minutes, notes: [{ ...note, ...stranger.sign(text) }] }), 1)
  assert.equal(await statusOf(minutes, { key: stranger.key }), 1)
  assert.equal(
    await statusOf(
      { ...minutes, facts: { ...minutes.facts, key: null }, signature: null },
      { key: signer.key },
    ),
    1,
  )
})

test('no option is ignored', async () => {
  const ballots = released('ballots-1')
  assert.equal(await statusOf(minutes, { code: 'AAAA-AAAA' }), 1)
  assert.equal(await statusOf(minutes, { digest: '' }), 1)
  assert.equal((await verify(ballots, '--digest', digest)).status, 2)
  assert.equal((await verify(ballots, '--key', hashOfKey(ballots.key))).status, 0)
  assert.equal((await verify(ballots, '--key', signer.key)).status, 1)
  for (const args of [
    ['--key', 'short'],
    ['--page', '--code', 'A'],
    ['--digest', 'a', '--digest', 'b'],
  ])
    assert.throws(() => verifyCommand.parse(['file', ...args]), /verify takes/)
})

test('without a signature, the version, the seals and the form of notes are still checked', async () => {
  const unsigned = (change) => {
    const file = { ...structuredClone(minutes), signature: null, notes: [] }
    file.facts.key = null
    change(file)
    return file
  }
  const note = { kind: 'approval', name: 'Ada', text: '', added: '', key: null, signature: null }
  const said = (seal) =>
    minutes.lines.some(({ text }) => text.startsWith(`Digest up to here: ${seal.hash.slice(0, 4)}-`))
  assert.equal(await statusOf(unsigned((file) => file.notes.push(note))), 0)
  for (const change of [
    ({ facts }) => facts.version++,
    ({ facts }) => (facts.version = '1'),
    ({ facts }) => (facts.previous = digest),
    ({ facts }) => Object.assign(facts, { version: 2, previous: 'earlier' }),
    ({ facts }) => Object.assign(facts, { version: 2, previous: [digest] }),
    ({ facts }) => facts.seals.splice(facts.seals.findIndex(said), 1),
    ({ facts }) => (facts.seals[1].isChanged = 'no'),
    (file) => (file.notes = 'none'),
    (file) => file.notes.push({ ...note, kind: 'decision' }),
    (file) => file.notes.push({ ...note, name: 7 }),
  ])
    assert.equal(await statusOf(unsigned(change)), 1, String(change))
  for (const text of (await verifyBoth(unsigned(({ facts }) => (facts.seals[1].isChanged = true)))).texts)
    assert.match(text, /The server found the record changed before line \d+/)
})
