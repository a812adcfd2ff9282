import type { MemberId } from '../model/member.ts'
import type { CastResult, Opened } from '../parts/ballot/rules.ts'
import type { Rejection } from '../../hub/rejection.ts'
import type { Origin } from '../../hub/telling.ts'
import type { DisconnectWord } from '../model/disconnects.ts'
import type { Checked } from '../model/secret.ts'
import type { JoiningConnection, Credential } from './attendance.ts'
import type { Command, V1Command } from './commands.ts'
import type { SealJob } from '../minutes/minutes.ts'
import type { SiteState } from './site.ts'

/** A member's command. `subscriber`: the connection that sent it; `id`: set if the client wants an answer. */
export type CommandJob = {
  type: 'command'
  subscriber: number
  member: MemberId
  command: (Command | V1Command) & { advanceKnown?: boolean }
  id: string | null
  /** Set if the booth sent it for `member`: the hash of the booth's key. */
  booth?: string
  /** Set if it was forwarded by a node, which may send it again. */
  origin?: Origin
}

/** A request to join, or to show the meeting on a screen, with the credential found in the database. */
type AnyJoinJob<Type> = JoiningConnection & {
  type: Type
  credential: Credential
  remote: string
  /** Whether the connection has ended or is being closed. */
  readonly gone: boolean
}
export type JoinJob = AnyJoinJob<'join'>
export type ScreenJob = AnyJoinJob<'screen'>

/** Anonymous ballots; `settled` is called with the result of each. */
export type CastJob = {
  type: 'cast'
  poll: number
  ballots: readonly Checked[]
  /** Set by `markInTime`. */
  isInTime?: true
  settled?: (results: readonly CastResult[]) => void
}

/** A teller's key has opened an urn; `settled` gets `closed` if the meeting was not waiting for that. */
export type OpenJob = {
  type: 'openUrn'
  poll: number
  opened: Opened
  settled?: (results: readonly CastResult[]) => void
}

/** What a meeting is asked to do. */
export type Job =
  | JoinJob
  | ScreenJob
  | { type: 'ended'; subscriber: number; member: MemberId; how: 'left' | 'lost' }
  | CommandJob
  | CastJob
  | OpenJob
  | SealJob
  /** The site's tables, read after the view was at `revision`; `site` is undefined if nothing had changed. */
  | { type: 'site'; site: SiteState | undefined; fingerprint: string; revision: number }

/** The answer to a job's sender. */
export type Answer =
  | { type: 'done'; job: CommandJob; id: string }
  | { type: 'cast'; job: CastJob | OpenJob; results: readonly CastResult[] }
  | { type: 'rejected'; job: CommandJob; rejection: Rejection }
  | { type: 'refused'; job: JoinJob | ScreenJob; text: DisconnectWord }
  /** The screen is shown the meeting from now on. */
  | { type: 'shown'; job: ScreenJob }
  /** The connection has ended, so its request is void. */
  | { type: 'dropped'; job: JoinJob | ScreenJob }
