import type { Telling as HubTelling } from '../../hub/telling.ts'
import type { DisconnectWord } from './disconnects.ts'
import type { MemberId } from './member.ts'

/**
 * `attendees`: everybody but screens; `others`: attendees who are not admins; `readers`: attendees who have all older
 * lines; `readingAdmins`: the admins among those; `fullReaders`: those and the readers who have not asked for brief lines.
 */
export type Audience =
  | 'attendees'
  | 'others'
  | 'readers'
  | 'fullReaders'
  | 'readingAdmins'
  | 'admins'
  | 'screens'
  | 'booth'

export type Telling = HubTelling<Audience, DisconnectWord, Member>

/**
 * The properties of a client that decide what it is sent. `first`: the highest line id that it has. A screen uses the
 * key of `member`, who need not be attending.
 */
export type Member = {
  member: MemberId
  isScreen: boolean
  /** Set for the screen that is the booth. */
  booth?: string | undefined
  format: 'stock' | 'v1'
  first: number
  wantsBrief: boolean
  /** Whether its greeting has amendments as edits, and not as whole texts. */
  wantsChanges?: boolean
  behind: number | null
}
