import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { test } from 'node:test'
import { addLine, beginChain, type ChainLine } from './chain.ts'

const opening = { id: 12, t: 1_773_511_331_000_001, sender: null, text: 'This meeting is now open' }
const said = { id: 13, t: 1_773_511_332_500_000, sender: 7, text: 'Grüße' }
const hashOf = (lines: readonly ChainLine[]): string =>
  Buffer.from(lines.reduce(addLine, beginChain(3, 12))).toString('hex')

test('a record’s digest is as docs/clients/minutes-file.md specifies, also when computed with an independent tool', () => {
  // openssl hashes the text as documented there; ü and ß take two bytes.
  const sha256 = (input: Buffer | string): Buffer =>
    execFileSync('openssl', ['dgst', '-sha256', '-binary'], { input })
  const h0 = sha256('plenum-record-1\n3\n12')
  const h1 = sha256(Buffer.concat([h0, sha256('2:1216:17735113310000012:-124:This meeting is now open')]))
  const h2 = sha256(Buffer.concat([h1, sha256('2:1316:17735113325000001:77:Grüße')]))
  assert.equal(hashOf([opening]), h1.toString('hex'))
  assert.equal(hashOf([opening, said]), h2.toString('hex'))
})

test('any change to a record changes its digest', () => {
  const whole = hashOf([opening, said])
  const others: readonly (readonly ChainLine[])[] = [
    [said, opening],
    [opening],
    [opening, said, said],
    [opening, { ...said, id: 14 }],
    [opening, { ...said, t: said.t + 1 }],
    [opening, { ...said, sender: null }],
    [opening, { ...said, text: 'Grüsse' }],
    // These are the same digits, split differently.
    [opening, { ...said, sender: 77, text: 'rüße' }],
  ]
  const hashes = new Set(others.map(hashOf))
  assert.equal(hashes.size, others.length)
  assert.ok(!hashes.has(whole))
})
