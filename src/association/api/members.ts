import type { TransactionSql } from 'postgres'
import * as v from 'valibot'
import { wholeAssociation } from '../../access/caller.ts'
import { mib } from '../../edge/files/text-file.ts'
import { memberData, memberDataHeaders } from '../members/member-data.ts'
import { csvAnswer } from './api.ts'
import { route } from './route.ts'
import { changesTo, mergeSave } from './saves.ts'
import { Account, filledLine, line } from '../fields.ts'
import { mailingCorrected, mailingNewLinks } from '../mail/queue.ts'
import { noMember, Refusal } from '../refusal.ts'
import { addMembers, giveKeys, lockRoll } from '../roll.ts'
import { readSettings } from '../settings.ts'
import { touchedBy } from '../members/touched.ts'
import { importNoticeKinds, type Preview, someOf } from '../members/data.ts'
import {
  LeftOutFields,
  readImportChoices,
  RememberedFields,
  storeImportChoices,
} from '../members/import-choices.ts'
import { clearImportNotices } from '../members/import-notices.ts'
import { accountKey } from '../list/accounts.ts'
import { todayIn } from '../list/dates.ts'
import { isAddress } from '../list/cells.ts'
import { isDay } from '../list/dates.ts'
import { earliestBirth } from '../list/read-day.ts'
import { editedFields, mapFields, memberFields } from '../list/member-fields.ts'
import { limits, ListError } from '../list/remark.ts'
import { readWeight } from '../list/weights.ts'
import { meanings } from '../list/types.ts'
import { type Known, statusOf, storedStatus } from '../members/match.ts'
import { remarkLine } from '../members/report.ts'
import {
  findMembers,
  importList,
  type PlannedImport,
  planOf,
  readMember,
  readMembers,
  readStoredSample,
  updateMembers,
} from '../members/store.ts'
import { refuseTwin } from '../members/stored-twins.ts'
import { memberTable } from '../members/table.ts'
import { groupsIn } from '../list/groups.ts'
import { groupLimits } from '../../secretariat/group-data.ts'

const Day = v.pipe(v.string(), v.check(isDay))

const kindSchemas = {
  email: v.pipe(v.string(), v.check(isAddress)),
  account: Account,
  day: Day,
  birthday: v.pipe(
    Day,
    v.minValue(earliestBirth),
    v.check((day) => Date.parse(day) <= Date.now() + 86_400_000),
  ),
  weight: v.pipe(
    v.string(),
    v.maxLength(20),
    v.check((weight) => readWeight(weight, '.') === weight),
  ),
}

function fieldSchema(name: (typeof editedFields)[number]): v.GenericSchema<string> {
  const field = memberFields[name]
  return field.kind === 'text' ? filledLine(field.limit) : kindSchemas[field.kind]
}

export const MemberFields = v.object({
  // A refusal names the first field that is wrong, which for an empty body is the name.
  ...mapFields(['name', ...editedFields], (name) => v.nullish(fieldSchema(name))),
  // Only these have to be sent, so that a new field breaks no program.
  ...mapFields(['name', 'weight'], fieldSchema),
  ...mapFields(['number', 'email', 'left'], (name) => v.nullable(fieldSchema(name))),
  entitled: v.boolean(),
  isVoteless: v.optional(v.boolean()),
})

const NewMemberFields = v.object({
  ...MemberFields.entries,
  /** With this, a member who looks like a stored one is refused, unless that one is named here as another person. */
  differsFrom: v.optional(v.pipe(v.array(v.pipe(v.number(), v.safeInteger())), v.maxLength(limits.members))),
})

const RowFields = v.object({
  ...v.partial(MemberFields, ['number', 'email', 'weight', 'left']).entries,
  groups: v.nullish(
    v.pipe(
      line(groupLimits.groups * groupLimits.name),
      v.check((text) => groupsIn(text).every(({ length }) => length <= groupLimits.name)),
    ),
  ),
  isPresumed: v.optional(v.boolean()),
  isJoiningVague: v.optional(v.boolean()),
  row: v.pipe(v.number(), v.safeInteger()),
})

const ListedFields = v.object({
  ...RowFields.entries,
  joinedRows: v.optional(v.pipe(v.array(v.partial(RowFields, ['name'])), v.maxLength(limits.members))),
})

