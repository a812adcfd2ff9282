import type { SealedAct } from '../../../minutes/facts.ts'

export type TouchKind =
  | SealedAct['kind']
  | 'removed'
  | 'holderGone'
  | 'paper'
  | 'paperTakenBack'
  | 'replaced'
  | 'advanceDropped'
  | 'checkInUndone'
  | 'enteredVoteDropped'
  | 'keptOffline'
  | 'proxyLost'

/** What an officer did to one member's vote, or to `count` votes of members who are not named. */
export type Touch = Readonly<
  Omit<SealedAct, 'kind'> & {
    kind: TouchKind
    member?: number
    name?: string
    /** It is null where the facts say only that there was at least one. */
    count?: number | null
    /** The shares of all `count` members. */
    weight?: string
    formerWeight?: string
    holder?: string
    /** As the officer has typed it. */
    reason?: string
    /** Set if it concerns only the questions on items with these titles, or only the question with this number. */
    titles?: readonly string[]
    number?: number
    /** Set for a member who was struck off too late to take their ballot out. */
    isStillCounted?: true
    /** Set if the full version of the minutes has it nowhere else. */
    isOnlySealed?: true
  }
>
