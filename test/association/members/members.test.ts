import assert from 'node:assert/strict'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, beforeEach, suite, test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { unzipSync, zipSync } from 'fflate'
import Papa from 'papaparse'
import { openAssociation } from '../../support/association.ts'
import { holdTransaction } from '../../support/held-transaction.ts'
import { runPlenum } from '../../support/server.ts'
import { rowsOf, workbookOf } from '../../support/workbook.ts'

const sample = (name: string) => fileURLToPath(new URL(`../../files/members/${name}`, import.meta.url))

suite('the list of members', async () => {
  const club = await openAssociation({ after })
  const { sql } = club.db
  const folder = await mkdtemp(join(tmpdir(), 'plenum-members-'))
  after(() => rm(folder, { recursive: true }))
  beforeEach(async () => {
    await sql`truncate auth_user, membership_meeting, plenum.member cascade`
  })

  async function fileWith(content: string | Uint8Array): Promise<string> {
    await writeFile(join(folder, 'list'), content)
    return join(folder, 'list')
  }
  const names = async () =>
    (await sql`select fullname from membership_member where paiduntil is not null order by user_id`).map(
      (row) => row['fullname'],
    )
  const listed = (name: string, more = {}) => ({ row: 2, name, entitled: true, left: null, ...more })

  test('a workbook is imported, printed as CSV, and that is imported without a change', async () => {
    const dry = await club.run('import', sample('club.xlsx'), '-dry-run')
    assert.match(
      dry.stdout,
      /^columns: number = "Member no.", first = "First name", last = "Last name", email = "Email", joined = "Member since"$/m,
    )
    assert.match(dry.stdout, /^new: Åsa Lindström \(00417, asa@example.org\)$/m)
    assert.deepEqual(await names(), [])

    assert.equal((await club.run('import', sample('club.xlsx'))).code, 0)
    const { stdout } = await club.run('members')
    assert.match(stdout, /^number,name,email,entitled/)
    const { data } = Papa.parse<Record<string, string>>(stdout, { header: true })
    const expected = JSON.parse(await readFile(sample('expected.json'), 'utf8'))['club.xlsx'].members
    assert.deepEqual(
      data.map(({ number, name, email, entitled }) => ({
        number,
        name,
        email: email || null,
        entitled: entitled === 'true',
      })),
      expected,
    )
    assert.match(
      (await club.run('import', await fileWith(stdout))).stdout,
      /^0 new, 0 changed, 0 gone, 0 doubtful, 7 unchanged$/m,
    )
  })

  test('birth dates and postal addresses are stored, stay when none is given, and are printed', async () => {
    await club.run(
      'import',
      await fileWith('Name;Geburtsdatum;Straße;Nr.;PLZ;Ort\nAnna Berg;3.2.80;Am Hang;4;01067;Dresden'),
    )
    await club.run('import', await fileWith('Name\nAnna Berg'))
    const [{ id }] = await sql<[{ id: number }]>`select member_id id from plenum.member`
    const anna = { name: 'Anna Berg', number: null, email: null, entitled: true, left: null, weight: '1' }
    const put = async (more: object) =>
      (await club.call('PUT', `/members/${id}`, { ...anna, ...more })).status
    assert.equal(await put({ country: 'Deutschland' }), 200)
    for (const bad of [{ born: '2999-01-01' }, { born: '1980-02-30' }, { town: 'x'.repeat(101) }])
      assert.equal(await put(bad), 400)
    assert.equal(
      (await club.run('members')).stdout.replaceAll('"', ''),
      'number,name,email,entitled,left,born,street,postcode,town,country\n,Anna Berg,,true,,1980-02-03,Am Hang 4,01067,Dresden,Deutschland',
    )
  })

  test('a second import waits for the doubtful, and then keys follow the list', async () => {
    await sql`insert into membership_meeting (name, dateandtime, allmembers, meetingtype) values ('AGM', now(), true, 1)`
    await club.run('import', await fileWith('name,email\nAnna,a@example.org\nBo,b@example.org\nCy,'))
    const keys = async () =>
      Object.fromEntries(
        await sql`select fullname, key from membership_membermeetingkey join membership_member on user_id = member_id`.values(),
      )
    const before = await keys()
    const second = await fileWith('name,email\nAnna,new@example.org\nCy,\nDi,')
    const asked = await club.run('import', second)
    assert.equal(asked.code, 1)
    assert.match(
      asked.stderr,
      /^doubtful: Row 2 has Anna \(new@example.org\)\. Is that the member Anna \(a@example.org\)\?$/m,
    )
    assert.deepEqual(await names(), ['Anna', 'Bo', 'Cy'])

    assert.match(
      (await club.run('import', second, '-same', '2')).stdout,
      /^gone: Bo \(b@example.org\)\n1 new, 1 changed, 1 gone/m,
    )
    const { Di, ...others } = await keys()
    assert.deepEqual([Di.length, others], [54, { Anna: before['Anna'], Cy: before['Cy'] }])
  })

  test('a refused file imports nothing, and names the cause', async () => {
    const twice = await club.run('import', sample('same-number-twice.csv'))
    assert.deepEqual(
      [twice.code, twice.stderr.split(': ').at(-1)],
      [1, 'Rows 2 and 3 have the same member number, 7.'],
    )
    assert.deepEqual(await names(), [])
  })

  test('a workbook that unpacks beyond the limit is refused with little memory', async () => {
    const files = {
      ...unzipSync(await readFile(sample('club.xlsx'))),
      'xl/big.xml': new Uint8Array(101 * 2 ** 20),
    }
    const file = await fileWith(zipSync(files, { level: 1 }))
    const { code, stderr } = await runPlenum(['import', file, '-dburl', club.db.url], {
      env: { NODE_OPTIONS: '--max-old-space-size=64' },
    })
    assert.deepEqual([code, /more than 100 MB/.test(stderr)], [1, true], stderr)
  })

  test('a workbook with too many cells, however they are written, is refused with little memory', async () => {
    const wide = `<row>${'<c/>'.repeat(16_000)}<c><v>1</v></c></row>`
    const merged = `${rowsOf(...Array.from({ length: 2000 }, () => ['x']))}${'<mergeCell ref="A1:A1048576"/>'.repeat(7000)}`
    for (const sheet of [
      `<row>${'<c><v>1</v></c>'.repeat(16_000)}</row><row r="9999">${wide.slice(5)}`,
      merged,
      rowsOf(['x'.repeat(2 ** 23)]),
    ]) {
      const { code, stderr } = await runPlenum(
        ['import', await fileWith(workbookOf([sheet])), '-dburl', club.db.url],
        {
          env: { NODE_OPTIONS: '--max-old-space-size=64' },
        },
      )
      assert.deepEqual([code, /too many cells/.test(stderr)], [1, true], stderr)
    }
  })

  test('a second list changes only what it has columns for, and who was missing gets the vote back', async () => {
    const table = async () => (await club.run('members')).stdout.replaceAll('"', '').split('\n').slice(1)
    const expected = [
      ',Anna Berg,anna@example.org,true,,1',
      ',Bo Lind,bo@example.org,true,2099-01-31,2',
      ',Cy Dahl,cy@example.org,false,2025-01-31,3',
    ]
    await club.run('import', sample('last-days.csv'))
    const { stdout } = await club.run('import', sample('only-shares.csv'), '-add')
    assert.match(stdout, /^still without a vote: Cy Dahl/m)
    assert.deepEqual(await table(), expected)

    await club.run('import', await fileWith('Name\nCy Dahl'), '-max-gone', '2')
    await club.run('import', await fileWith('Name,May vote\nAnna Berg,no'), '-add')
    await club.run('import', sample('only-shares.csv'))
    assert.deepEqual(await table(), [
      ',Anna Berg,anna@example.org,false,,1,false',
      `${expected[1]},false`,
      `${expected[2]},true`,
    ])
  })

  test('a column that looks like shares is asked about, and the answer corrects the import', async () => {
    const file = await fileWith(
      'Name;Email;Udziały\nAnna Berg;a@example.org;400\nBo Lind;b@example.org;600\nRazem;;1000',
    )
    const asked = await club.run('import', file)
    assert.deepEqual([asked.code, await names()], [1, []])
    assert.match(
      asked.stderr,
      /^question: .*Udziały.* -columns name,email,weight;.* -columns name,email,skip\.$/m,
    )
    assert.match(asked.stderr, /^left out: row 4, "Razem"/m)
    await club.run('import', file, '-columns', 'name,email,weight')
    const weights = await sql`select weight::int from plenum.member order by 1`
    assert.deepEqual(
      weights.map(({ weight }) => weight),
      [400, 600],
    )
  })

  test('rows can be named as members, or as none', async () => {
    const file = await fileWith('Name;Anteile\nAnna Berg;400\nBo Lind;600\nRazem;1000')
    await club.run('import', file, '-member', '4', '-no-member', '2')
    assert.deepEqual(await names(), ['Bo Lind', 'Razem'])
  })

  test('a search ignores case and accents, also under the C locale', async () => {
    await club.addMembers([{ name: 'Özlem Çelik' }, { name: 'Łukasz (Иван)' }])
    await sql`alter table membership_member alter fullname type text collate "C"`
    for (const [search, name] of [
      ['özlem ç', 'Özlem Çelik'],
      ['OZLEM', 'Özlem Çelik'],
      ['łukasz (и', 'Łukasz (Иван)'],
    ]) {
      const { members } = await club.ok('GET', `/members?search=${encodeURIComponent(search!)}`)
      assert.deepEqual(
        members.map((one: { name: string }) => one.name),
        [name],
        search,
      )
    }
  })

  test('a name that looks like a formula is guarded in CSV, and comes back as it was', async () => {
    await club.run('import', sample('text-stays-text.csv'))
    const { text } = await club.call('GET', '/members.csv')
    assert.match(text, /^"","'=1\+1",/m)
    assert.match((await club.run('import', await fileWith(text))).stdout, / 3 unchanged$/m)
  })

  test('one member is added and changed, but not with the number of another', async () => {
    const anna = { name: 'Anna', number: '1', email: null, entitled: true, left: null, weight: '1' }
    await club.ok('POST', '/members', anna)
    const { id } = await club.ok('POST', '/members', { ...anna, name: 'Bo', number: '2' })
    assert.deepEqual((await club.call('PUT', `/members/${id}`, { ...anna, name: 'Bo' })).json.values, {
      name: 'Anna',
    })
    for (const wrong of [
      { name: ' ' },
      { email: 'a@b.org\nBcc: c@d.org' },
      { weight: '-1' },
      { left: '2026-02-30' },
    ])
      assert.equal((await club.call('PUT', `/members/${id}`, { ...anna, number: '2', ...wrong })).status, 400)
    await club.ok('PUT', `/members/${id}`, { ...anna, name: '100% Bo', number: '2', weight: '2.5' })
    const { members, found, hasWeights } = await club.ok('GET', '/members?search=%25')
    const unknown = {
      joined: null,
      groups: null,
      account: null,
      born: null,
      street: null,
      postcode: null,
      town: null,
      country: null,
      isVoteless: false,
      isUnlisted: false,
    }
    assert.deepEqual(
      [members, found, hasWeights],
      [[{ ...anna, ...unknown, id, name: '100% Bo', number: '2', weight: '2.5' }], 1, true],
    )
  })

  test('members without a vote are listed after those who have one', async () => {
    for (const [name, entitled] of [
      ['Anna', false],
      ['Cy', true],
      ['Bo', true],
    ] as const)
      await club.ok('POST', '/members', {
        name,
        number: null,
        email: null,
        entitled,
        left: null,
        weight: '1',
      })
    const { members } = await club.ok('GET', '/members?search=')
    assert.deepEqual(
      members.map(({ name }: { name: string }) => name),
      ['Bo', 'Cy', 'Anna'],
    )
  })

  test('an import is refused if the members have changed since its preview', async () => {
    const request = { members: [listed('Anna')], answers: {}, keepsOthers: false }
    const { stamp } = await club.ok('POST', '/members/import', request)
    await club.addMembers([{ name: 'Bo' }])
    assert.equal(
      (await club.call('POST', '/members/import', { ...request, stamp })).json.error,
      'changedMeanwhile',
    )
    assert.deepEqual(await names(), ['Bo'])
  })

  test('a kill in the middle of an import leaves nothing of it', async () => {
    await club.addMembers([{ name: 'Bo' }])
    const request = { members: [listed('Anna')], answers: {}, keepsOthers: false }
    const { stamp } = await club.ok('POST', '/members/import', request)
    // Keys are given last, when Anna is added and Bo has lost the vote.
    const held = await holdTransaction(club.db.url, (tx) => tx`lock membership_meeting`)
    const sent = club.call('POST', '/members/import', { ...request, stamp }).catch(() => null)
    await held.waitedFor()
    await club.plenum.kill()
    await held.rollback()
    assert.equal(await sent, null)
    assert.deepEqual([...(await sql`select entitled from plenum.member`)], [{ entitled: true }])
    assert.deepEqual(await names(), ['Bo'])
  })
})