const ImportFields = v.object({
  members: v.pipe(
    v.array(ListedFields),
    v.minLength(1),
    v.maxLength(limits.members),
    v.check((members) => {
      const numbers = members.flatMap(({ number }) => number ?? [])
      return new Set(numbers).size === numbers.length
    }),
  ),
  answers: v.record(v.pipe(v.string(), v.digits()), v.boolean()),
  keepsOthers: v.boolean(),
  choices: v.optional(RememberedFields),
  leftOut: v.optional(LeftOutFields),
  mailsLinks: v.optional(v.boolean()),
  stamp: v.optional(v.string()),
})

const Search = v.object({
  search: v.optional(line(200), ''),
  from: v.optional(v.pipe(v.string(), v.regex(/^\d{1,7}$/)), '0'),
  order: v.optional(v.picklist(['first', 'last']), 'first'),
})

/** The cells of the largest file, and the names of their fields. */
export const maxImportBytes = 40 * mib

function previewOf({ plan, stamp, touched, rights }: PlannedImport): Preview {
  const { added, changed, freed, gone, voteless, doubts, unchanged } = plan
  const open = doubts.filter(({ isSame }) => isSame === null)
  return {
    added: someOf(added),
    changed: someOf([...changed, ...freed]),
    gone: someOf(gone),
    voteless: someOf(voteless),
    leavers: someOf(plan.leavers),
    // While all fit, an answer does not move its question.
    doubts: someOf(
      doubts.length > 100 ? [...open, ...doubts.filter(({ isSame }) => isSame !== null)] : doubts,
    ),
    open: open.map(({ listed }) => listed.row),
    unchanged,
    touched,
    rights,
    stamp,
  }
}

async function refuseTakenNumber(tx: TransactionSql, number: string | null, id: number): Promise<void> {
  await lockRoll(tx)
  const [other] = await tx<{ name: string }[]>`
    select fullname as name from plenum.member join membership_member on user_id = member_id
    where number = ${number} and member_id <> ${id}`
  if (other) throw new Refusal(409, 'numberTaken', 'another member has this number', other)
}

/** An account that two members have lets neither in. */
async function refuseTakenAccount(
  tx: TransactionSql,
  account: string | null | undefined,
  id: number,
): Promise<void> {
  const [other] = await tx<{ name: string }[]>`
    select fullname as name from plenum.member join membership_member on user_id = member_id
    where lower(account collate "C") = ${accountKey(account)} and member_id <> ${id}`
  if (other) throw new Refusal(409, 'accountTaken', 'another member has this account', other)
}

