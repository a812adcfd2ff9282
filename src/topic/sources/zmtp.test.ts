import assert from 'node:assert/strict'
import { test } from 'node:test'
import nacl from 'tweetnacl'
import { casesOf } from '../../../test/support/long-form.ts'
import { parseZmqCertificate } from './zmq-certificate.ts'
import { type CurveKeys, curveClient, curveServer } from './zmtp-curve.ts'
import { ZmtpError } from './zmtp-error.ts'
import { commandOf, frameOf } from './zmtp-frames.ts'
import { type Mechanism, nullMechanism, plainClient, plainServer } from './zmtp-security.ts'
import { metadataOf, type SocketType, ZmtpPeer } from './zmtp.ts'
import { fc } from '../../../test/support/fast-check.ts'

const maxPartBytes = 300
const bytes = (text: string): Buffer => Buffer.from(text)

/** Creates a peer and records its events. */
function peerOf(type: SocketType, mechanism: Mechanism = nullMechanism(metadataOf(type))) {
  const told: string[] = []
  const peer = new ZmtpPeer(
    { type, mechanism, maxPartBytes },
    {
      ready: () => told.push('ready'),
      message: (parts) => told.push(parts.map((part) => part.toString('latin1')).join(' ')),
      dropped: (fault) => told.push(`dropped: ${fault}`),
      pong: (context) => told.push(`pong ${context}`),
    },
  )
  return { peer, told }
}

/** Passes output between the two peers until neither has any left. */
function converse(one: ZmtpPeer, other: ZmtpPeer): void {
  for (;;) {
    const [there, back] = [one.takeOut(), other.takeOut()]
    if (there.length + back.length === 0) return
    other.receive(there)
    one.receive(back)
  }
}

/** A subscriber that has been greeted by a peer announcing version 3.`minor`. */
function greeted(minor = 1) {
  const subscriber = peerOf('SUB')
  const publisher = peerOf('PUB')
  for (const { peer } of [subscriber, publisher]) peer.greet()
  const greeting = publisher.peer.takeOut()
  greeting[11] = minor
  subscriber.peer.receive(greeting)
  subscriber.peer.receive(frameOf(4, commandOf('READY', metadataOf('PUB'))))
  subscriber.peer.takeOut()
  assert.deepEqual(subscriber.told.splice(0), ['ready'])
  return subscriber
}

const failure = (fault: string, message: RegExp) => (error: unknown) =>
  error instanceof ZmtpError && error.fault === fault && message.test(error.message)

test('two peers greet, announce their socket types, and exchange messages both ways', () => {
  const [subscriber, publisher] = [peerOf('SUB'), peerOf('PUB')]
  for (const { peer } of [subscriber, publisher]) peer.greet()
  converse(subscriber.peer, publisher.peer)
  subscriber.peer.send(bytes('\u0001a'))
  publisher.peer.send(bytes('a.b'), bytes('x'.repeat(300)))
  converse(subscriber.peer, publisher.peer)
  assert.deepEqual(publisher.told, ['ready', '\u0001a'])
  assert.deepEqual(subscriber.told, ['ready', `a.b ${'x'.repeat(300)}`])
})

test('PLAIN: a peer with the right password is accepted, and one without it gets a refusal', () => {
  const right = { user: 'fedora', password: 'p ä' }
  for (const given of [right, { ...right, password: 'p' }, { user: 'fedorap', password: ' ä' }]) {
    const publisher = peerOf('PUB', plainServer(metadataOf('PUB'), right))
    const subscriber = peerOf('SUB', plainClient(metadataOf('SUB'), given))
    for (const { peer } of [subscriber, publisher]) peer.greet()
    if (given === right) {
      converse(subscriber.peer, publisher.peer)
      assert.deepEqual([subscriber.told, publisher.told], [['ready'], ['ready']])
      continue
    }
    assert.throws(
      () => converse(subscriber.peer, publisher.peer),
      failure('refused', /wrong user or password/),
    )
    assert.throws(
      () => subscriber.peer.receive(publisher.peer.takeOut()),
      failure('refused', /refuses the user or the password/),
    )
    assert.deepEqual([subscriber.told, publisher.told], [[], []])
  }
})

