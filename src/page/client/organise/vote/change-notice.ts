import { meetingStamp } from '../../../../association/meeting-stamp.ts'
import { call } from '../hooks.ts'

type NoticeChange = Partial<{ when: string; until: string; chairs: readonly number[] }>

/** Changes these fields of a stored vote, and leaves the others as they are now. */
export async function changeNotice(id: number, change: NoticeChange): Promise<void> {
  const stored = await call('GET', `/meetings/${id}`)
  const { title, when, zone, place, members, group } = stored
  const chairs = stored.chairs.map((one) => one.id)
  const notice = { title, when, zone, place, call: stored.call, members, group, chairs }
  await call('PUT', `/meetings/${id}`, { ...notice, ...change, baseStamp: meetingStamp(stored) })
}
