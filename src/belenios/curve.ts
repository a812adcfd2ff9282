import { mod } from '@noble/curves/abstract/modular.js'
import { ed25519 } from '@noble/curves/ed25519.js'
import { numberToBytesLE } from '@noble/curves/utils.js'
import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js'
import { bytesIn, type Element, embedded, type Group } from './group.ts'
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

  secretPower(exponent: bigint): Element {
    const scalar = mod(exponent, order)
    // The library refuses zero, which must take as long as any other number.
    const point = this.point.multiply(scalar === 0n ? 1n : scalar)
    return new OnCurve(scalar === 0n ? Point.ZERO : point)
  }

  /** The curve has eight times as many points as the group. */
  isInGroup(): boolean {
    return this.point.isTorsionFree()
  }

  equals(other: Element): boolean {
    return this.point.equals((other as OnCurve).point)
  }

  /** The bytes of RFC 8032, in reverse. */
  toString(): string {
    return (this.#text ??= bytesToHex(Uint8Array.from(this.point.toBytes()).reverse()))
  }
}

function uncompress(number: bigint): OnCurve | null {
  try {
    return new OnCurve(Point.fromBytes(numberToBytesLE(number, 32)))
  } catch {
    return null
  }
}

const padding = 14

/** What a library brings. `prepare` is called for an element that will be raised to many powers. */
type Arithmetic = Pick<Group, 'one' | 'generator'> &
  Readonly<{ uncompress: (number: bigint) => Element | null; prepare?: (base: Element) => void }>

const doubled = (element: Element): Element => element.times(element)

export function curveWith({ one, generator, uncompress, prepare }: Arithmetic): Group {
  const restore = (text: string): Element | null =>
    /^[0-9a-f]{64}$/.test(text) ? uncompress(BigInt(`0x${text}`)) : null
  return {
    name: 'Ed25519',
    order,
    one,
    generator,
    read(text, isBase = false) {
      const element = restore(text)
      if (!element?.isInGroup()) return null
      if (isBase) prepare?.(element)
      return element
    },
    restore,
    ranked: {
      capacity: 30,
      embed: (numbers) => embedded(numbers, padding, uncompress),
      sortKey: (element) => bytesToHex(hexToBytes(element.toString()).reverse()),
      numbersIn: (element, count) => bytesIn(BigInt(`0x${element.toString()}`), padding, count),
      generatorAt(index) {
        for (let number = numberHash(`ggen|${index}`) >> 2n; ; number++) {
          const element = uncompress(number)
          // Eight times any point lies in the group.
          if (element) return doubled(doubled(doubled(element)))
        }
      },
    },
  }
}

export const curve: Group = curveWith({
  one: new OnCurve(Point.ZERO),
  generator: new OnCurve(Point.BASE),
  uncompress,
  prepare: (base) => void (base as OnCurve).point.precompute(),
})
