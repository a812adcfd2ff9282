import assert from 'node:assert/strict'
import {
  constants,
  createHash,
  KeyObject,
  publicEncrypt,
  randomBytes,
  verify,
  type webcrypto,
} from 'node:crypto'

// The voter's side of RFC 9474 (RSABSSA-SHA384-PSS) with `bigint`, for scripted voters only. The pages' library takes so
// long that a test with many voters would not hear its sockets meanwhile.

const hashLength = 48

const sha384 = (...parts: Buffer[]): Buffer => createHash('sha384').update(Buffer.concat(parts)).digest()
const numberOf = (bytes: Buffer): bigint => BigInt(`0x${bytes.toString('hex')}`)

/** EMSA-PSS-ENCODE of RFC 8017, 9.1.1, for a modulus that fills `length` bytes. */
function encode(message: Buffer, length: number): Buffer {
  const salt = randomBytes(hashLength)
  const hash = sha384(Buffer.alloc(8), sha384(message), salt)
  const block = Buffer.concat([Buffer.alloc(length - 2 * hashLength - 2), Buffer.of(1), salt])
  const mask = Buffer.concat(
    Array.from({ length: Math.ceil(block.length / hashLength) }, (_, n) =>
      sha384(hash, Buffer.of(0, 0, 0, n)),
    ),
  )
  const masked = block.map((byte, at) => (byte ^ mask.readUInt8(at)) & (at === 0 ? 0x7f : 0xff))
  return Buffer.concat([masked, hash, Buffer.of(0xbc)])
}

/** The extended Euclidean algorithm. */
function invert(number: bigint, modulus: bigint): bigint {
  let [rest, nextRest, factor, nextFactor] = [modulus, number, 0n, 1n]
  while (nextRest > 0n) {
    const quotient = rest / nextRest
    ;[rest, nextRest] = [nextRest, rest - quotient * nextRest]
    ;[factor, nextFactor] = [nextFactor, factor - quotient * nextFactor]
  }
  return (factor + modulus) % modulus
}

/** Blinds a message for one signer. `unblind` fails unless the signature is valid. All texts are in base64url. */
export function blindFor(
  signer: webcrypto.CryptoKey,
  message: Buffer,
): { blinded: string; unblind: (signed: string) => string } {
  const key = KeyObject.from(signer)
  const modulusBytes = Buffer.from(key.export({ format: 'jwk' }).n ?? '', 'base64url')
  const [modulus, length] = [numberOf(modulusBytes), modulusBytes.length]
  const reduced = (number: bigint): Buffer =>
    Buffer.from((number % modulus).toString(16).padStart(2 * length, '0'), 'hex')
  const factor = reduced(numberOf(randomBytes(length)))
  const power = publicEncrypt({ key, padding: constants.RSA_NO_PADDING }, factor)
  return {
    blinded: reduced(numberOf(encode(message, length)) * numberOf(power)).toString('base64url'),
    unblind(signed) {
      const signature = reduced(
        numberOf(Buffer.from(signed, 'base64url')) * invert(numberOf(factor), modulus),
      )
      const pss = { key, padding: constants.RSA_PKCS1_PSS_PADDING, saltLength: hashLength }
      assert.ok(verify('sha384', message, pss, signature), "the paper's signature is not valid")
      return signature.toString('base64url')
    },
  }
}