test('a refusal is also recognized in the form that ZeroMQ 4.3 writes', () => {
  for (const command of ['\u0005ERROR\u0003400', '^RROR\u0003400']) {
    const { peer } = peerOf('SUB')
    peer.greet()
    peer.receive(peer.takeOut())
    assert.throws(() => peer.receive(frameOf(4, bytes(command))), failure('refused', /refuses us: "400"$/))
  }
})

test('a PLAIN handshake does not complete for a peer that skips the password', () => {
  const { peer, told } = peerOf('PUB', plainServer(metadataOf('PUB'), { user: 'a', password: 'b' }))
  const greeting = peerOf('SUB', plainClient(metadataOf('SUB'), { user: '', password: '' })).peer
  greeting.greet()
  peer.receive(greeting.takeOut())
  assert.throws(
    () => peer.receive(frameOf(4, commandOf('INITIATE', metadataOf('SUB')))),
    failure('broken', /"INITIATE" in the handshake/),
  )
  assert.deepEqual(told, [])
})

/** Creates a CURVE publisher and subscriber. `known` is the subscriber's knowledge of the other side's keys. */
function curvePair(own = nacl.box.keyPair(), known?: Partial<CurveKeys>) {
  const [server, client] = [nacl.box.keyPair(), own]
  const publisher = peerOf('PUB', curveServer(metadataOf('PUB'), { own: server, other: client.publicKey }))
  const subscriber = peerOf(
    'SUB',
    curveClient(metadataOf('SUB'), { own: client, other: server.publicKey, ...known }),
  )
  for (const { peer } of [subscriber, publisher]) peer.greet()
  return { publisher, subscriber }
}

test('CURVE: peers with the right keys communicate, and nobody else can read their messages', () => {
  const { publisher, subscriber } = curvePair()
  converse(subscriber.peer, publisher.peer)
  subscriber.peer.send(bytes('\u0001a'))
  publisher.peer.send(bytes('a.b'), bytes('x'.repeat(300)))
  publisher.peer.ping('7')
  const sent = publisher.peer.takeOut()
  assert.equal(sent.includes('a.b'), false)
  subscriber.peer.receive(sent)
  converse(subscriber.peer, publisher.peer)
  assert.deepEqual(publisher.told, ['ready', '\u0001a', 'pong 7'])
  assert.deepEqual(subscriber.told, ['ready', `a.b ${'x'.repeat(300)}`])
  assert.throws(() => subscriber.peer.receive(sent), failure('broken', /something twice/))
})

test('CURVE: the stream stays in sync after a part that is too long', () => {
  const { publisher, subscriber } = curvePair()
  converse(subscriber.peer, publisher.peer)
  const long = Buffer.alloc(100_000)
  for (const parts of [[long], [bytes('a'), long], [long, bytes('a')], [bytes('a'), bytes('b')]])
    publisher.peer.send(...parts)
  converse(subscriber.peer, publisher.peer)
  assert.deepEqual(subscriber.told, ['ready', 'dropped: large', 'dropped: large', 'dropped: large', 'a b'])
})

test('CURVE: a wrong key is refused by either side', () => {
  const stranger = nacl.box.keyPair()
  const refused = failure('refused', /refuses our key, or has another one|unknown key was given/)
  for (const { publisher, subscriber } of [
    curvePair(undefined, { other: stranger.publicKey }),
    curvePair(undefined, { own: stranger }),
    // They know the public key that the publisher accepts, but not its secret key.
    (() => {
      const known = nacl.box.keyPair()
      return curvePair(known, { own: { publicKey: known.publicKey, secretKey: stranger.secretKey } })
    })(),
  ]) {
    assert.throws(() => converse(subscriber.peer, publisher.peer), refused)
    assert.deepEqual([subscriber.told, publisher.told], [[], []])
  }
})

