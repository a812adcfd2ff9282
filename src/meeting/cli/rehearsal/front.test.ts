import assert from 'node:assert/strict'
import { test } from 'node:test'
import { explainRefusal, judgeCertificate, Refused } from './front.ts'

const day = 86_400_000
const now = Date.parse('2027-01-03T12:00:00Z')
const certificate = (from: number, to: number) => ({
  validFrom: new Date(now + from * day).toUTCString(),
  validTo: new Date(now + to * day).toUTCString(),
  subjectAltName: 'DNS:meetings.example.org',
  checkHost: (name: string) => (name === 'meetings.example.org' ? name : undefined),
  checkIP: () => undefined,
})
const judge = (from: number, to: number, host = 'meetings.example.org') =>
  judgeCertificate(certificate(from, to), host, now)

test('a certificate that expires soon is reported as wrong; an expired one, or one for another name, stops the rehearsal', () => {
  assert.deepEqual(judge(-30, 60), { days: 60, isUsable: true, fault: null })
  // A six-day certificate is renewed every other day.
  assert.equal(judge(-2, 4).fault, null)
  assert.equal(judge(-3000, 15).fault, null)
  const near = judge(-84, 6)
  assert.ok(near.isUsable)
  assert.match(near.fault ?? '', /^the certificate ends on .* in 6 days: renew it/)
  const over = judge(-91, -1)
  assert.equal(over.isUsable, false)
  assert.match(over.fault ?? '', /has expired/)
  for (const host of ['www.example.org', '192.0.2.1'])
    assert.match(judge(-1, 89, host).fault ?? '', /is not for .* but for DNS:meetings.example.org/)
})

test('for any answer from the web server, the report says what to do', () => {
  const told = (status: number | null, body = '') =>
    explainRefusal(new Refused(status, body), new URL('https://meetings.example.org'), '/run/r.sock')
  assert.match(told(404), /take over "location .* proxy_pass http:\/\/unix:\/run\/r.sock:\/;/s)
  assert.match(told(426), /Upgrade .* take over "location/)
  assert.match(told(429), /limit_req/)
  assert.match(told(503), /limit_req/)
  assert.match(told(503, 'No rehearsal is under way here.\n'), /does not reach \/run\/r.sock/)
  // A 502 comes from the meetings' own server being down, or from a location without that page.
  assert.match(told(502), /\(502\): take over "location/)
  assert.match(told(null, 'UNABLE_TO_VERIFY_LEAF_SIGNATURE'), /chain complete .*NODE_EXTRA_CA_CERTS/)
  assert.match(told(null, 'ECONNRESET'), /ended the connection \(ECONNRESET\)/)
})
