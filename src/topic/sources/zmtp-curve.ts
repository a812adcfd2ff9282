import { randomBytes, timingSafeEqual } from 'node:crypto'
import nacl from 'tweetnacl'
import { refusedKey, ZmtpError } from './zmtp-error.ts'
import { commandOf, frameBits } from './zmtp-frames.ts'
import { type Box, type Mechanism, type Step, unexpected } from './zmtp-security.ts'

/** Our long-term key pair, and the peer's public key: X25519, 32 bytes each. */
export type CurveKeys = Readonly<{
  own: Readonly<{ publicKey: Uint8Array; secretKey: Uint8Array }>
  other: Uint8Array
}>

const keyBytes = 32
const cookieBytes = 96
/** The sizes of these commands' bodies, after their names. */
const helloBytes = 194
const welcomeBytes = 160
/** The end of the client's key and vouch (its proof of the secret key) within INITIATE. */
const vouchEnd = 128
const wholeNonceBytes = 24
/** The size of a message's header: its name, a nonce and the authentication tag. */
const messageHeadBytes = 32
const payloadBits = { more: 1, command: 2 } as const

/** The client side of CurveZMQ (RFC 26). */
export function curveClient(metadata: Buffer, { own, other }: CurveKeys): Mechanism {
  const short = nacl.box.keyPair()
  const nonces = new Nonces()
  let box: CurveBox | null = null
  const welcomed = (data: Buffer): Step => {
    checkLength(data, welcomeBytes)
    const nonce = whole('WELCOME-', data.subarray(0, 16))
    const welcome = opened(nacl.box.open(data.subarray(16), nonce, other, short.secretKey))
    const [theirShort, cookie] = [welcome.subarray(0, keyBytes), welcome.subarray(keyBytes)]
    box = new CurveBox(nacl.box.before(theirShort, short.secretKey), nonces, 'C')
    const vouchNonce = randomBytes(16)
    const vouched = Buffer.concat([short.publicKey, other])
    const vouch = nacl.box(vouched, whole('VOUCH---', vouchNonce), theirShort, own.secretKey)
    const content = Buffer.concat([own.publicKey, vouchNonce, vouch, metadata])
    return { reply: commandOf('INITIATE', cookie, box.sealAs('CurveZMQINITIATE', content)), metadata: null }
  }
  return {
    name: 'CURVE',
    isServer: false,
    get box() {
      return box
    },
    begin() {
      const nonce = nonces.next()
      const signature = nacl.box(new Uint8Array(64), whole('CurveZMQHELLO---', nonce), other, short.secretKey)
      return commandOf('HELLO', helloBegin, short.publicKey, nonce, signature)
    },
    answer(command, data) {
      if (command === 'WELCOME' && !box) return welcomed(data)
      if (command !== 'READY' || !box) return unexpected(command)
      return { reply: null, metadata: box.openAs('CurveZMQREADY---', data) }
    },
  }
}

/** The server side of CurveZMQ, which accepts only the client with the right key. */
export function curveServer(metadata: Buffer, { own, other }: CurveKeys): Mechanism {
  // The cookie exists for stateless servers. This one keeps state, so random bytes suffice.
  const cookie = randomBytes(cookieBytes)
  let session: { theirShort: Buffer; short: nacl.BoxKeyPair } | null = null
  let box: CurveBox | null = null
  const greeted = (data: Buffer): Step => {
    checkLength(data, helloBytes)
    const at = helloBegin.length
    const theirShort = Buffer.from(data.subarray(at, at + keyBytes))
    const nonce = whole('CurveZMQHELLO---', data.subarray(at + keyBytes, at + keyBytes + 8))
    opened(nacl.box.open(data.subarray(at + keyBytes + 8), nonce, theirShort, own.secretKey))
    // Generating a key takes a millisecond, so do it only for clients that know our public key.
    const short = nacl.box.keyPair()
    session = { theirShort, short }
    const welcomeNonce = randomBytes(16)
    const content = Buffer.concat([short.publicKey, cookie])
    const sealed = nacl.box(content, whole('WELCOME-', welcomeNonce), theirShort, own.secretKey)
    return { reply: commandOf('WELCOME', welcomeNonce, sealed), metadata: null }
  }
  const initiated = (data: Buffer, { theirShort, short }: NonNullable<typeof session>): Step => {
    box = new CurveBox(nacl.box.before(theirShort, short.secretKey), new Nonces(), 'S')
    const content = box.openAs('CurveZMQINITIATE', data.subarray(cookieBytes))
    if (content.length < vouchEnd) return unexpected('INITIATE')
    const theirs = content.subarray(0, keyBytes)
    const vouchNonce = whole('VOUCH---', content.subarray(keyBytes, keyBytes + 16))
    const vouch = nacl.box.open(
      content.subarray(keyBytes + 16, vouchEnd),
      vouchNonce,
      theirs,
      short.secretKey,
    )
    const isVouched = vouch !== null && isSame(vouch, Buffer.concat([theirShort, own.publicKey]))
    if (!isVouched || !isSame(theirs, other) || !isSame(data.subarray(0, cookieBytes), cookie))
      return {
        reply: commandOf('ERROR', Buffer.from('\u0003400')),
        metadata: null,
        refusal: 'an unknown key was given',
      }
    const reply = commandOf('READY', box.sealAs('CurveZMQREADY---', metadata))
    return { reply, metadata: content.subarray(vouchEnd) }
  }
  return {
    name: 'CURVE',
    isServer: true,
    get box() {
      return box
    },
    begin: () => null,
    answer(command, data) {
      if (command === 'HELLO' && !session) return greeted(data)
      if (command !== 'INITIATE' || !session || box) return unexpected(command)
      return initiated(data, session)
    },
  }
}

