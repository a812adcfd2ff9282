import * as v from 'valibot'
import { everyRole, wholeAssociation } from '../../access/caller.ts'
import { coversGroup, keepCovered } from '../../access/group-scope.ts'
import { groupLimits } from '../../secretariat/group-data.ts'
import { filledLine, Id } from '../fields.ts'
import { groupsIn } from '../list/groups.ts'
import { limits } from '../list/remark.ts'
import {
  deleteGroup,
  listGroups,
  readBoard,
  readBoardGroup,
  readPresentMembers,
  storeBoard,
  storeGroup,
} from '../members/groups.ts'
import { readSuccession } from '../members/board-elections.ts'
import { requireGroup } from '../members/seats.ts'
import { lockRoll } from '../roll.ts'
import { route } from './route.ts'
import { changesTo, mergeSave, PeopleChange } from './saves.ts'
import { readDischarging, readSentLists } from '../../meeting/api.ts'

export const GroupName = v.pipe(
  filledLine(groupLimits.name),
  v.maxLength(groupLimits.name),
  v.check((name) => groupsIn(name)[0] === name),
)
const NewFields = v.object({
  name: GroupName,
  members: v.exactOptional(v.pipe(v.array(Id), v.maxLength(limits.members))),
  isBoard: v.exactOptional(v.literal(true)),
})
const ChangeFields = v.object({ ...NewFields.entries, name: v.exactOptional(GroupName) })
const SomeMembers = v.optional(v.strictObject({ members: PeopleChange }))
const BoardFields = v.object({ members: v.pipe(v.array(Id), v.maxLength(groupLimits.board)) })

export const groupRoutes = [
  route({
    method: 'GET',
    path: '/groups',
    summary: 'Lists the groups with their members.',
    allows: everyRole,
    handle: async ({ sql, caller }) => {
      const all = await listGroups(sql)
      return caller.group === undefined
        ? all
        : all.flatMap((one) => (one.id === caller.group ? { ...one, usedBy: [] } : []))
    },
  }),
  route({
    method: 'POST',
    path: '/groups',
    summary: 'Makes a group.',
    allows: wholeAssociation,
    log: 'groupAdded',
    once: { makes: 'group' },
    body: NewFields,
    guardsAdvance: true,
    handle: ({ transaction, caller, body }) =>
      transaction(async (tx) => ({ id: await storeGroup(tx, null, body, caller.name) })),
  }),
  route({
    method: 'PUT',
    path: '/groups/:group',
    summary: 'Renames a group, changes its members, or makes it the board.',
    allows: wholeAssociation,
    log: 'groupChanged',
    body: v.object({ ...changesTo(ChangeFields), add: SomeMembers, remove: SomeMembers }),
    guardsAdvance: true,
    handle: ({ transaction, caller, params: { group }, body }) =>
      transaction(async (tx) => {
        await lockRoll(tx)
        const { name } = await requireGroup(tx, group)
        const stored = { name, members: await readPresentMembers(tx, group) }
        await storeGroup(tx, group, mergeSave(ChangeFields, stored, body), caller.name)
      }),
  }),
  route({
    method: 'DELETE',
    path: '/groups/:group',
    summary: 'Deletes a group.',
    allows: wholeAssociation,
    log: 'groupRemoved',
    handle: ({ transaction, params }) => transaction((tx) => deleteGroup(tx, params.group)),
  }),
  route({
    method: 'GET',
    path: '/board',
    summary: 'Lists the board.',
    allows: everyRole,
    handle: async ({ sql, caller }) =>
      coversGroup(caller, (await readBoardGroup(sql)).id) ? await readBoard(sql) : [],
  }),
  route({
    method: 'GET',
    path: '/board/discharges',
    summary: 'Names the meetings that have yet to discharge the board.',
    allows: wholeAssociation,
    handle: ({ sql }) => readDischarging(sql),
  }),
  route({
    method: 'GET',
    path: '/sent-lists',
    summary: 'Lists the unopened meetings and votes whose invitations have gone out, with their groups.',
    allows: everyRole,
    handle: async ({ sql, caller }) =>
      await keepCovered(sql, caller, await readSentLists(sql), ({ meeting }) => meeting),
  }),
  route({
    method: 'GET',
    path: '/meetings/:meeting/succession',
    summary: 'Proposes who leaves the board after its elections, and who joins after earlier ones.',
    allows: wholeAssociation,
    handle: ({ sql, params }) => readSuccession(sql, params.meeting),
  }),
  route({
    method: 'PUT',
    path: '/board',
    summary: 'Changes the board.',
    allows: wholeAssociation,
    log: 'groupChanged',
    body: BoardFields,
    guardsAdvance: true,
    handle: ({ transaction, caller, body }) => transaction((tx) => storeBoard(tx, body.members, caller.name)),
  }),
] as const
