import type { JSX } from 'preact'
import type { Person } from '../../../association/data.ts'
import { BoxAhead } from '../forms/box-ahead.tsx'
import { useLoaded } from './api.ts'
import type { Who } from './who-field.tsx'

/** `n` members would lose their vote: in one meeting, wherever one group is named, or else everywhere. */
type Props = Readonly<{ n: number; meeting?: number; group?: number }>

/** Foretells the box about votes that are taken away, if an invitation has gone out. */
export function LostVoteBox({ n, meeting, group }: Props): JSX.Element | null {
  const isSent = useLoaded('/sent-lists').data?.some(
    (list) =>
      list.meeting === (meeting ?? list.meeting) && (group === undefined || list.groups.includes(group)),
  )
  return isSent && n > 0 ? <BoxAhead lead="box.taken" when="invited" n={n} /> : null
}

/** How many voters a new choice of whom to invite leaves out. */
export function countLeftOut(people: readonly Person[], before: Who, now: Who): number {
  const [had, has] = [before, now].map(({ members }) => members && new Set(members))
  return people.filter(({ id, hasVote }) => hasVote && had?.has(id) !== false && has?.has(id) === false)
    .length
}
