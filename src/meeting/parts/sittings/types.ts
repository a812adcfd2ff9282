import type { Millis } from '../../../hub/telling.ts'
import type { MemberId } from '../../model/member.ts'

/** As much of a census as ranks it. The whole is stored. */
export type Attendance = { present: number; represented: number; quorate: boolean }

type Sittings = {
  /** How often the meeting has been adjourned. */
  adjournments: number
  /** The highest attendance since it was last resumed. */
  attendance: Attendance | null
  /** Those who have been checked in since before the end of six silent hours. The chair has to say whether they stayed. */
  doubted: readonly MemberId[]
  /** Those who have opened their page since then. A restart forgets them, and their pages may ask whether they are back. */
  arrived: readonly MemberId[]
}

/** `stated`: a chair says afterwards that it was so many `minutes` after the last business. */
type Stored =
  | { type: 'adjourned'; stated?: { by: string; minutes: number } }
  | { type: 'resumed' }
  | { type: 'attended'; attendance: Attendance }
  | { type: 'fellSilent' }
  | { type: 'stayed' }

export type SittingsTypes = {
  command:
    | { type: 'adjourn' }
    | { type: 'resume' }
    | { type: 'back' }
    | { type: 'wasadjourned'; yes: boolean; minutes: number }
  fact: Stored | { type: 'notBack'; members: MemberId[] } | { type: 'back'; member: MemberId }
  state: Sittings & {
    /** Null while the meeting sits. */
    adjournedAt: Millis | null
    /** The time of the last business; null once the silence after it is noted. */
    activeAt: Millis | null
    /** What that time was at the first silence that no chair has answered. */
    silentSince: Millis | null
    /** When each check-in of the present break was made. */
    checkedInAt: Map<MemberId, Millis>
  }
  stored: Sittings & { checkedInAgoMs: [MemberId, number][] } & Record<
      'adjournedAgoMs' | 'activeAgoMs' | 'silentAgoMs',
      number | null
    >
  write: Stored
}
