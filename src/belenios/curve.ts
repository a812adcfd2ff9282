import { mod } from '@noble/curves/abstract/modular.js'
import { ed25519 } from '@noble/curves/ed25519.js'
import { numberToBytesLE } from '@noble/curves/utils.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { bytesIn, type Element, type Group } from './group.ts'
import { numberHash } from './hashes.ts'

type Point = typeof ed25519.Point.BASE

const { Point } = ed25519
const order = Point.Fn.ORDER

class OnCurve implements Element {
  readonly point: Point
  #text: string | undefined

  constructor(point: Point) {
    this.point = point
  }

  times(other: Element): Element {
    return new OnCurve(this.point.add((other as OnCurve).point))
  }

  over(other: Element): Element {
    return new OnCurve(this.point.subtract((other as OnCurve).point))
  }

  power(exponent: bigint): Element {
    return new OnCurve(this.point.multiplyUnsafe(mod(exponent, order)))
  }

  equals(other: Element): boolean {
    return this.point.equals((other as OnCurve).point)
  }

  /** The bytes of RFC 8032, in reverse. */
  toString(): string {
    return (this.#text ??= bytesToHex(Uint8Array.from(this.point.toBytes()).reverse()))
  }
}

function uncompress(number: bigint): Point | null {
  try {
    return Point.fromBytes(numberToBytesLE(number, 32))
  } catch {
    return null
  }
}

export const curve: Group = {
  name: 'Ed25519',
  order,
  one: new OnCurve(Point.ZERO),
  generator: new OnCurve(Point.BASE),
  read(text, isBase = false) {
    const point = /^[0-9a-f]{64}$/.test(text) ? uncompress(BigInt(`0x${text}`)) : null
    // The curve has eight times as many points as the group.
    return point?.isTorsionFree() ? new OnCurve(isBase ? point.precompute() : point) : null
  },
  ranked: {
    numbersIn: (element, count) => bytesIn(BigInt(`0x${element.toString()}`), 14, count),
    generatorAt(index) {
      for (let number = numberHash(`ggen|${index}`) >> 2n; ; number++) {
        const point = uncompress(number)
        if (point) return new OnCurve(point.clearCofactor())
      }
    },
  },
}