/** The list of members. A file never comes here: the page reads it, and sends the chosen columns. */
export const memberRoutes = [
  route({
    method: 'GET',
    path: '/members',
    summary: 'Lists or searches the members.',
    allows: wholeAssociation,
    unlogged: 'The page shows this at every visit. Downloads are logged.',
    query: Search,
    handle: ({ sql, query }) => findMembers(sql, query.search, Number(query.from), query.order),
  }),
  route({
    method: 'GET',
    path: '/members.csv',
    summary: 'Downloads the members.',
    allows: wholeAssociation,
    log: 'membersExported',
    async handle({ c, sql }) {
      const table = memberTable(await readMembers(sql), todayIn((await readSettings(sql)).zone))
      return csvAnswer(c, 'members.csv', table)
    },
  }),
  route({
    method: 'GET',
    path: '/members/:member/data.json',
    summary: 'Downloads all that is stored about a member.',
    allows: wholeAssociation,
    log: 'membersExported',
    async handle({ c, sql, params }): Promise<Response> {
      if (!(await readMember(sql, params.member))) throw noMember()
      return c.body(await memberData(sql, params.member), 200, memberDataHeaders)
    },
  }),
  route({
    method: 'POST',
    path: '/members',
    summary:
      'Adds a member. With `differsFrom`, it refuses one who looks like a member whose id is not in there.',
    allows: wholeAssociation,
    log: 'memberAdded',
    once: { makes: 'member' },
    body: NewMemberFields,
    async handle({ transaction, caller, body: { differsFrom, ...member } }) {
      return await transaction(async (tx) => {
        await refuseTakenNumber(tx, member.number, 0)
        await refuseTakenAccount(tx, member.account, 0)
        const ids = await addMembers(tx, [{ ...member, leftOn: member.left }])
        if (differsFrom) for (const id of ids) await refuseTwin(tx, id, differsFrom)
        await giveKeys(tx, caller.name, { members: ids })
        return { id: ids[0] }
      })
    },
  }),
  route({
    method: 'GET',
    path: '/members/:member',
    summary: 'Gives a member.',
    allows: wholeAssociation,
    unlogged: 'It gives one row of the list of members, which the page shows at every visit.',
    async handle({ sql, params }) {
      const member = await readMember(sql, params.member)
      if (!member) throw noMember()
      return member
    },
  }),
  route({
    method: 'PUT',
    path: '/members/:member',
    summary:
      'Changes a member. An invitation that was refused is sent to a corrected address. `status` takes the place of `entitled` and `isVoteless`.',
    allows: wholeAssociation,
    log: 'memberChanged',
    body: v.object({ ...changesTo(MemberFields), status: v.optional(v.picklist(meanings)) }),
    guardsAdvance: true,
    handle: ({ transaction, caller, params: { member: id }, body }) =>
      transaction(async (tx) => {
        await lockRoll(tx)
        const known = await readMember(tx, id)
        if (!known) throw noMember()
        const changes = { ...body, ...(body.status && storedStatus(body.status)) }
        const given = mergeSave(MemberFields, { ...known, status: statusOf(known) }, changes)
        await refuseTakenNumber(tx, given.number, id)
        if (given.account !== known.account) await refuseTakenAccount(tx, given.account, id)
        const member = { ...known, ...given, ...(changes.isVoteless && { isUnlisted: false }) } as Known
        const touched = await touchedBy(tx, [member])
        const store = async (): Promise<void> =>
          await giveKeys(tx, caller.name, { members: await updateMembers(tx, [member], caller.name) })
        await mailingCorrected(tx, store, caller.name)
        return { touched }
      }),
  }),
  route({
    method: 'POST',
    path: '/members/import',
    summary:
      "Shows what a list would change. With that preview's `stamp`, it imports the list, and remembers `choices`. `mailsLinks` mails the new links of votes whose invitations were mailed.",
    allows: wholeAssociation,
    log: ({ body }) => (body.stamp === undefined ? null : 'imported'),
    repeatable: 'The stamp fits only the list as it was before.',
    body: ImportFields,
    maxBytes: maxImportBytes,
    guardsAdvance: true,
    async handle({ sql, transaction, caller, body }) {
      const request = { ...body, joinsTwins: true }
      try {
        if (body.stamp === undefined) return previewOf(await planOf(sql, request))
        return await transaction(async (tx) => {
          const store = (): ReturnType<typeof importList> => importList(tx, request, caller.name)
          const made = await (body.mailsLinks ? mailingNewLinks(tx, store, caller.name) : store())
          if (!made.isMade) throw new ListError('answerDoubts')
          if (body.choices) {
            await storeImportChoices(tx, body.choices)
            await clearImportNotices(tx, 'importAsks', 'importGuessed')
          }
          return previewOf(made)
        })
      } catch (error) {
        if (!(error instanceof ListError)) throw error
        throw new Refusal(409, error.remark.code, remarkLine(error.remark), error.remark.values)
      }
    },
  }),
  route({
    method: 'GET',
    path: '/import/choices',
    summary: 'Lists how the columns of earlier lists were read.',
    allows: wholeAssociation,
    handle: ({ sql }) => readImportChoices(sql),
  }),
  route({
    method: 'GET',
    path: '/import/sample',
    summary: 'Lists the members and rows against which the page tries its guesses about a list.',
    allows: wholeAssociation,
    unlogged: 'The page reads this for every preview, and `GET /members` shows the same.',
    handle: ({ sql }) => readStoredSample(sql),
  }),
  route({
    method: 'PUT',
    path: '/import/seen',
    summary: 'Takes a notice about an import off the first page.',
    allows: wholeAssociation,
    unlogged: 'What the import has changed stays in the log, and the next failure brings the notice back.',
    body: v.object({ kind: v.picklist(importNoticeKinds) }),
    handle: ({ transaction, body }) => transaction((tx) => clearImportNotices(tx, body.kind)),
  }),
] as const
