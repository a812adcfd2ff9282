// Two editors open the same form, change some of its fields, and save at the same moment.

import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { isDeepStrictEqual } from 'node:util'
import { statusOf } from '../../../src/association/members/match.ts'
import { changedFields, saveOf } from '../../../src/hub/base-stamps.ts'
import { ask, houseRules } from '../../support/assembly.ts'
import { type Association, openAssociation, type Reply } from '../../support/association.ts'
import { casesOf } from '../../support/long-form.ts'
import { openMailServer } from '../../support/mail-server.ts'
import type { Member } from '../../support/meeting-client.ts'
import { give } from '../../support/officers.ts'
import { addOrganiser } from '../../support/organisers.ts'
import { Random, seed } from '../../support/random.ts'

type Fields = Record<string, unknown>

/** Null if it is saved. Otherwise it has what the editor is shown of the other version. */
type Refusal = Fields | null

type Form = {
  /** The values that an editor may enter. A set of people has the `ids` that may be ticked. */
  choices: Record<string, readonly unknown[] | { ids: readonly number[] }>
  read: () => Promise<Fields>
  send: (editor: 0 | 1, save: Fields) => Promise<Refusal>
}

function refusalIn({ status, json, text }: Reply): Refusal {
  if (status === 200) return null
  assert.deepEqual([status, json.error], [409, 'textChanged'], text)
  return json.stored
}

const comparable = (value: unknown): unknown =>
  Array.isArray(value) ? value.toSorted((one, other) => one - other) : (value ?? '')
const isSame = (one: unknown, other: unknown): boolean =>
  isDeepStrictEqual(comparable(one), comparable(other))

/** Changes one or two fields. */
function edit({ choices }: Form, seen: Fields, random: Random): Fields {
  const chosen = random.shuffled(Object.entries(choices)).slice(0, 1 + random.below(2))
  return Object.fromEntries(
    chosen.map(([field, values]) => {
      if (!('ids' in values))
        return [field, random.pick(values.filter((one) => !isSame(one, seen[field])).map((one) => [one]))[0]]
      const [before, ticked] = [seen[field] as number[], random.pick(values.ids)]
      return [field, before.includes(ticked) ? before.filter((id) => id !== ticked) : [...before, ticked]]
    }),
  )
}

/** What is to be stored after these edits of `seen`, in their order. */
function expectedAfter(seen: Fields, edits: readonly Fields[]): Fields {
  const expected = { ...seen }
  for (const [field, value] of edits.flatMap((one) => Object.entries(one))) {
    const [before, now] = [seen[field] as number[], expected[field] as number[]]
    expected[field] = Array.isArray(value)
      ? [...new Set([...now, ...value])].filter((id) =>
          before.includes(id) === value.includes(id) ? now.includes(id) : value.includes(id),
        )
      : value
  }
  return expected
}

async function assertStored(form: Form, expected: Fields, story: string): Promise<void> {
  const stored = await form.read()
  for (const field of Object.keys(form.choices))
    assert.deepEqual(comparable(stored[field]), comparable(expected[field]), `${field}: ${story}`)
}

async function play(form: Form): Promise<void> {
  const random = new Random(seed)
  let conflicts = 0
  for (let round = 0; round < casesOf(20) || conflicts === 0; round++) {
    const seen = await form.read()
    const edits = [edit(form, seen, random), edit(form, seen, random)]
    const story = JSON.stringify({ seed, round, seen, edits })
    const save = (editor: 0 | 1, replaced?: Fields): Promise<Refusal> =>
      form.send(editor, saveOf(changedFields(seen, edits[editor]), seen, replaced))
    const refusals = await Promise.all([save(0), save(1)])
    const clashes = Object.keys(edits[0]).filter(
      (field) =>
        field in edits[1] && !Array.isArray(edits[0][field]) && !isSame(edits[0][field], edits[1][field]),
    )
    assert.equal(refusals.filter(Boolean).length, Math.min(clashes.length, 1), story)
    if (clashes.length === 0) {
      await assertStored(form, expectedAfter(seen, edits), story)
      continue
    }
    conflicts++
    const [first, told] = refusals[0] ? ([1, 0] as const) : ([0, 1] as const)
    await assertStored(form, expectedAfter(seen, [edits[first]]), story)
    for (const field of clashes) assert.ok(isSame(refusals[told][field], edits[first][field]), story)
    if (random.chance(0.5)) continue
    assert.equal(await save(told, refusals[told]), null, story)
    await assertStored(form, expectedAfter(seen, [edits[first], edits[told]]), story)
  }
}

