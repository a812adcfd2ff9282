// The page imports this file.
import { stampOf } from '../hub/base-stamps.ts'
import type { MeetingData } from './data.ts'

/** Changes with whatever `PUT /meetings/:meeting` replaces. */
export function meetingStamp(meeting: MeetingData): number {
  const { title, when, until, zone, place, call, chairs, members, group } = meeting
  return stampOf([title, when, until, zone, place, call, chairs.map(({ id }) => id), members, group])
}
