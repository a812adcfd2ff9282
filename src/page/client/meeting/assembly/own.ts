import { presets } from '../../../../meeting/assembly/presets.ts'
import type { Rules } from './protocol.ts'

const inOrder = (_: string, value: unknown): unknown =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
    ? Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)))
    : value

/** Whether two pieces of rules say the same. Stored rules come back with their fields in another order. */
export const isAlike = (one: unknown, other: unknown): boolean =>
  JSON.stringify(one, inOrder) === JSON.stringify(other, inOrder)

/** These rules as an association's own, which cite no preset's source. */
export function asOwn(rules: Rules): Rules {
  const isBorrowed = Object.values(presets).some(({ source }) => source === rules.source)
  return { ...rules, preset: null, source: isBorrowed ? '' : rules.source }
}

/** Own rules that begin with a preset's values for the fields of the form, and with nothing that it does not show. */
export function ownFrom({ version, quorum, mandates, latecomersVote, majorities }: Rules): Rules {
  const usual = Object.entries(majorities).filter(([name]) => name === 'ordinary' || name === 'statutes')
  return {
    version,
    preset: null,
    source: '',
    call: 1,
    firstCall: null,
    secondCall: null,
    quorum,
    mandates,
    latecomersVote,
    majorities: Object.fromEntries(usual),
  }
}