suite('no change is lost unless the editor who replaces it was shown it', async () => {
  const club = await openAssociation({ after }, ['-rate', '0'])
  await club.ok('PUT', '/association', { name: 'Rowers', language: 'en', zone: 'UTC', organiser: 'Olga' })
  const editors: Association[] = [club, await addOrganiser(club, { name: 'Otto', role: 'administrator' })]
  const [ada, bo, nils, ...ids] = await club.addMembers(
    ['Ada', 'Bo', 'Nils', 'Rosa', 'Uma', 'Vic'].map((name) => ({ name })),
  )
  const texts = ['', 'One', 'Two', 'Three']
  const names = texts.slice(1)
  const get = (path: string) => (): Promise<Fields> => club.ok('GET', path)
  const put =
    (path: string, bodyOf = (save: Fields): object => save): Form['send'] =>
    async (editor, save) =>
      refusalIn(await editors[editor].call('PUT', path, bodyOf(save)))

  async function command(desk: Member, sent: object): Promise<Refusal> {
    if ((await ask(desk, sent)) === 'done') return null
    const { code, values } = desk.frames.findLast(({ type }) => type === 'error')
    assert.equal(code, 'textChanged')
    return values
  }

  test('a member', () =>
    play({
      choices: {
        status: ['votes', 'voteless', 'left'],
        name: names,
        town: [null, ...names],
        weight: ['1', '2', '2.5'],
      },
      async read() {
        const member = await club.ok('GET', `/members/${nils}`)
        return { ...member, status: statusOf(member) }
      },
      send: put(`/members/${nils}`),
    }))

  test('a group', async () => {
    const { id } = await club.ok('POST', '/groups', { name: 'Crew' })
    await play({
      choices: { name: names, members: { ids } },
      read: async () => (await club.ok('GET', '/groups')).find((one) => one.id === id),
      send: put(`/groups/${id}`),
    })
  })

  test('a seat', async () => {
    await club.ok('PUT', '/groups/1/seats', { seats: [{ member: bo }] })
    await play({
      choices: { office: texts, since: [null, '2020-01-01', '2021-02-02'], due: [null, 2090, 2091] },
      read: async () => (await club.ok('GET', '/groups/1/seats'))[0],
      send: put('/groups/1/seats', (save) => ({ seats: [{ ...save, member: bo }] })),
    })
  })

  test('the settings', () =>
    play({
      choices: { name: names, language: ['en', 'de', 'sv'], zone: ['UTC', 'Europe/Oslo', 'Asia/Tokyo'] },
      read: get('/association'),
      send: put('/association'),
    }))

  test('the postal address', () =>
    play({ choices: { postalAddress: texts }, read: get('/association'), send: put('/postal-address') }))

  test('the legal texts', () =>
    play({ choices: { privacy: texts, imprint: texts }, read: get('/legal'), send: put('/legal') }))

  test('the mail server', async (t) => {
    const { settings } = await openMailServer(t)
    await club.ok('PUT', '/mail', settings)
    await play({
      choices: {
        sender: names.map((name) => `${name.toLowerCase()}@example.org`),
        perHour: [50, 60, 70],
        perDay: [null, 500, 600],
      },
      read: async () => (await club.ok('GET', '/mail')).server,
      send: put('/mail'),
    })
    await club.ok('DELETE', '/mail')
  })

  test('the file with the club rules', async () => {
    const random = new Random(seed)
    const read = async (): Promise<Fields> => await club.ok('GET', '/club-rules')
    for (let round = 0; round < casesOf(20); round++) {
      const { base } = saveOf({ rules: null }, await read())
      const removes = random.chance(0.5)
      const store = (editor: 0 | 1): Promise<Reply> =>
        editors[editor].call(
          'PUT',
          `/club-rules?name=${editor}&day=2020-01-01&base=${base.rules}`,
          Buffer.from('%PDF-'),
        )
      const isEmpty = (await read()).rules === null
      const second =
        removes && !isEmpty ? editors[1].call('DELETE', `/club-rules?base=${base.rules}`) : store(1)
      const refusals = (await Promise.all([store(0), second])).map(refusalIn)
      assert.deepEqual(refusals.filter(Boolean), [await read()], `round ${round}`)
    }
  })

  test('a meeting', async () => {
    const path = `/meetings/${await club.schedule(ada, { members: [ada, bo] })}`
    await play({
      choices: { title: names, place: texts, chairs: { ids: [bo] }, members: { ids } },
      async read() {
        const meeting = await club.ok('GET', path)
        return { ...meeting, chairs: meeting.chairs.map(({ id }) => id) }
      },
      send: put(path),
    })
  })

  test('the invitation’s text, in its form and pasted with an agenda', async () => {
    const id = await club.schedule(ada)
    const desk = await club.join(id, ada)
    const path = `/meetings/${id}/invitations`
    await play({
      choices: { opening: texts, closing: texts, signature: texts },
      read: async () => (await club.ok('GET', path)).wording,
      send: (editor, wording) =>
        editor === 0
          ? command(desk, { type: 'items', items: [{ title: 'Roof' }], wording })
          : put(`${path}/wording`)(editor, wording),
    })
  })

  test('a meeting’s rules, which are valid as a whole', async () => {
    const id = await club.schedule(ada, { chairs: [ada, bo] })
    const desks = [await club.join(id, ada), await club.join(id, bo)]
    await give(desks[0], { type: 'rules', rules: houseRules })
    const read = async (): Promise<Fields> =>
      (await club.db.sql`select rules from plenum.assembly where meeting_id = ${id}`)[0].rules
    await play({
      choices: {
        mandates: [1, 2, null].map((perHolder) => ({ ...houseRules.mandates, perHolder })),
        votingAge: [undefined, 16, 18],
        noticeDays: [undefined, 7, 14],
      },
      read,
      // The desk is told the rules by an event, and not by the refusal.
      send: async (editor, { base, ...rules }) =>
        (await command(desks[editor], { type: 'rules', rules, base })) && read(),
    })
    const { base } = saveOf({ majorities: null }, await read())
    assert.match(await ask(desks[0], { type: 'rules', rules: {}, base }), /majorities/)
  })

  test('two removals that would leave a meeting without a chair are not both stored', async () => {
    const path = `/meetings/${await club.schedule(ada, { chairs: [ada, bo] })}`
    const replies = await Promise.all(
      [ada, bo].map((chair, editor) => editors[editor].call('PUT', path, { remove: { chairs: [chair] } })),
    )
    assert.deepEqual(
      replies.flatMap(({ json }) => json.values?.field ?? []),
      ['chairs'],
    )
    assert.equal((await club.ok('GET', path)).chairs.length, 1)
  })

  test('an addition to a list of members that has been given up is refused', async () => {
    const path = `/meetings/${await club.schedule(ada, { members: [ada] })}`
    await club.ok('PUT', path, { members: null, base: {} })
    const save = saveOf({ members: [ada, bo] }, { members: [ada] })
    assert.deepEqual(refusalIn(await club.call('PUT', path, save)), { members: null })
  })
})
