// runner: slow
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createHash, generateKeyPairSync, type KeyObject } from 'node:crypto'
import { damage, makeBallot, publish, publishSealed, someOf } from '../../../../test/support/ballots.ts'
import { casesOf } from '../../../../test/support/long-form.ts'
import { Random } from '../../../../test/support/random.ts'
import type { Marks } from '../../assembly/data.ts'
import { checkBallots } from './published.ts'
import { makeBallotKeys, privateKeyOf, stampOf } from './sign.ts'
import { FileError } from '../../../edge/files/text-file.ts'
import { verifyCommand } from '../../cli/verify.ts'

type Second = { checkList: (text: string, code?: string) => { status: number; lines: string[] } }
/** The script is imported at run time, uncompiled, exactly as it is released. */
const second = new URL('../../../../release/verify-ballots.mjs', import.meta.url).href
const { checkList } = (await import(second)) as Second
const keys = await makeBallotKeys()
const all = publish(keys, [0, 1, 2, null, 0, 0, 1, null])
const foreign = publish(keys, [0, 1], 8)
const marks = [
  [1, 0, -1],
  [1, 1, 0],
  [0, 0, 0],
  [0, -1, -1],
  [1, 1, 1],
  [-1, 0, 0],
] satisfies Marks[]
const election = publish(keys, marks, 7, { method: 'each', seats: 2 })

const verify = (text: string | null, ...args: string[]) =>
  verifyCommand.run(verifyCommand.parse(['ballots.json', ...args]), {
    read() {
      if (text === null) throw new FileError('unreadable', 'cannot be read: it is a folder')
      return Buffer.from(text)
    },
  })

const lists = casesOf(200)

test(`both verifiers agree on ${lists} valid lists and ${lists} invalid ones`, async () => {
  for (let seed = 0; seed < lists; seed++) {
    const random = new Random(seed)
    const list = someOf(seed % 2 === 0 ? all : election, random)
    const good = JSON.stringify(list)
    const [first, second] = [await verify(good), checkList(good)]
    assert.deepEqual([first.status, second.status], [0, 0], `${seed}: ${first.text}; ${second.lines.join()}`)
    const { how, text } = damage(list, foreign, random)
    const [ours, theirs] = [await verify(text), checkList(text)]
    assert.ok(ours.status > 0, `${seed}, ${how}: ${ours.text}`)
    assert.equal(theirs.status, ours.status, `${seed}, ${how}: ${ours.text}; ${theirs.lines.join()}`)
  }
})

test('the verifier prints a line for each check, and finds a ballot by its code, however the code is typed', async () => {
  const list = publish(keys, [0, 0, 1, null, 0])
  const text = JSON.stringify(list)
  const checked = await checkBallots(text)
  const [code = ''] = checked?.ballots.keys() ?? []
  const choice = checked?.ballots.get(code)?.choice ?? null
  const said = typeof choice === 'number' ? `"${list.answers[choice]}"` : 'blank'
  const told = await verify(text, '--code', code.toLowerCase().replace('-', ' '))
  assert.equal(told.status, 0)
  assert.deepEqual(told.text.split('\n').slice(-3), [
    'ok    5 ballots, 6 papers, 8 who could vote',
    'ok    Counted: "Yes" 3, "No" 1, "Maybe" 0, blank 1',
    `ok    Ballot ${code} is counted: ${said}`,
  ])
  assert.equal(checkList(text, code).lines.at(-1), `Ballot ${code}: ${said}`)
  assert.deepEqual(
    await verify(text, '--code=AAAA-AAAA', '--json').then(({ text }) => JSON.parse(text).ok),
    false,
  )
  assert.equal(checkList(text, 'AAAA-AAAA').status, 1)
})

test('an election is counted per name, with votes for and against if each name is voted on separately', async () => {
  const text = JSON.stringify(election)
  assert.match((await verify(text)).text, /Counted: "Yes" 3 \(against: 1\), "No" 2 \(against: 1\), "Maybe" 1/)
  const code = [...((await checkBallots(text))?.ballots ?? [])].find(
    ([, { choice }]) => String(choice) === '1,0,-1',
  )
  assert.ok(code)
  const told = await verify(text, '--code', code[0])
  assert.equal(told.text.split('\n').at(-1), `ok    Ballot ${code[0]} is counted: "Yes" (yes), "Maybe" (no)`)
  assert.equal(checkList(text, code[0]).lines.at(-1), `Ballot ${code[0]}: "Yes", "Maybe" no`)
  // One mark more than there are seats.
  const limited = publish(keys, [[1, 1, 1]], 7, { method: 'limited', seats: 2 })
  assert.deepEqual(
    [(await verify(JSON.stringify(limited))).status, checkList(JSON.stringify(limited)).status],
    [1, 1],
  )
})

