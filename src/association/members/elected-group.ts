import { isBoardOffice } from '../../meeting/api.ts'
import { type Contender, isDueBy, isNamedIn, type NamedGroup, officesIn, type Seat } from './seat-data.ts'

/** The group whose seats an election seems to fill, if any. `contenders` are those of that one election. */
export function guessGroup(
  contenders: readonly Contender[],
  groups: readonly NamedGroup[],
  seats: readonly Seat[],
  year: number,
): NamedGroup | undefined {
  const title = contenders[0]?.title ?? ''
  const seatsOf = ({ id }: NamedGroup): Seat[] => seats.filter(({ group }) => group === id)
  // The longest name comes first, as "Boat committee" also names a group "Committee".
  const named = groups
    .filter((group) => (group.isBoard || seatsOf(group).length > 0) && isNamedIn(title, group.name))
    .toSorted((one, other) => other.name.length - one.name.length)
    .find(({ isBoard }) => !isBoard || isBoardOffice(title))
  if (named) return named
  if (isBoardOffice(title)) return groups.find(({ isBoard }) => isBoard)
  const isAtStake = (seat: Seat): boolean =>
    officesIn(seat.office).some((office) => !isBoardOffice(office) && isNamedIn(title, office)) ||
    (isDueBy(seat, year) && contenders.some(({ member }) => member === seat.member))
  return groups.find((group) => !group.isBoard && seatsOf(group).some(isAtStake))
}
