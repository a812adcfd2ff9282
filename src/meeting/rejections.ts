import { reject } from '../hub/rejection.ts'

/** The rejection for non-admins and for screens. */
export const notPermitted = reject('Permission denied')
export const unavailable = reject('The meeting database is not available, please try again', { again: true })
export const busy = reject('The meeting is very busy, please try again', { again: true })
export const meetingClosed = reject('This meeting is closed')
