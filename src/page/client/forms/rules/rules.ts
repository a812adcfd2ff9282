import { type PresetName, presetNames, presets } from '../../../../meeting/assembly/presets.ts'
import { holdsAll } from '../../../../meeting/voting/proxy-limits.ts'
import type { Mandate, Rules } from '../../live/assembly/protocol.ts'
import { expectedMethods } from '../../../../meeting/voting/usual-ballot.ts'

const inOrder = (_: string, value: unknown): unknown =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
    ? Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)))
    : value

/** Whether two pieces of rules say the same. Stored rules come back with their fields in another order. */
export const isAlike = (one: unknown, other: unknown): boolean =>
  JSON.stringify(one, inOrder) === JSON.stringify(other, inOrder)

/** These rules as an association's own, which cite no preset's source. */
export function asOwn(rules: Rules): Rules {
  const isBorrowed = Object.values(presets).some(
    ({ preset, source }) => source === rules.source || preset === rules.preset,
  )
  return { ...rules, preset: null, source: isBorrowed ? '' : rules.source }
}

/** The presets as pages store them. Those that programs get keep their yes or no for each name. */
const offered: Record<PresetName, Rules> = { ...presets }
for (const name of presetNames) {
  const method = expectedMethods[name]
  if (method) offered[name] = { ...presets[name], elections: { method, order: 'name' } }
}

/** A preset, with what `rules` say about this meeting alone. Choosing one must not publish withheld counts either. */
export function fromPreset(name: PresetName, rules: Rules, among = offered): Rules {
  const { secretVotes, call, firstCall, firstCallDate, association, participation, elections } = rules
  const preset = among[name]
  const { noticeDays = 0 } = rules
  return {
    ...preset,
    votingAge: rules.votingAge,
    memberDays: rules.memberDays,
    ...{ secretVotes, call, firstCall, firstCallDate, association, participation },
    noticeDays: noticeDays < (preset.noticeDays ?? 0) ? preset.noticeDays : rules.noticeDays,
    motionDays: rules.motionDays ?? preset.motionDays,
    ...{ formsTo: rules.formsTo, building: rules.building },
    ...(elections?.showAll !== undefined && { elections: { ...elections, ...preset.elections } }),
  }
}

export const presetOf = (rules: Rules): PresetName | undefined =>
  presetNames.find((name) =>
    [offered, presets].some((among) => isAlike(rules, fromPreset(name, rules, among))),
  )

/** The proxies that these rules do not allow. As on the server, a holder keeps the oldest. */
export function voidUnder(rules: Rules, mandates: readonly Mandate[]): Mandate[] {
  const held = new Map<number, number>()
  return mandates.filter(({ holder, isException, isResting }) => {
    if (isException || isResting) return false
    const others = held.get(holder) ?? 0
    held.set(holder, others + 1)
    return holdsAll(rules.mandates, others)
  })
}

const dayMs = 86_400_000

/** The days since the first call, if a second one on `date` (YYYY-MM-DD) is earlier or later than the rules allow. */
export function untimelyDays({ call, firstCallDate, secondCall }: Rules, date: string): number | null {
  if (call !== 2 || !secondCall || !firstCallDate) return null
  const days = (Date.parse(date) - Date.parse(firstCallDate)) / dayMs
  return days < secondCall.days[0] || days > secondCall.days[1] ? days : null
}

/** A casting vote needs a majority whose tie the chair decides, so the ordinary one becomes that. */
export function withCastingVote(rules: Rules, isOn: boolean): Rules {
  const { majorities } = rules
  const { ordinary } = majorities
  const withTie = ordinary ? { ...majorities, ordinary: { ...ordinary, tie: 'chair' as const } } : majorities
  return { ...rules, castingVoteOnly: isOn || undefined, majorities: isOn ? withTie : majorities }
}
