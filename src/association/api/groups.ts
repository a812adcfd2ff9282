import type { Context } from 'hono'
import * as v from 'valibot'
import { boardGroup, groupLimits } from '../../secretariat/group-data.ts'
import { filledLine, Id } from '../fields.ts'
import { groupsIn } from '../list/groups.ts'
import { limits } from '../list/remark.ts'
import {
  deleteGroup,
  type GroupChange,
  listGroups,
  readBoard,
  readDischarging,
  storeGroup,
} from '../members/groups.ts'
import { guarded } from './advance.ts'
import { type Api, type ApiDeps, idOf, newApi, readJson, type SignedIn } from './api.ts'

const Name = v.pipe(
  filledLine(groupLimits.name),
  v.maxLength(groupLimits.name),
  v.check((name) => groupsIn(name)[0] === name),
)
const NewFields = v.object({
  name: Name,
  members: v.exactOptional(v.pipe(v.array(Id), v.maxLength(limits.members))),
})
const ChangeFields = v.object({ ...NewFields.entries, name: v.exactOptional(Name) })
const BoardFields = v.object({ members: v.pipe(v.array(Id), v.maxLength(groupLimits.board)) })

export function groupRoutes({ sql, transaction }: ApiDeps): Api {
  const api = newApi()
  const store = async (
    c: Context<SignedIn>,
    group: number | null,
    change: GroupChange,
  ): Promise<Response> => {
    const id = await transaction(guarded(c, (tx) => storeGroup(tx, group, change, c.var.organiser.name)))
    return c.json(group === null ? { id } : {})
  }
  api.get('/groups', async (c) => c.json(await listGroups(sql)))
  api.post('/groups', async (c) => await store(c, null, await readJson(c, NewFields)))
  api.put(
    '/groups/:group{[0-9]+}',
    async (c) => await store(c, idOf(c, 'group'), await readJson(c, ChangeFields)),
  )
  api.delete('/groups/:group{[0-9]+}', async (c) => {
    await transaction((tx) => deleteGroup(tx, idOf(c, 'group')))
    return c.json({})
  })
  api.get('/board', async (c) => c.json(await readBoard(sql)))
  api.get('/board/discharges', async (c) => c.json(await readDischarging(sql)))
  api.put('/board', async (c) => await store(c, boardGroup, await readJson(c, BoardFields)))
  return api
}
