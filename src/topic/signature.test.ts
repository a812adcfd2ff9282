// runner: slow
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { casesOf } from '../../test/support/long-form.ts'
import { pythonJson } from './python-json.ts'
import { fedmsgVerifier } from './signature.ts'
import { fc } from '../../test/support/fast-check.ts'

test('JSON text is written the way Python writes it', () => {
  const json = String.raw` { "b" : [ 1.500 , -0, 1E5,{},[ ] , null,"\/\u00E4ä\n\u0001\u007f🎉\"" ],"a":{"signature":true},"signature":"x","\u0061b":1}`
  assert.equal(
    pythonJson(json, ['signature']),
    String.raw`{"a":{"signature":true},"ab":1,"b":[1.500,-0,1E5,{},[],null,"/\u00e4\u00e4\n\u0001\u007f\ud83c\udf89\""]}`,
  )
  for (const twice of ['{"a":1,"a":1}', String.raw`{"b":[{"a":1,"\u0061":1}]}`])
    assert.equal(pythonJson(twice), null)
  assert.equal(pythonJson('['.repeat(100_000) + ']'.repeat(100_000)), null)
})

const python = ['/usr/bin/python3', 'python3'].find((python) => spawnSync(python, ['-c', '']).status === 0)

test('Python itself produces the same output', { skip: python ? false : 'no Python here' }, async () => {
  const texts = (await fc.sample(fc.jsonValue({ stringUnit: 'binary' }), { numRuns: casesOf(500) }))
    .map((value) => JSON.stringify(value, null, 1))
    // Python formats these numbers differently: 1e+21 for 1e21, and 1e-05 for 0.00001.
    .filter((text) => !/\de|0\.0000/.test(text))
  const script = `import json, sys
for text in json.load(sys.stdin): print(json.dumps(json.loads(text), sort_keys=True, separators=(",", ":")))`
  const { stdout } = spawnSync(python ?? '', ['-c', script], {
    input: JSON.stringify(texts),
    encoding: 'utf8',
  })
  const written = stdout.trimEnd().split('\n')
  assert.equal(written.length, texts.length)
  for (const [n, text] of texts.entries()) assert.equal(pythonJson(text), written[n])
})

/** Signs as fedmsg does, which keeps three digits of floats. Arguments: the message, the certificate and its key. */
const signing = `
import base64, json, subprocess, sys
dumps = lambda value: json.dumps(value, sort_keys=True, separators=(",", ":")).replace("1.5", "1.500")
message = json.loads(sys.argv[1])
message["crypto"] = "x509"
command = ["openssl", "dgst", "-sha1", "-sign", sys.argv[3]]
signature = subprocess.run(command, input=dumps(message).encode(), stdout=subprocess.PIPE, check=True).stdout
certificate = open(sys.argv[2], "rb").read()
encode = lambda data: base64.encodebytes(data).decode()
print(dumps({**message, "signature": encode(signature), "certificate": encode(certificate)}))
`

test(
  'a message signed for fedmsg is verified, and nothing else is',
  { skip: python ? false : 'no Python here' },
  (t) => {
    const folder = mkdtempSync(join(tmpdir(), 'plenum-signature-'))
    t.after(() => rmSync(folder, { recursive: true }))
    const openssl = (command: string): void => {
      const { status, stderr } = spawnSync('openssl', command.split(' '), { cwd: folder, encoding: 'utf8' })
      assert.equal(status, 0, stderr)
    }
    for (const name of ['ca', 'other'])
      openssl(
        `req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=${name} -keyout ${name}.key -out ${name}.crt`,
      )
    openssl('req -newkey rsa:2048 -nodes -subj /CN=shell-app01 -keyout app.key -out app.csr')
    openssl('x509 -req -in app.csr -CA ca.crt -CAkey ca.key -CAcreateserial -days 2 -out app.crt')
    const authority = (name: string) => readFileSync(join(folder, `${name}.crt`), 'utf8')
    const message = {
      topic: 'org.a',
      i: 1,
      timestamp: 1393878837,
      msg: { ä: '日本 🎉', time: 1.5, b: [], a: null },
    }
    const sign = (name: string): string => {
      const args = ['-c', signing, JSON.stringify(message), `${name}.crt`, `${name}.key`]
      return spawnSync(python ?? '', args, { cwd: folder, encoding: 'utf8' }).stdout.trim()
    }
    const check = (text: string, { topic = 'org.a', by = 'ca', now = Date.now() } = {}): boolean =>
      fedmsgVerifier(authority(by), () => now)(topic, text, JSON.parse(text) as object)

    const signed = sign('app')
    assert.match(signed, /"time":1\.500,/)
    assert.ok(check(signed))
    assert.ok(check(signed.replace('{', ' {\n')))
    const days = 86_400_000
    for (const [what, isGenuine] of Object.entries({
      'another topic': check(signed, { topic: 'org.b' }),
      'another authority': check(signed, { by: 'other' }),
      'a certificate that has ended': check(signed, { now: Date.now() + 3 * days }),
      'a certificate that is not yet valid': check(signed, { now: Date.now() - days }),
      'another content': check(signed.replace('"i":1', '"i":2')),
      'another text of a number': check(signed.replace('1.500', '1.5')),
      'one key more': check(signed.replace('{', '{"headers":{},')),
      'a key that is there twice': check(signed.replace('{', '{"i":2,')),
      'the certificate of somebody else': check(sign('other')),
      'no signature': check(JSON.stringify(message)),
      'no object': check('[]'),
      'no certificate': check(signed.replace(/"certificate":"[^"]*"/, '"certificate":"eA=="')),
    }))
      assert.equal(isGenuine, false, what)
    assert.throws(() => fedmsgVerifier('', Date.now), /no certificate/)
  },
)
