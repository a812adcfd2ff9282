import * as v from 'valibot'
import { languages } from '../../texts/languages.ts'
import type { Overview } from '../data.ts'
import { filledLine, Zone } from '../fields.ts'
import { baseUrl, readSettings, storeSettings } from '../settings.ts'
import { type Api, type ApiDeps, newApi, readJson } from './api.ts'

const SettingsFields = v.object({ name: filledLine(200), language: v.picklist(languages), zone: Zone })

/** The association as a whole. */
export function associationRoutes({ sql, transaction, config }: ApiDeps): Api {
  const api = newApi()
  api.get('/association', async (c) => {
    const [counts] = await sql<Pick<Overview, 'members' | 'entitled' | 'firstMeeting' | 'hasInvited'>[]>`
      select count(*)::int members, (count(*) filter (where paiduntil >= current_date))::int entitled,
        (select min(id) from membership_meeting) "firstMeeting",
        exists (select from membership_meeting where state > 0)
          or exists (select from plenum.link_log where action in ('exported', 'printed')) "hasInvited"
      from membership_member`
    const url = await baseUrl(sql, config)
    return c.json({ ...(await readSettings(sql)), ...counts, url, organiser: c.var.organiser })
  })
  api.put('/association', async (c) => {
    const settings = await readJson(c, SettingsFields)
    await transaction((tx) => storeSettings(tx, settings))
    return c.json({})
  })
  return api
}
