import { constants, createPublicKey, publicEncrypt } from 'node:crypto'

export type ModularPower = (base: bigint, exponent: bigint, modulus: bigint) => bigint

function bytesOf(number: bigint, length = 0): Buffer {
  const hex = number.toString(16)
  return Buffer.from(hex.padStart(Math.max(2 * length, hex.length + (hex.length % 2)), '0'), 'hex')
}

/** RSA without padding is a modular power. Its time depends on the exponent. */
const byRsa: ModularPower = (base, exponent, modulus) => {
  const n = bytesOf(modulus)
  const jwk = { kty: 'RSA', n: n.toString('base64url'), e: bytesOf(exponent).toString('base64url') }
  const key = createPublicKey({ format: 'jwk', key: jwk })
  const power = publicEncrypt({ key, padding: constants.RSA_NO_PADDING }, bytesOf(base, n.length))
  return BigInt(`0x${power.toString('hex')}`)
}

/** Below this, `bigint` is faster than making a key. */
const small = 2n ** 16n

/**
 * Speeds `plain` up by the runtime's own arithmetic, for an odd modulus above base and exponent. A runtime may refuse
 * numbers that are no usual RSA key: it is then not asked again.
 */
export function withRuntime(plain: ModularPower): ModularPower {
  let isRefused = false
  return (base, exponent, modulus) => {
    try {
      if (!isRefused && exponent >= small) return byRsa(base, exponent, modulus)
    } catch {
      isRefused = true
    }
    return plain(base, exponent, modulus)
  }
}
