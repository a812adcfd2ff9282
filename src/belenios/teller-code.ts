import { randomBytes } from '@noble/hashes/utils.js'
import { codeFrom, readCode, signs } from '../edge/tokens/typed-code.ts'

// The one secret that a teller keeps: 130 random bits, and two signs that show a typo.

const randomSigns = 26
export const tellerCodeLength = randomSigns + 2

/** A prime above any place times any sign, so that one wrong sign always shows, and so do two that have changed places. */
const modulus = 1021

function withCheck(random: string): string {
  const sum = random.split('').reduce((all, sign, at) => all + (at + 1) * signs.indexOf(sign), 0) % modulus
  return random + codeFrom(Uint8Array.of(sum >> 5, sum & 31))
}

export const newTellerCode = (): string => withCheck(codeFrom(randomBytes(randomSigns)))

/** Reads a code as people type it. Returns null for one with a typo. */
export function readTellerCode(typed: string): string | null {
  const code = readCode(typed, tellerCodeLength)
  return code !== null && code === withCheck(code.slice(0, randomSigns)) ? code : null
}
