// Walks the table of a member's fields: each way in stores every field, and each way out gives it back.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  describeField,
  editedFields,
  type FieldName,
  fieldNames,
  mapFields,
} from '../../../src/association/list/member-fields.ts'
import { storedFields } from '../../../src/association/member-sql.ts'
import { readMembers } from '../../../src/association/members/store.ts'
import { read } from '../../support/lists.ts'
import { connectProgram } from '../../support/program.ts'
import { sharedAssociation } from '../../support/shared-association.ts'
import activityTexts from '../../../src/texts/en/activity.json' with { type: 'json' }

const club = await sharedAssociation()
const program = await connectProgram(club, 'Register', true)

/** Each round gives every field another value, and no two fields have the same. */
const valueOf = (name: FieldName, round: number): string =>
  ({
    text: `${name} ${round}`,
    email: `${name}${round}@example.org`,
    account: `${name}-${round}`,
    day: `${name === 'left' ? 2090 : 2000 + fieldNames.indexOf(name)}-03-0${round}`,
    birthday: `1980-02-0${round}`,
    weight: `${round}.5`,
    groups: `Crew ${round}`,
  })[describeField(name).kind]

const valuesOf = (round: number, names: readonly FieldName[] = fieldNames) =>
  mapFields(names, (name) => valueOf(name, round))

async function assertStored(values: Partial<Record<FieldName, string>>): Promise<void> {
  const { members } = await club.ok('GET', '/members')
  assert.deepEqual(members, [{ ...members[0], ...values }])
}

const putList = (values: Record<FieldName, string>) =>
  program.ok('PUT', '/members', { members: [{ ...values, groups: [values.groups], isSame: true }] })

test('the table has every column of a member, and the log has words for each', async () => {
  const columns = await club.db.sql`
    select column_name from information_schema.columns where table_schema = 'plenum' and table_name = 'member'`
  const others = ['member_id', 'entitled', 'is_voteless', 'is_unlisted', 'legacy_joined_on']
  assert.deepEqual(
    new Set(columns.map((one) => one['column_name'])),
    new Set([...others, ...storedFields.map(({ column }) => column)]),
  )
  for (const { column } of storedFields) assert.ok(`field.${column}` in activityTexts, column)
})

test("the page's routes store and change every field, and refuse one that is too long", async () => {
  const { id } = await club.ok('POST', '/members', { ...valuesOf(1, editedFields), entitled: true })
  await assertStored(valuesOf(1, editedFields))
  const changed = { ...valuesOf(2, editedFields), entitled: true }
  await club.ok('PUT', `/members/${id}`, changed)
  for (const name of editedFields) {
    const field = describeField(name)
    const tooLong = 'x'.repeat('limit' in field ? field.limit + 1 : 30)
    await assert.rejects(club.ok('PUT', `/members/${id}`, { ...changed, [name]: tooLong }), new RegExp(name))
  }
  await assertStored(valuesOf(2, editedFields))
})

test('a program changes each field, and what it does not send stays', async () => {
  const values = valuesOf(2)
  for (const name of fieldNames) {
    values[name] = valueOf(name, 3)
    await putList(values)
    await assertStored(values)
  }
  await program.ok('PUT', '/members', { members: [{ name: values.name }] })
  await assertStored(values)
})

test('importing an export brings every field back', async () => {
  const before = await readMembers(club.db.sql)
  const { members } = read((await club.run('members')).stdout)
  await putList({ ...valuesOf(4), number: valueOf('number', 3) })
  const request = { members, answers: { 2: true }, keepsOthers: false }
  const { stamp } = await club.ok('POST', '/members/import', request)
  await club.ok('POST', '/members/import', { ...request, stamp })
  assert.deepEqual(await readMembers(club.db.sql), before)
})
