import { mod } from '@noble/curves/abstract/modular.js'
import { equalBytes, numberToBytesLE } from '@noble/curves/utils.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import sodium, { ready } from 'libsodium-wrappers-sumo'
import { curve, curveWith } from './curve.ts'
import { Fault } from './fault.ts'
import type { Element, Group } from './group.ts'

// Ed25519 with the arithmetic of libsodium, which is several times faster than that of curve.ts, and too large for a page.
// The library refuses the exponent zero and the neutral element, so both are handled here.

const neutral = numberToBytesLE(1n, 32)

class Encoded implements Element {
  /** The canonical encoding of RFC 8032. */
  readonly bytes: Uint8Array

  constructor(bytes: Uint8Array) {
    this.bytes = bytes
  }

  times(other: Element): Element {
    return new Encoded(sodium.crypto_core_ed25519_add(this.bytes, (other as Encoded).bytes))
  }

  over(other: Element): Element {
    return new Encoded(sodium.crypto_core_ed25519_sub(this.bytes, (other as Encoded).bytes))
  }

  power(exponent: bigint): Element {
    return exponent === 0n ? one : exponent === 1n ? this : this.secretPower(exponent)
  }

  secretPower(exponent: bigint): Element {
    if (this.equals(one)) return one
    const scalar = mod(exponent, curve.order)
    // Zero must take as long as any other number.
    const factor = numberToBytesLE(scalar === 0n ? 1n : scalar, 32)
    try {
      const bytes =
        this === generator
          ? sodium.crypto_scalarmult_ed25519_base_noclamp(factor)
          : sodium.crypto_scalarmult_ed25519_noclamp(factor, this.bytes)
      return scalar === 0n ? one : new Encoded(bytes)
    } catch (error) {
      throw this.isInGroup() ? error : new Fault('a value is outside the group')
    }
  }

  isInGroup(): boolean {
    return this.equals(one) || sodium.crypto_core_ed25519_is_valid_point(this.bytes)
  }

  equals(other: Element): boolean {
    return equalBytes(this.bytes, (other as Encoded).bytes)
  }

  toString(): string {
    return bytesToHex(Uint8Array.from(this.bytes).reverse())
  }
}

const one = new Encoded(neutral)
const generator = new Encoded(numberToBytesLE(BigInt(`0x${curve.generator.toString()}`), 32))

/** An addition fails for what is not on the curve, and its result is canonical. */
function uncompress(number: bigint): Element | null {
  try {
    const bytes = numberToBytesLE(number, 32)
    return equalBytes(sodium.crypto_core_ed25519_add(bytes, neutral), bytes) ? new Encoded(bytes) : null
  } catch {
    return null
  }
}

/** Its elements do not mix with those of `curve`. */
export async function loadSodiumCurve(): Promise<Group> {
  await ready
  return curveWith({ one, generator, uncompress })
}