/** Version 1.0, and zeros that make the first command longer than its answer. */
const helloBegin = Buffer.alloc(74)
helloBegin[0] = 1

/** One connection's session key and nonces. */
class CurveBox implements Box {
  readonly #key: Uint8Array
  readonly #nonces: Nonces
  readonly #prefixes: Readonly<{ out: string; in: string }>
  #lastNonce = Buffer.alloc(8)

  constructor(key: Uint8Array, nonces: Nonces, side: 'C' | 'S') {
    this.#key = key
    this.#nonces = nonces
    this.#prefixes = { out: `CurveZMQMESSAGE${side}`, in: `CurveZMQMESSAGE${side === 'C' ? 'S' : 'C'}` }
  }

  seal(flags: number, body: Uint8Array): Buffer {
    const payload = Buffer.allocUnsafe(1 + body.length)
    payload[0] =
      (flags & frameBits.more ? payloadBits.more : 0) | (flags & frameBits.command ? payloadBits.command : 0)
    payload.set(body, 1)
    return commandOf('MESSAGE', this.sealAs(this.#prefixes.out, payload))
  }

  open(sealed: Buffer): { flags: number; body: Buffer } {
    this.#checkHead(sealed)
    const payload = this.openAs(this.#prefixes.in, sealed.subarray(8))
    return { flags: flagsOf(payload[0]), body: payload.subarray(1) }
  }

  flagsOf(head: Buffer): number {
    this.#checkHead(head)
    // Encrypting a zero gives the keystream for the first byte. The flags are then unauthenticated, but an
    // attacker who can change them could also cut the connection.
    const mask = nacl.secretbox(new Uint8Array(1), whole(this.#prefixes.in, head.subarray(8, 16)), this.#key)
    return flagsOf((head[messageHeadBytes] as number) ^ (mask[16] as number))
  }

  /** Encrypts `content`, and returns the nonce followed by the ciphertext. */
  sealAs(prefix: string, content: Uint8Array): Buffer {
    const nonce = this.#nonces.next()
    return Buffer.concat([nonce, nacl.box.after(content, whole(prefix, nonce), this.#key)])
  }

  openAs(prefix: string, data: Buffer): Buffer {
    return opened(nacl.box.open.after(data.subarray(8), whole(prefix, data.subarray(0, 8)), this.#key))
  }

  #checkHead(sealed: Buffer): void {
    const nonce = sealed.subarray(8, 16)
    if (sealed.length <= messageHeadBytes || sealed.toString('latin1', 0, 8) !== '\u0007MESSAGE')
      throw new ZmtpError('broken', 'the message bus sends what is not encrypted')
    if (nonce.compare(this.#lastNonce) <= 0)
      throw new ZmtpError('broken', 'the message bus sends something twice')
    nonce.copy(this.#lastNonce)
  }
}

/** A connection's nonce counter, starting at 1. */
class Nonces {
  #last = 0n

  next(): Buffer {
    const nonce = Buffer.allocUnsafe(8)
    nonce.writeBigUInt64BE(++this.#last)
    return nonce
  }
}

const flagsOf = (bits = 0): number =>
  (bits & payloadBits.more ? frameBits.more : 0) | (bits & payloadBits.command ? frameBits.command : 0)

/** Builds a full-length nonce: the library would throw on a shorter one. */
function whole(prefix: string, nonce: Uint8Array): Buffer {
  const bytes = Buffer.alloc(wholeNonceBytes)
  bytes.write(prefix, 'latin1')
  bytes.set(nonce, prefix.length)
  return bytes
}

function checkLength({ length }: Buffer, wanted: number): void {
  if (length !== wanted)
    throw new ZmtpError('broken', 'the message bus sends something else than CURVE in the handshake')
}

const isSame = (one: Uint8Array, other: Uint8Array): boolean =>
  one.length === other.length && timingSafeEqual(one, other)

function opened(content: Uint8Array | null): Buffer {
  if (!content) throw new ZmtpError('refused', refusedKey)
  return Buffer.from(content.buffer, content.byteOffset, content.byteLength)
}
