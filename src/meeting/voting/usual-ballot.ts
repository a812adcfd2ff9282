// The ballot that is proposed for an election, until somebody chooses another. Pages import this file.

import type { Election, Rules } from '../assembly/data.ts'

/**
 * How members expect to mark a contested ballot under a preset. With yes or no for each name, whoever ticks only a
 * favourite abstains on the rivals, and there is no run-off.
 */
export const expectedMethods: Readonly<
  Partial<Record<string, Extract<Election['method'], 'single' | 'limited'>>>
> = {
  uk: 'limited',
  de: 'single',
  'de-weg': 'single',
  pgeu: 'single',
}

export function proposedMethod(rules: Rules | undefined): Election['method'] {
  const method = rules?.elections?.method ?? 'limited'
  return method === 'each' ? (expectedMethods[rules?.preset ?? ''] ?? method) : method
}

/** A single mark needs over half of the marked ballots. Where abstentions count in a motion, the blank ballots count too. */
export function proposedMajority(rules: Rules | undefined): 'ordinary' | null {
  const { ordinary, toBeElected } = rules?.majorities ?? {}
  return proposedMethod(rules) === 'single' && ordinary?.base === 'cast' && !toBeElected ? 'ordinary' : null
}