test('CURVE: an invalid handshake ends the connection', async () => {
  const changed = fc.record({ at: fc.nat(400), to: fc.nat(255), length: fc.integer({ min: 0, max: 600 }) })
  await fc.assert(
    fc.property(fc.integer({ min: 0, max: 3 }), changed, (step, { at, to, length }) => {
      const { publisher, subscriber } = curvePair()
      let [from, other] = [subscriber, publisher]
      other.peer.receive(from.peer.takeOut())
      from.peer.receive(other.peer.takeOut())
      for (let n = 0; n < step; n++) {
        other.peer.receive(from.peer.takeOut())
        ;[from, other] = [other, from]
      }
      const command = from.peer.takeOut().subarray(0, -1)
      const body = Buffer.alloc(length)
      command.copy(body, 0, command.length > 255 ? 9 : 2)
      body[at] = to
      try {
        other.peer.receive(frameOf(4, body))
      } catch (error) {
        assert.ok(error instanceof ZmtpError, String(error))
      }
      assert.deepEqual(other.told, [])
    }),
    { numRuns: casesOf(100) },
  )
})

test('keys are read as ZeroMQ’s tools write them', () => {
  // The example of RFC 32, four times.
  const eight = 'HelloWorld'
  const text = `# Generated\n\nmetadata\ncurve\n    public-key = "${eight.repeat(4)}"\n    secret-key = "${'0'.repeat(40)}"\n`
  const { publicKey, secretKey } = parseZmqCertificate(text)
  assert.equal(Buffer.from(publicKey).toString('hex'), '864fd26fb559f75b'.repeat(4))
  assert.deepEqual(secretKey, new Uint8Array(32))
  assert.equal(parseZmqCertificate(text.replace('secret', 'other')).secretKey, null)
  for (const wrong of ['', 'public-key = "short"', `public-key = "${'~'.repeat(40)}"`])
    assert.throws(() => parseZmqCertificate(wrong), /public-key|40 characters/)
})

test('an older ZeroMQ, or another protocol, is recognized by its first bytes', () => {
  const signature = Buffer.from('ff00000000000000017f', 'hex')
  for (const begin of [
    // ZeroMQ 3.2, by its version; 2.x, by its leading identity, short or long; another protocol.
    Buffer.concat([signature, Buffer.from([1])]),
    Buffer.from('0100', 'hex'),
    Buffer.from('ff000000000000000100', 'hex'),
    bytes('SSH-2.0-OpenSSH'),
  ])
    assert.throws(() => peerOf('SUB').peer.receive(begin), failure('old', /version 4\.0 or newer/))
  peerOf('SUB').peer.receive(signature)
})

test('a peer that wants another mechanism, or is not a publisher, is distinguished from a broken connection', () => {
  const [plain, server] = [
    peerOf('SUB', plainClient(metadataOf('SUB'), { user: 'a', password: 'secret' })),
    peerOf('PUB'),
  ]
  server.peer.greet()
  assert.throws(
    () => plain.peer.receive(server.peer.takeOut()),
    failure('refused', /mechanism "NULL", and is offered PLAIN/),
  )
  const [one, other] = [peerOf('SUB'), peerOf('SUB')]
  for (const { peer } of [one, other]) peer.greet()
  assert.throws(() => converse(one.peer, other.peer), failure('refused', /type "SUB", not PUB/))
})

test('pings are answered with their context, and a pong is reported', () => {
  const { peer, told } = greeted()
  assert.equal(peer.answersPings, true)
  assert.equal(greeted(0).peer.answersPings, false)
  peer.receive(frameOf(4, commandOf('PING', Buffer.from([0, 9]), bytes('c'.repeat(20)))))
  peer.receive(frameOf(4, commandOf('SOMETHING')))
  assert.deepEqual(peer.takeOut(), frameOf(4, commandOf('PONG', bytes('c'.repeat(16)))))
  peer.ping('7')
  assert.deepEqual(peer.takeOut(), frameOf(4, commandOf('PING', Buffer.alloc(2), bytes('7'))))
  peer.receive(frameOf(4, commandOf('PONG', bytes('7'))))
  assert.deepEqual(told, ['pong 7'])
})

