import type { Sql } from 'postgres'
import type { SampleMeeting } from './association.ts'
import type { AttendeeDeps, Attendee } from './attendee.ts'
import type { Refused } from './front.ts'
import type { OwnServer } from './own-server.ts'
import type { Talk } from './talk.ts'

/** The dependencies of a rehearsed evening. */
export type Evening = Readonly<{
  meeting: SampleMeeting
  attendeeDeps: AttendeeDeps
  server: OwnServer
  sql: Sql
  /** The approximate duration. */
  ms: number
  /** Returns advice for a refused connection. */
  explain: (refused: Refused) => string
  /** Reports a completed step in one line. */
  done: (step: string, text: string) => void
}>

/** The state that a step gets from earlier steps. */
export type Play = Evening &
  Readonly<{
    /** Everybody except the one absent member. The chair comes first. */
    people: Attendee[]
    chair: Attendee
    talk: Talk
    /** Waits for a fraction (0 to 1) of the evening. */
    pass: (share: number) => Promise<void>
    /** The votes sent for each answer, by question. */
    sent: Map<string, number[]>
  }>

/** Polls outlast the evening, so that only their votes end them. */
export const pollMinutes = ({ ms }: Evening): number => 2 + Math.ceil(ms / 60_000)
