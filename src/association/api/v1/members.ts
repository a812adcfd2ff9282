import type { ISql, TransactionSql } from 'postgres'
import * as v from 'valibot'
import type { Program } from '../../../access/caller.ts'
import { guardAllAdvance } from '../../../meeting/api.ts'
import type { ActivityActor } from '../../../secretariat/activity/record.ts'
import { groupLimits } from '../../../secretariat/group-data.ts'
import { performAct } from '../../activity/tell.ts'
import { accountKey } from '../../list/accounts.ts'
import { todayIn } from '../../list/dates.ts'
import { groupsText } from '../../list/groups.ts'
import { limits, ListError } from '../../list/remark.ts'
import type { Listed } from '../../list/types.ts'
import { mailingNewLinks } from '../../mail/queue.ts'
import { type ImportRequest, type Some, someOf } from '../../members/data.ts'
import {
  clearImportNotices,
  leaveImportNotice,
  noteDoubtfulChanges,
  noteUndoneCorrections,
} from '../../members/import-notices.ts'
import type { Change } from '../../members/match.ts'
import { remarkLine, twinLines } from '../../members/report.ts'
import { tooManyGone } from '../../members/rights.ts'
import { importList, type PlannedImport, planOf } from '../../members/store.ts'
import { touchedLines } from '../../members/touched.ts'
import { isForAll } from '../../outlines.ts'
import { Refusal } from '../../refusal.ts'
import { readSettings } from '../../settings.ts'
import { GroupName } from '../groups.ts'
import { maxImportBytes, MemberFields } from '../members.ts'
import { Whole } from './lists.ts'
import { described, programRoute } from './route.ts'

export const MemberStatus = v.picklist(['voting', 'nonVoting', 'former'])

const SentMember = v.strictObject({
  ...v.partial(v.omit(MemberFields, ['entitled', 'isVoteless'])).entries,
  name: MemberFields.entries.name,
  status: described(
    v.optional(MemberStatus),
    'By default a new member votes, and a known one stays as they are.',
  ),
  groups: v.optional(v.pipe(v.array(GroupName), v.maxLength(groupLimits.groups))),
  isSame: described(
    v.optional(v.boolean()),
    'Answers a doubt: whether this is the member whom they resemble.',
  ),
})

const ListFields = v.strictObject({
  members: v.pipe(v.array(SentMember), v.minLength(1), v.maxLength(limits.members)),
  dryRun: described(v.optional(v.boolean(), false), 'Only says what would change.'),
  keepsOthers: described(v.optional(v.boolean(), false), 'Those who are not in the list stay members.'),
  maxGone: described(
    v.optional(v.union([v.pipe(Whole, v.minValue(0)), v.pipe(v.string(), v.regex(/^\d+%$/))])),
    'The list is refused if more members would lose their vote or be gone. A share is written as "10%". That is the default, which always allows one.',
  ),
})
type SentList = v.InferOutput<typeof ListFields>

const Names = described(
  v.object({ count: Whole, first: v.array(v.string()) }),
  'Their number, and up to 100 names.',
)

const ReportFields = v.object({
  added: Names,
  changed: Names,
  gone: Names,
  gainingVote: Names,
  losingVote: Names,
  unchanged: Whole,
  members: Whole,
  voters: Whole,
  doubts: described(
    v.array(v.object({ index: Whole, resembles: v.string(), by: v.string() })),
    'The entries of the list that need `isSame`.',
  ),
  warnings: described(v.array(v.string()), 'What the list does to meetings and votes, in English.'),
  obstacle: described(
    v.nullable(v.object({ error: v.string(), message: v.string() })),
    'Why the list of a dry run would be refused.',
  ),
})
type Report = v.InferOutput<typeof ReportFields>

function listedOf(
  { status, groups, isSame: _answer, ...fields }: SentList['members'][number],
  row: number,
  today: string,
): Listed {
  const standing = (fields.left ?? today) < today ? 'former' : status
  return {
    ...fields,
    ...(groups && { groups: groupsText(groups) }),
    row,
    entitled: standing === undefined || standing === 'voting',
    isVoteless: standing === 'nonVoting',
    isPresumed: standing === undefined,
  }
}

function requireDistinct(field: string, keys: readonly (string | null | undefined)[]): void {
  const seen = new Set<string>()
  for (const [index, key] of keys.entries()) {
    if (!key) continue
    const path = `members.${index}.${field}`
    if (seen.has(key))
      throw new Refusal(400, 'invalid', `${path} is that of an earlier entry`, { field: path })
    seen.add(key)
  }
}