test('a message that is not a topic plus a body, or is too long, is dropped without affecting others', () => {
  const { peer, told } = greeted()
  const [one, long] = [bytes('1'), Buffer.alloc(100_000)]
  for (const parts of [[one], [one, one, one], [one, long], [long, one], [one, one, long], [one, bytes('2')]])
    for (const [n, part] of parts.entries()) peer.receive(frameOf(n < parts.length - 1 ? 1 : 0, part))
  assert.deepEqual(told, [
    'dropped: parts',
    'dropped: parts',
    'dropped: large',
    'dropped: large',
    'dropped: large',
    '1 2',
  ])
})

test('an unparsable stream ends the connection', () => {
  const long = Buffer.alloc(9)
  for (const [frames, reason] of [
    [Buffer.from([8, 0]), /no frames/],
    [Buffer.from([5, 0]), /no frames/],
    [Buffer.concat([Buffer.from([2, 1]), long]), /more than 4 GiB/],
    [Buffer.from([4, 0]), /without a name/],
    [Buffer.from([4, 2, 9, 65]), /without a name/],
    [frameOf(4, commandOf('PING', Buffer.alloc(70_000))), /more than 65536 bytes/],
    [Buffer.concat(Array.from({ length: 11 }, () => frameOf(1, bytes('x')))), /more than 10 parts/],
  ] as const)
    assert.throws(() => greeted().peer.receive(frames), failure('broken', reason))
})

const message = fc.array(fc.uint8Array({ maxLength: 700 }), { minLength: 1, maxLength: 4 })

test('the result is the same however the bytes are split', async () => {
  await fc.assert(
    fc.property(
      fc.array(message, { maxLength: 8 }),
      fc.array(fc.integer({ min: 1, max: 400 })),
      (messages, cuts) => {
        const stream = Buffer.concat([
          frameOf(4, commandOf('PING', Buffer.alloc(2), bytes('x'))),
          ...messages.flatMap((parts) => parts.map((part, n) => frameOf(n < parts.length - 1 ? 1 : 0, part))),
        ])
        const whole = greeted()
        whole.peer.receive(stream)
        const outcome = [whole.told, whole.peer.takeOut()]
        const expected = messages.map((parts) => {
          if (parts.some((part) => part.length > maxPartBytes)) return 'dropped: large'
          return parts.length === 2
            ? parts.map((part) => Buffer.from(part).toString('latin1')).join(' ')
            : 'dropped: parts'
        })
        assert.deepEqual(whole.told, expected)
        for (const sizes of [[1], cuts]) {
          const { peer, told } = greeted()
          for (let at = 0, n = 0; at < stream.length; n++) {
            const size = sizes[n % sizes.length] ?? 1
            peer.receive(stream.subarray(at, at + size))
            at += size
          }
          assert.deepEqual([told, peer.takeOut()], outcome)
        }
      },
    ),
    { numRuns: casesOf(60) },
  )
})

test('arbitrary bytes can do no worse than end the connection', async () => {
  const known = fc.constantFrom(
    Buffer.from('ff00000000000000017f0301', 'hex'),
    Buffer.concat([bytes('NULL'), Buffer.alloc(48)]),
    frameOf(4, commandOf('READY', metadataOf('PUB'))),
    frameOf(4, commandOf('ERROR', bytes('\u0003400'))),
    frameOf(4, commandOf('PING', bytes('12'))),
    frameOf(1, bytes('topic')),
    frameOf(0, bytes('body')),
  )
  await fc.assert(
    fc.property(fc.array(fc.oneof(known, fc.uint8Array({ maxLength: 80 })), { maxLength: 12 }), (parts) => {
      for (const { peer } of [peerOf('SUB'), greeted()])
        try {
          for (const part of parts) peer.receive(Buffer.from(part))
        } catch (error) {
          assert.ok(error instanceof ZmtpError, String(error))
        }
    }),
    { numRuns: casesOf(2000) },
  )
})
