// Checks the term `oneOffice` across the elections of a vote. seats.ts checks each successor.

import { printable } from '../../edge/text/printable.ts'
import type { Happening } from '../incidents/kinds.ts'
import {
  contendersAfter,
  holdersOf,
  isSameCandidate,
  type Passing,
  passingsOn,
  runOffIn,
} from '../voting/seats.ts'
import type { MinutesFacts } from './facts.ts'

type OfficeCheck = { check: 'votes'; ok: boolean | null; text: string }

const found = (ok: boolean | null, text: string): OfficeCheck => ({ check: 'votes', ok, text })

/** `facts` include the supplements. */
export function checkOneOffice({ long, polls }: MinutesFacts): OfficeCheck[] {
  const incidents: readonly Happening[] = long?.incidents ?? []
  const byTerm = incidents.filter(
    (one): one is Passing => one.type === 'passedOver' && one.cause === 'otherOffice',
  )
  if (!long?.terms.oneOffice)
    return byTerm.length > 0
      ? [found(false, 'Somebody is passed over for another office, though the terms have no such rule')]
      : []
  const offices = polls.flatMap(({ item, question, answers, decision }) =>
    decision?.outcome?.election
      ? { item, question, answers, election: decision.election, outcome: decision.outcome }
      : [],
  )
  const before = (item: number | null): typeof offices =>
    offices.slice(
      0,
      offices.findIndex((one) => one.item === item),
    )
  const holders = ({ item, answers, outcome }: (typeof offices)[number], known = incidents): string[] =>
    holdersOf(answers, outcome, passingsOn(item, known))
  const holdsOffice = ({ item, name, office }: Passing, known = incidents): boolean =>
    before(item).some(
      (one) => one.question === office && holders(one, known).some((own) => isSameCandidate(own, name)),
    )
  const mayHaveOtherRound = ({ item }: Passing, known: readonly Happening[]): boolean =>
    known.some(({ type }) => type === 'runOff') ||
    before(item).some(
      (office) =>
        runOffIn(office) !== null ||
        known.some(
          (one) => one.type === 'passedOver' && one.item === office.item && contendersAfter(one).length > 0,
        ),
    )
  for (const one of byTerm) {
    const known = incidents.slice(0, incidents.indexOf(one))
    if (!(one.heldIn === undefined ? holdsOffice(one, known) : mayHaveOtherRound(one, known)))
      return [found(false, `${printable(one.name)} is passed over without holding an earlier office`)]
  }
  for (const office of offices) {
    const seated = before(office.item).flatMap((one) => holders(one))
    const twice = holders(office).find((name) => seated.some((one) => isSameCandidate(one, name)))
    if (twice !== undefined) return [found(false, `${printable(twice)} holds two offices`)]
  }
  const unproven = byTerm.filter((one) => passingsOn(one.item, incidents).includes(one) && !holdsOffice(one))
  return [
    found(true, 'Nobody holds two offices'),
    ...unproven.map(({ name, office = '' }) =>
      found(
        null,
        `Not shown by these minutes: that ${printable(name)} holds the office ${printable(office)}`,
      ),
    ),
  ]
}
