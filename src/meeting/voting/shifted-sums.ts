// Moves votes within a question's totals, as far as they could go from one answer to another.

import type { Sums } from '../../counting/method.ts'

/** From the answer `down` to the answer `up`. A side that is undefined favours or harms no answer. */
export type Shift = Readonly<{
  up: number | undefined
  down: number | undefined
  /** Whether a moved paper still marks something, or is blank. */
  isMarked: boolean
  /** Whether it also says no to `down`. */
  hasNo: boolean
  /** Whether papers that mark both answers are moved before those that mark neither. */
  lowersFirst: boolean
}>

/** `movable` votes may be among the papers, or among those who did not vote, who are `idle`. `added` are cast besides. */
export type Leeway = Readonly<{ movable: bigint; idle: bigint; added: bigint }>

export const least = (one: bigint, other: bigint): bigint => (one < other ? one : other)

/** Totals do not tell which marks share a paper, so the two answers are taken to share as few as they can. */
export function shifted(sums: Sums, shift: Shift, { movable, idle, added }: Leeway): Sums {
  const { up = -1, down = -1, isMarked, hasNo, lowersFirst } = shift
  const forDown = sums.yes[down] ?? 0n
  const withoutUp = sums.papers - sums.blank - (sums.yes[up] ?? 0n)
  const forDownAlone = least(forDown, withoutUp)
  let left = movable
  const take = (pile: bigint): bigint => {
    const taken = least(left, pile)
    left -= taken
    return taken
  }
  const ofDown = take(forDownAlone)
  const ofBothFirst = lowersFirst ? take(forDown - forDownAlone) : 0n
  const ofOthers = take(withoutUp - forDownAlone)
  const ofBlank = take(sums.blank)
  const cast = take(idle) + added
  const ofBoth = lowersFirst ? ofBothFirst : take(forDown - forDownAlone)

  const papers = sums.papers + cast
  const yes = sums.yes.map((own, answer) => {
    if (answer === up) return own + ofDown + ofOthers + ofBlank + cast
    return answer === down ? own - ofDown - ofBoth : own
  })
  const no = sums.no.map((own, answer) => {
    if (answer === up) return own - least(own, movable)
    return answer === down && hasNo ? least(own + movable + added, papers - (yes[answer] ?? 0n)) : own
  })
  const blank = isMarked ? sums.blank - ofBlank : sums.blank + ofDown + ofBoth + ofOthers + cast
  return { yes, no, papers, blank }
}
