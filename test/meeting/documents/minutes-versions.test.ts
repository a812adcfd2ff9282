import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openAssembly, startSigning } from '../../support/decided-meeting.ts'
import { fetch } from '../../support/fetch.ts'
import { signedAgain, verifyBoth } from '../../support/verifiers.ts'

test('the secretary writes the reports up in signed versions, until the minutes are approved', async (t) => {
  const server = await startSigning(t)
  const { meeting, give, vote, finish, read } = await openAssembly(
    server,
    {},
    { type: 'item', kind: 'report', title: 'Report', notes: 'good year' },
    { type: 'item', kind: 'motion', title: 'Fee', text: 'The fee is 10 euros.' },
  )
  await give(0, { type: 'appoint', user: meeting.user(2), role: 'secretary' })
  await vote('Adopted?', { kind: 'motion', item: 2, purpose: 'motion' }, [0, 0, 1])
  const [chair, member, secretary] = [0, 1, 2]
  const send = async (who: number, path: string, fields?: Record<string, string>, headers = {}) => {
    const answer = await fetch(server.plenum.url(`/meeting/${meeting.id}/${meeting.key(who)}/${path}`), {
      ...{ redirect: 'manual', headers: { 'accept-language': 'en', ...headers } },
      ...(fields && { method: 'POST', body: new URLSearchParams(fields) }),
    })
    return { status: answer.status, page: await answer.text() }
  }
  const seenNow = async () =>
    /name="seen" value="(\w+)"/.exec((await send(chair, 'minutes.write')).page)?.[1] ?? ''
  const write = (who: number, seen: string, first: string, second = '') =>
    send(who, 'minutes.write', { seen, 'item-1': first, 'item-2': second })
  const fileNow = async () => JSON.parse(await read('minutes.json'))
  assert.equal((await write(secretary, '', 'too early')).status, 409)

  const evening = await finish()
  const digest = evening.facts.seals.at(-1).hash
  const first = await seenNow()
  for (const path of ['minutes.write', 'minutes.elected', 'minutes'])
    for (const headers of [
      { origin: 'https://other.example' },
      { origin: 'null', 'sec-fetch-site': 'cross-site' },
    ]) {
      const { status, page } = await send(
        chair,
        path,
        { seen: first, 'item-1': 'Forged', kind: 'approval' },
        headers,
      )
      assert.deepEqual([status, page], [403, 'The request comes from another site\n'], path)
    }
  assert.equal((await write(member, first, 'I won')).status, 403)
  assert.equal((await write(secretary, first, 'good year')).status, 303)
  assert.deepEqual(await fileNow(), evening, 'nothing has changed, so there is no new version')

  const report = 'It was a <b>good</b> year.\nWe have 14 new members.'
  for (const _ of ['pressed', 'twice'])
    assert.equal((await write(secretary, first, `${report.replace('\n', '\r\n')}\0\u202e`)).status, 303)
  const second = await seenNow()
  // The chair's form is older. What they have left alone stays; what both have changed is shown, and not lost.
  assert.equal((await write(chair, first, 'good year', 'Ben asked about juniors.')).status, 303)
  const clash = await write(chair, first, 'My own words')
  assert.equal(clash.status, 409)
  assert.match(clash.page, />My own words<\/textarea>.*14 new members/s)
  const long = await write(chair, await seenNow(), 'x'.repeat(20_001))
  assert.equal(long.status, 422)
  assert.match(long.page, /20,000 characters at most.*x{20001}</s)

  const file = await fileNow()
  assert.deepEqual([file.facts, file.signature], [evening.facts, evening.signature])
  assert.deepEqual(
    file.notes.map(({ reports, replaces }) => ({ reports, replaces })),
    [
      { reports: [{ item: 1, text: report }], replaces: first },
      { reports: [{ item: 2, text: 'Ben asked about juniors.' }], replaces: second },
    ],
  )
  assert.match(await read('minutes.txt'), /Version 3: reports written up by .*Notes: It was a <b>.*juniors/s)
  assert.doesNotMatch((await send(member, 'minutes')).page, /<b>good|minutes\.write/)
  for (const [code, said] of [
    [digest, /version 3, with the code .*digest of the record up to line \d+$/s],
    [second, /is the digest of version 2 of these minutes/],
    [await seenNow(), /is the digest of these minutes/],
  ]) {
    const { status, texts } = await verifyBoth(file, { digest: code })
    assert.equal(status, 0)
    for (const text of texts) assert.match(text, said)
  }

  const edited = structuredClone(file)
  edited.notes[1].reports[0].text = 'Nobody asked.'
  assert.equal((await verifyBoth(edited)).status, 1)
  const approval = { kind: 'approval', name: 'Ann', text: '', added: file.notes[0].added }
  for (const [change, said] of [
    [({ notes }) => notes.shift(), /does not name the one before/],
    [({ notes }) => notes.splice(1, 0, approval), /after an approval/],
    [({ notes }) => (notes[1].reports[0].item = 9), /did not have/],
    [({ notes }) => (notes[1].reports[0].title = 'Other'), /damaged/],
    [(one) => (one.format = 'plenum-minutes-2'), /format/],
    [({ facts }) => (facts.items[1].text = 'The fee is 99 euros.'), /not name|not the facts/],
  ] as const) {
    const { status, texts } = await verifyBoth(signedAgain(file, change), { digest })
    assert.equal(status, 1)
    for (const text of texts) assert.match(text, said)
  }

  const approvalForm = (await send(chair, 'minutes')).page.matchAll(
    /type="hidden" name="(seen\w*)" value="(\w+)"/g,
  )
  const asRead = Object.fromEntries(Array.from(approvalForm, ([, name, value]) => [name, value]))
  assert.equal((await send(secretary, 'minutes', { kind: 'correction', text: 'Ben was late.' })).status, 303)
  assert.equal((await send(chair, 'minutes', { kind: 'approval', ...asRead })).status, 409)

  // An approval is of the version that was read, and ends the writing.
  assert.equal((await send(chair, 'minutes', { kind: 'approval', seen: second })).status, 409)
  assert.equal((await send(chair, 'minutes', { kind: 'approval', seen: await seenNow() })).status, 303)
  const late = await write(secretary, await seenNow(), 'Too late')
  assert.equal(late.status, 409)
  assert.match(late.page, /are approved.*>Too late</s)
  assert.equal((await verifyBoth(await fileNow(), { digest })).status, 0)

  // The minutes of a meeting that is finished again keep the reports and the corrections.
  const correction = (await fileNow()).notes.find(({ kind }) => kind === 'correction')
  await give(0, { type: 'open' }, { type: 'item', item: 1, notes: 'good year\nThe roof leaks.' })
  const again = await finish()
  assert.equal((await verifyBoth(again)).status, 0)
  const unsigned = ({ signature: _signature, ...note }) => note
  assert.deepEqual(again.notes.slice(0, -1).map(unsigned), [unsigned(correction)])
  assert.match(await read('minutes.txt'), /14 new members\.\n\n {8}The roof leaks\..*juniors/s)
})

test('a proxy from the site edits and approves in their own name', async (t) => {
  const server = await startSigning(t)
  const { meeting, finish, read } = await openAssembly(server, {})
  await finish()
  await server.sql`update membership_membermeetingkey set proxyname = 'Pat' where key = ${meeting.key(0)}`
  const address = server.plenum.url(`/meeting/${meeting.id}/${meeting.key(0)}/minutes`)
  const post = (to, fields) => fetch(to, { method: 'POST', body: new URLSearchParams(fields) })
  const [, seen] = /name="seen" value="(\w+)"/.exec(await (await fetch(`${address}.write`)).text())
  assert.equal((await post(address, 'a=1&'.repeat(200))).status, 422)
  await post(`${address}.write`, { seen, place: 'The hut' })
  await post(address, { kind: 'approval' })
  const { notes } = JSON.parse(await read('minutes.json'))
  const name = `Pat (proxy of ${meeting.name(0)})`
  assert.deepEqual(
    notes.map((note) => note.name),
    [name, name],
  )
})
