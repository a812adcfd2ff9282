// runner: deno
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { strFromU8, unzipSync } from 'fflate'
import { codeOfExtract } from '../../../src/meeting/minutes/extract.ts'
import { minutesTexts } from '../../../src/meeting/documents/minutes/document.ts'
import { docxOf } from '../../../src/meeting/documents/word/docx.ts'
import { holdClubEvening } from '../../support/club-evening.ts'
import { startSigning } from '../../support/decided-meeting.ts'
import { fetch } from '../../support/fetch.ts'
import { changeAt, leavesOf, verifyBoth } from '../../support/verifiers.ts'
import { noWriter, readInWriter } from '../../support/writer.ts'

test('what a club hands to a court or a bank', async (t) => {
  const server = await startSigning(t)
  const { meeting, path, read, file } = await holdClubEvening(server)
  const statusOf = async (name: string) => (await server.plenum.get(`${path}/${name}`)).status
  const voter = meeting.name(4)

  await t.test('an extract has the chosen items, no voters, and can be checked', async () => {
    const query = '?item=6&item=9'
    const [page, saved] = [await read(`minutes.extract${query}`), await read(`minutes.extract.json${query}`)]
    for (const text of [page, saved]) {
      assert.match(
        text,
        /Riverside Rowing Club.*6 Is the motion adopted\? \(on the agenda: Annual fee\).*Is the amendment adopted\?.*9 Election of the auditor.*Fay Gill/s,
      )
      for (const other of ['Boathouse', 'Accounts', 'Ann Berg', 'Annex', voter])
        assert.ok(!text.includes(other), other)
    }
    assert.match(page, new RegExp(`<li>${meeting.name(0)}, chair</li>\n<li>${meeting.name(2)}, minutes</li>`))

    const extract = JSON.parse(saved)
    const code = /Code of this extract: ([\w-]+)/.exec(page)?.[1] ?? ''
    for (const [digest, status, said] of [
      [code, 0, /is the code of this extract/],
      [file.facts.seals.at(-1).hash, 0, /only its signature vouches/],
      ['0'.repeat(32), 1, /nor its source has the code/],
    ] as const) {
      const found = await verifyBoth(extract, { digest, key: file.facts.key })
      assert.equal(found.status, status)
      for (const text of found.texts) assert.match(text, said)
    }
    assert.equal((await verifyBoth(extract, { key: '0'.repeat(16) })).status, 1)
    const forged = {
      ...extract,
      signature: null,
      extract: { ...extract.extract, key: null, text: 'Carried' },
    }
    for (const kept of [{}, { digest: file.facts.seals.at(-1).hash }])
      assert.equal((await verifyBoth(forged, kept)).status, 1)
    assert.equal((await verifyBoth(forged, { digest: codeOfExtract(forged.extract) })).status, 0)
    const otherCode = { digest: '0'.repeat(32) }
    for (const text of (await verifyBoth(extract, otherCode)).texts) {
      assert.match(
        text,
        /igned by key \w{4}-.*your association.*^OTHER.*another print, or the paper was altered/ms,
      )
      assert.doesNotMatch(text, /WRONG/)
    }
    const altered = { ...extract, extract: { ...extract.extract, text: 'Carried' } }
    for (const [one, kept] of [
      [forged, otherCode],
      [altered, otherCode],
      [extract, { ...otherCode, key: '0'.repeat(16) }],
    ])
      for (const text of (await verifyBoth(one, kept)).texts) {
        assert.match(text, /^WRONG/m)
        assert.doesNotMatch(text, /another print/)
      }
    for (const leaf of leavesOf(extract).slice(1)) {
      const changed = structuredClone(extract)
      changeAt(changed, leaf)
      assert.equal((await verifyBoth(changed)).status, 1, leaf.join('.'))
    }
  })

  await t.test('an extract of no item, or of an unknown one, is refused with the reason', async () => {
    for (const query of ['', '?item=6&item=99', '?item=11', '?item=x']) {
      assert.equal(await statusOf(`minutes.extract.json${query}`), 422)
      assert.match(await read(`minutes.extract${query}`), /role="alert">Choose at least one item/)
    }
  })

  await t.test(
    'minutes and extracts open in LibreOffice, where what people wrote is text',
    { skip: noWriter },
    async () => {
      const hostile = '<w:br/> &amp; ]]> {default-bullet-numbering-0}\tCURRENT\n=1+1 \uffff 🎉'
      const body = new URLSearchParams({ kind: 'correction', text: hostile })
      await fetch(server.plenum.url(`${path}/minutes`), { method: 'POST', body })
      const download = async (name: string) =>
        new Uint8Array(await (await fetch(server.plenum.url(`${path}/${name}`))).arrayBuffer())
      // A name from the site may have control characters, which XML cannot hold.
      const title = 'Bell\u0007\u0000\ud800 Club'
      const named = await docxOf(
        { above: title, title, blocks: [], foot: title, codes: [] },
        minutesTexts('en'),
      )
      const [whole = '', extract = '', bare = ''] = await readInWriter(
        await download('minutes.docx'),
        await download('minutes.extract.docx?item=9'),
        named,
      )
      for (const text of [whole, extract]) assert.ok(text.includes(hostile.replace('\uffff', '\ufffd')), text)
      assert.match(
        whole,
        new RegExp(`^Minutes\\s+General assembly.*Rejected: 2 for, 3 against.*Annex 2.*${voter}`, 's'),
      )
      assert.match(
        extract,
        /^Riverside Rowing Club\s+Extract from the minutes.*Elected: Fay Gill.*agrees with the minutes.*, chair/s,
      )
      assert.ok(!extract.includes(voter))
      const foot = unzipSync(await download('minutes.extract.docx?item=9'))['word/footer1.xml']
      assert.match(strFromU8(foot), /Riverside Rowing Club.*Check code.*Code of this extract/s)
      assert.match(bare, /Bell\ufffd Club/)
    },
  )

  await t.test('the table of decisions has the final wording, under the number of its vote', async () => {
    const [table = '', text = ''] = (await read('minutes.txt')).split('\nAgenda\n')
    assert.match(
      table,
      /^Vote 5, Item 6: Is the motion adopted\? \(on the agenda: Annual fee\)\n {2}Resolved: .* 110 euros for adults .* 31 March\.\n {2}Carried: 5 for/m,
    )
    assert.match(table, /^Vote 6, Item 7: Boathouse: .*\n {2}Rejected/m)
    assert.doesNotMatch(table, /120 euros|18,000/)
    assert.match(text, /As moved and decided: The board is discharged.*Vote 5: Is the motion adopted\?/s)
  })

  await t.test('birth date and residence of those elected are for the chair and the secretary', async () => {
    const at = (who: number, name: string) =>
      server.plenum.url(`/meeting/${meeting.id}/${meeting.key(who)}/${name}`)
    const give = async (who: number, born: string, residence = 'Little <Marlow>') => {
      const body = new URLSearchParams({ 'born 9 Fay Gill': born, 'residence 9 Fay Gill': residence })
      return (await fetch(at(who, 'minutes.elected'), { method: 'POST', body, redirect: 'manual' })).status
    }
    await server.sql`update plenum.roll set name = 'Ann Berg' where member_id = ${meeting.user(8)}`
    await server.sql`insert into plenum.member (member_id, born_on, town) values (${meeting.user(8)}, '1961-12-24', 'Henley')`
    assert.equal(await give(3, '1980-02-29'), 403)
    for (const born of ['1981-02-29', '29.2.1980', '2999-01-01']) assert.equal(await give(2, born), 422, born)
    assert.equal(await give(2, '', 'x'.repeat(201)), 422)
    assert.equal(await give(2, '1980-02-29'), 303)
    assert.match(
      await read('minutes.txt?persons=yes'),
      /Election of the board +Ann Berg +24 December 1961 +Henley\n.*Fay Gill +29 February 1980 +Little <Marlow>\n/,
    )
    const extract = await read('minutes.extract?item=9&persons=yes')
    assert.match(extract, /29 February 1980.*Little &#60;Marlow/)
    assert.doesNotMatch(extract, /Henley/)
    for (const name of [
      'minutes',
      'minutes.txt',
      'minutes.json',
      'minutes.choose',
      'minutes.extract.json?item=9',
    ])
      assert.doesNotMatch(await (await fetch(at(3, name))).text(), /Henley|Marlow/, name)
    for (const name of [
      'minutes?',
      'minutes.docx?',
      'minutes.extract?item=9&',
      'minutes.extract.json?item=9&',
    ])
      assert.equal((await fetch(at(3, `${name}persons=yes`))).status, 403, name)
  })

  await t.test('the whole is printed without its lists of names, and says so', async () => {
    assert.ok((await read('minutes')).includes(voter))
    for (const form of ['minutes', 'minutes.txt']) {
      const text = await read(`${form}?without=attendance&without=byName`)
      assert.ok(!text.includes(voter))
      assert.match(
        text,
        /Boathouse.*Not printed here: Annex 1: Attendance; Annex 2: Votes by name\..*Annex 3/s,
      )
    }
    assert.match(await read('minutes.txt?without=byName'), /Not printed here: Annex 2: [^;]*Annex 1/)
    assert.equal(await statusOf('minutes?without=names'), 422)
  })
})
