import type { ISql } from 'postgres'
import * as v from 'valibot'
import { everyToken } from '../../../access/caller.ts'
import { type ActivityActor, recordReading } from '../../../secretariat/activity/record.ts'
import { todayIn } from '../../list/dates.ts'
import { groupsIn } from '../../list/groups.ts'
import { editedFields, mapFields } from '../../list/member-fields.ts'
import { isInvited, type Known } from '../../members/match.ts'
import { readMembersFrom } from '../../members/store.ts'
import { Refusal } from '../../refusal.ts'
import { readSettings } from '../../settings.ts'
import { next, paging } from './lists.ts'
import { MemberStatus } from './members.ts'
import { programRoute } from './route.ts'

const ListedMember = v.object({
  ...mapFields(editedFields, () => v.nullable(v.string())),
  name: v.string(),
  weight: v.string(),
  status: MemberStatus,
  groups: v.array(v.string()),
})

function statusOf(member: Known, today: string): v.InferOutput<typeof MemberStatus> {
  if (!isInvited(member) || (member.left ?? today) < today) return 'former'
  return member.entitled ? 'voting' : 'nonVoting'
}

/** A program may poll every minute, and its entries would bury all others. */
async function logOnceADay(tx: ISql, actor: ActivityActor): Promise<void> {
  const [logged] = await tx`
    select from plenum.activity where actor_type = ${actor.type} and actor = ${actor.name}
      and act = 'membersExported' and done_at > now() - interval '24 hours' limit 1`
  if (!logged) await recordReading(tx, { actor, act: 'membersExported' })
}

export const readMembersRoute = programRoute({
  method: 'GET',
  path: '/api/v1/members',
  operationId: 'listMembers',
  summary: 'Lists the present and former members, for a token that was made to read them.',
  allows: everyToken,
  log: 'membersExported',
  query: v.strictObject(paging),
  answer: v.object({ members: v.array(ListedMember), next }),
  async handle({ sql, transaction, program, actor, query: { limit, cursor = 0 } }) {
    if (!program.readsMembers)
      throw new Refusal(403, 'membersHidden', 'this token does not read members: have one made that does')
    await transaction((tx) => logOnceADay(tx, actor))
    const today = todayIn((await readSettings(sql)).zone)
    const found = await readMembersFrom(sql, cursor, limit + 1)
    const members = found.slice(0, limit).map((member) => ({
      ...mapFields(editedFields, (name) => member[name] ?? null),
      name: member.name,
      weight: member.weight,
      status: statusOf(member, today),
      groups: groupsIn(member.groups),
    }))
    return { members, next: found[limit]?.id.toString() ?? null }
  },
})
