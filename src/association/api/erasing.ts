import { eraseMeeting, eraseMember } from '../erase.ts'
import { type Api, type ApiDeps, idOf, newApi } from './api.ts'
import { meetingPath } from './meetings.ts'

export function erasingRoutes({ transaction }: ApiDeps): Api {
  const api = newApi()
  api.delete(meetingPath, async (c) => {
    await transaction((tx) => eraseMeeting(tx, idOf(c, 'meeting')))
    return c.json({})
  })
  api.delete('/members/:member{[0-9]+}', async (c) => {
    await transaction((tx) => eraseMember(tx, idOf(c, 'member')))
    return c.json({})
  })
  return api
}