test('one teller’s key opens a sealed urn, and both verifiers read the same contents', async () => {
  const sealed = await publishSealed(keys, [0, 0, 1, null])
  const chosen = await publishSealed(keys, marks, { method: 'each', seats: 2 })
  for (const list of [sealed, chosen]) {
    const text = JSON.stringify(list)
    const [ours, theirs] = [await verify(text), checkList(text)]
    assert.deepEqual([ours.status, theirs.status], [0, 0], `${ours.text}; ${theirs.lines.join()}`)
    assert.match(ours.text, /Sealed with key \S{39} of "Ann", \S{39} of "Ben"/)
    assert.match(ours.text, /void 1$/m)
    for (const code of (await checkBallots(text))?.ballots.keys() ?? []) {
      const [one, other] = [(await verify(text, '--code', code)).text, checkList(text, code).lines.at(-1)]
      assert.equal(one.includes('void, as it'), other?.endsWith('void'), `${one}; ${other}`)
    }
  }
  const [ann, ben] = sealed.tellers ?? []
  assert.ok(ann && ben)
  const wrong: Partial<typeof sealed>[] = [
    { tellers: [ann, { ...ben, opens: null }] },
    { tellers: [{ ...ann, opens: ben.opens }, ben] },
    { tellers: [ben, ann] },
    { tellers: [ben] },
    { unread: 0 },
    { tally: [1, 2, 0] },
    { ballots: sealed.ballots.slice(1) },
    { ballots: sealed.ballots.map((one) => ({ ...one, choice: 0 })) },
  ]
  for (const changes of wrong) {
    const text = JSON.stringify({ ...sealed, ...changes })
    assert.deepEqual([(await verify(text)).status, checkList(text).status], [1, 1], JSON.stringify(changes))
  }
})

test('if tellers countersign papers, both verifiers require every teller’s signature on every paper', async () => {
  const [ann, ben, eve] = await Promise.all([makeBallotKeys(), makeBallotKeys(), makeBallotKeys()])
  const list = await publishSealed(keys, [0, 0, 1], undefined, [ann, ben])
  const verdicts = async (one: object): Promise<number[]> => {
    const text = JSON.stringify(one)
    return [(await verify(text)).status, checkList(text).status]
  }
  assert.deepEqual(await verdicts(list), [0, 0])
  assert.match(
    (await verify(JSON.stringify(list))).text,
    /Each paper is signed by key \S{39} and by each teller/,
  )
  // The server's key can forge everything except what the tellers sign.
  const forged = await publishSealed(keys, [0, 0, 1], undefined, [ann, eve])
  const { tellers = [], ballots } = list
  const wrong: object[] = [
    { ...list, ballots: ballots.map((one) => ({ ...one, countersigned: undefined })) },
    { ...list, ballots: ballots.map((one) => ({ ...one, countersigned: one.countersigned?.slice(0, 1) })) },
    { ...list, ballots: ballots.map((one) => ({ ...one, countersigned: one.countersigned?.toReversed() })) },
    { ...list, tellers: tellers.map((one) => ({ ...one, signs: undefined })) },
    { ...list, tellers: tellers.map((one, n) => (n === 0 ? one : { ...one, signs: list.key })) },
    { ...forged, tellers: forged.tellers?.map((one, n) => ({ ...one, signs: tellers[n]?.signs })) },
  ]
  // One of two tellers was left out from the beginning.
  wrong.push(await publishSealed(keys, [0, 0, 1], undefined, [ann]))
  for (const one of wrong) assert.deepEqual(await verdicts(one), [1, 1], JSON.stringify(one).slice(0, 2000))
})

test('a ballot is invalid if its key is encoded as a hybrid point, which OpenSSL reads and browsers do not', async () => {
  const own = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const spki = own.publicKey.export({ type: 'spki', format: 'der' })
  spki[26] = 6 + ((spki.at(-1) ?? 0) & 1)
  const hybrid = { ...own, publicKey: { export: () => spki } as unknown as KeyObject }
  const { tellers: _, ...list } = publish(keys, [])
  const keyHash = createHash('sha256').update(keys.publicKey).digest('hex')
  const ballot = makeBallot({ ...list, keyHash }, keys, 0, hybrid)
  const stamp = stampOf(list, ballot, privateKeyOf(keys.stampPrivate)).toString('base64url')
  const text = JSON.stringify({ ...list, ballots: [{ ...ballot, stamp }], tally: [1, 0, 0] })
  assert.deepEqual([(await verify(text)).status, checkList(text).status], [1, 1])
})

test('a key in a non-canonical encoding is invalid', async () => {
  // The last character has two unused bits.
  const respelled = all.stampKey.slice(0, -1) + String.fromCharCode(all.stampKey.charCodeAt(58) + 1)
  assert.deepEqual(Buffer.from(respelled, 'base64url'), Buffer.from(all.stampKey, 'base64url'))
  const text = JSON.stringify({ ...all, stampKey: respelled })
  assert.deepEqual([(await verify(text)).status, checkList(text).status], [1, 1])
})

test('a file that is not a list of ballots is not reported as a wrong list', async () => {
  for (const text of ['', '{}', 'null', '[]', '{"format":"plenum-ballots-3"}']) {
    assert.equal((await verify(text)).status, 2, text)
    assert.equal(checkList(text).status, 2, text)
  }
  assert.deepEqual(await verify(null), { text: '"ballots.json" cannot be read: it is a folder', status: 2 })
  assert.throws(() => verifyCommand.parse([]), /^Error: verify takes FILE/)
  assert.throws(() => verifyCommand.parse(['a', 'b']), /verify takes FILE/)
  assert.throws(() => verifyCommand.parse(['a', '-dburl', 'x']), /verify takes FILE/)
})
