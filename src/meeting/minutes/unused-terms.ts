// A role that was taken back before anything happened under it is only in the full minutes.

import type { MinutesFacts, TermOfOffice } from './facts.ts'

/** Moments have whole seconds, and a hand-over can fall into two. */
const isNear = (one: string | null, other: string | null): boolean =>
  one !== null && other !== null && Math.abs(Date.parse(one) - Date.parse(other)) <= 1000

/** Whoever has made way for a slip, and got the role back from it, has held the role throughout. */
function joined(terms: readonly TermOfOffice[], slips: readonly TermOfOffice[]): TermOfOffice[] {
  const all: TermOfOffice[] = []
  for (const term of terms) {
    const { name, role, from, to } = term
    const ended = slips.filter((slip) => slip.role === role && isNear(slip.to, from))
    const place = all.findLastIndex(
      (one) => one.name === name && one.role === role && ended.some((slip) => isNear(one.to, slip.from)),
    )
    const earlier = all[place]
    if (earlier) all[place] = { ...earlier, to }
    else all.push(term)
  }
  return all
}

export function withoutUnusedTerms<Facts extends MinutesFacts>(facts: Facts): Facts {
  const { offices: all = [], chairs, polls } = facts
  const slips = all.filter(({ isUnused }) => isUnused)
  if (slips.length === 0) return facts
  const offices = joined(
    all.filter(({ isUnused }) => !isUnused),
    slips,
  )
  const hasChaired = (name: string): boolean =>
    !slips.some((one) => one.role === 'chair' && one.name === name) ||
    offices.some((one) => one.role === 'chair' && one.name === name) ||
    polls.some(({ by }) => by.name === name)
  return { ...facts, offices, chairs: chairs.some(hasChaired) ? chairs.filter(hasChaired) : chairs }
}
