import { remindTellers } from '../../secretariat/secret-votes.ts'
import { findNeeds } from '../home/needs.ts'
import { readUnderWay } from '../home/under-way.ts'
import { Refusal } from '../refusal.ts'
import { type Api, type ApiDeps, idOf, newApi } from './api.ts'
import { meetingPath } from './meetings.ts'

export function homeRoutes(deps: ApiDeps): Api {
  const api = newApi()
  api.get('/needs', async (c) => c.json(await findNeeds(deps, c.var.organiser.id)))
  api.get('/under-way', async (c) => c.json(await readUnderWay(deps.sql)))
  api.post(`${meetingPath}/tellers/reminder`, async (c) => {
    if (await deps.transaction((tx) => remindTellers(tx, idOf(c, 'meeting')))) return c.json({})
    throw new Refusal(409, 'noReminder', 'no late teller can be mailed, or they were within the last hour')
  })
  return api
}