async function requestOf(sql: ISql, { members, keepsOthers }: SentList): Promise<ImportRequest> {
  requireDistinct(
    'number',
    members.map(({ number }) => number),
  )
  requireDistinct(
    'account',
    members.map(({ account }) => accountKey(account)),
  )
  // An entry that is sent twice would give one person two votes.
  requireDistinct(
    'name',
    members.map(({ name, number, email, account, born }) =>
      JSON.stringify([name, number, email, account, born]),
    ),
  )
  const today = todayIn((await readSettings(sql)).zone)
  return {
    members: members.map((member, row) => listedOf(member, row, today)),
    answers: Object.fromEntries(
      members.flatMap(({ isSame }, row) => (isSame === undefined ? [] : [[row, isSame]])),
    ),
    keepsOthers,
  }
}

const namesOf = (changes: readonly Change[]): Some<string> => someOf(changes.map(({ after }) => after.name))

function obstacleTo({ rights }: PlannedImport, doubts: number, { maxGone }: SentList): Report['obstacle'] {
  const excess = tooManyGone(rights, maxGone?.toString() ?? null, 'maxGone')
  if (excess) return { error: 'tooManyGone', message: excess }
  return doubts > 0
    ? { error: 'answerDoubts', message: `entries that resemble a member, and need isSame: ${doubts}` }
    : null
}

async function readMeetingWarnings(
  sql: ISql,
  { touched }: PlannedImport,
  { readsGroups }: Program,
): Promise<string[]> {
  if (readsGroups) return touchedLines(touched)
  const hidden = await sql<
    { name: string }[]
  >`select name from membership_meeting m where state < 2 and not ${isForAll(sql)}`
  const shown = touched.filter(({ meeting }) => hidden.every(({ name }) => name !== meeting))
  const lines = touchedLines(shown)
  if (shown.length < touched.length)
    lines.push('this concerns a meeting or vote that this token does not read: tell an organiser')
  return lines
}

async function reportOf(
  sql: ISql,
  planned: PlannedImport,
  list: SentList,
  program: Program,
): Promise<Report> {
  const { plan, rights } = planned
  const doubts = plan.doubts.filter(({ isSame }) => isSame === null)
  return {
    added: someOf(plan.added.map(({ name }) => name)),
    changed: namesOf([...plan.changed, ...plan.freed]),
    gone: namesOf(plan.gone),
    gainingVote: rights.gaining,
    losingVote: rights.losing,
    unchanged: plan.unchanged,
    members: rights.members,
    voters: rights.voters,
    doubts: doubts.map(({ listed, member, sign }) => ({
      index: listed.row,
      resembles: member.name,
      by: sign,
    })),
    warnings: [...(await readMeetingWarnings(sql, planned, program)), ...twinLines(plan)],
    obstacle: obstacleTo(planned, doubts.length, list),
  }
}

async function storeList(
  tx: TransactionSql,
  list: SentList,
  actor: ActivityActor,
  program: Program,
): Promise<Report> {
  const request = await requestOf(tx, list)
  const { result, effect } = await performAct(tx, { actor, act: 'imported' }, () =>
    guardAllAdvance(tx, null, () =>
      mailingNewLinks(tx, () => importList(tx, request, actor.name), actor.name),
    ),
  )
  const report = await reportOf(tx, result, list, program)
  if (report.obstacle)
    throw new Refusal(
      409,
      report.obstacle.error,
      `nothing is imported: ${report.obstacle.message}; a dry run names them`,
    )
  await clearImportNotices(tx, 'importFailed')
  await noteDoubtfulChanges(tx, result.plan)
  const undone = await noteUndoneCorrections(tx)
  if (undone.length > 0)
    report.warnings.push(`members whose correction by an organiser is undone: ${undone.length}`)
  if (effect.votes > 0)
    report.warnings.push(
      `this concerns ${effect.votes} votes in advance, of which ${effect.lapsing} have lapsed`,
    )
  return report
}

export const memberListRoute = programRoute({
  method: 'PUT',
  path: '/api/v1/members',
  operationId: 'putMembers',
  summary: 'Replaces the list of members, or says what that would change.',
  allows: ['writingToken'],
  log: 'imported',
  body: ListFields,
  maxBytes: maxImportBytes,
  answer: ReportFields,
  async handle({ sql, transaction, program, actor, body }) {
    try {
      if (body.dryRun)
        return await reportOf(sql, await planOf(sql, await requestOf(sql, body)), body, program)
      return await transaction((tx) => storeList(tx, body, actor, program))
    } catch (error) {
      const refusal =
        error instanceof ListError
          ? new Refusal(409, error.remark.code, remarkLine(error.remark), error.remark.values)
          : error
      // Nobody may be watching the program.
      if (refusal instanceof Refusal && !body.dryRun)
        await leaveImportNotice(sql, 'importFailed', `${actor.name}: ${refusal.message}`)
      throw refusal
    }
  },
})
