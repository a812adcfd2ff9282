import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask } from '../../support/assembly.ts'
import { askAll, castAll } from '../../support/desk-page.ts'
import { openMailingClub } from '../../support/mailing-club.ts'
import { verifyBoth } from '../../support/verifiers.ts'

const { club, members, mails } = await openMailingClub(['-rate', '0'])
const [ada, bo, cy, di] = members

async function meetingOn(...items: object[]) {
  const id = await club.schedule(ada)
  const people = await Promise.all([ada, bo, cy].map((member) => club.join(id, member)))
  const chair = (...commands: object[]) => askAll(people[0], ...commands)
  await chair(...items.map((item) => ({ type: 'item', ...item })))
  const key = (await club.keys(id)).get(ada)
  const get = async (file: string): Promise<string> =>
    (await club.plenum.get(`/meeting/${id}/${key}/${file}`)).body
  /** What a member is told now, and what one is told who joins. */
  async function told(type: string) {
    await chair({ type: 'census' })
    const late = await club.join(id, di)
    await Promise.all([people[1].caughtUp(), late.caughtUp()])
    const [live, joined] = [people[1], late].map(
      ({ frames }) => frames.findLast((one) => one.type === type)?.data ?? [],
    )
    assert.deepEqual(joined, live)
    return live
  }
  return { id, people, chair, get, told }
}

const office = (title: string, ...candidates: (number | string)[]) => ({
  title,
  kind: 'election',
  people: { candidates },
})
const declaring = (item: number, name: string) => ({
  type: 'newpoll',
  kind: 'election',
  item,
  question: `Office ${item}`,
  answers: [name],
  election: { method: 'each', seats: 1 },
  declared: { result: 'elected', winners: [0] },
})

test('offices go under their item, and a count of each can be demanded until the next main item', async () => {
  const { people, chair, get, told } = await meetingOn(
    { title: 'Board', kind: 'election' },
    { title: 'Other' },
  )
  const items = [
    office('Chair', bo),
    office('Treasurer', 'Gus'),
    office('Secretary'),
    { title: 'Term', kind: 'motion' },
  ]
  assert.match(await ask(people[0], { type: 'items', parent: 9, items }), /item/)
  assert.match(await ask(people[0], { type: 'items', parent: 1, replace: true, items }), /Invalid parent/)
  await chair({ type: 'items', parent: 1, items }, { type: 'open' }, { type: 'goto', item: 1 })
  const term = { type: 'newpoll', kind: 'motion', item: 6, question: 'Term', declared: { result: 'carried' } }
  await chair(declaring(3, 'Bo'), declaring(4, 'Gus'), term, { type: 'goto', item: 5 })
  const open = await told('declarations')
  assert.deepEqual(
    open.map(({ question }) => question),
    ['Office 3', 'Office 4'],
  )
  assert.deepEqual(
    JSON.parse(await get('declared-votes.json')).map(({ item }) => item),
    [3, 4],
  )
  await askAll(people[2], { type: 'demandcount', poll: open[0].poll })
  await chair({ type: 'goto', item: 2 })
  assert.match(await ask(people[2], { type: 'demandcount', poll: open[1].poll }), /can only be demanded/)
  assert.equal(await get('declared-votes.json'), '[]')
  assert.match(
    await get('minutes.txt?form=short'),
    /1\.1 Chair.*Elected: Bo.*1\.2 Treasurer.*Elected: Gus.*2 Other/s,
  )
})

test('no declaration passes over somebody who has just stood', async () => {
  const { people, chair } = await meetingOn({ title: 'Board', kind: 'election' })
  await chair(
    { type: 'items', parent: 1, items: [office('Chair', bo)] },
    { type: 'open' },
    { type: 'goto', item: 1 },
  )
  await askAll(people[2], { type: 'stand', item: 2, accept: true })
  assert.match(await ask(people[0], declaring(2, 'Bo')), /Cy also stands/)
  await chair({ ...declaring(2, 'Bo'), answers: ['Bo', 'Cy'], election: { method: 'single', seats: 1 } })
})

test('everybody is told of the side questions that stand', async () => {
  const { people, chair, told } = await meetingOn({ title: 'Fee', kind: 'motion' })
  await chair({ type: 'open' }, { type: 'goto', item: 1 })
  await chair({ type: 'newpoll', kind: 'motion', purpose: 'side', question: 'A break?', minutes: 5 })
  await castAll(people, /break/, [0, 0, 1])
  const [{ poll, ...first }] = await told('sidevotes')
  assert.deepEqual(first, { question: 'A break?', outcome: { verdict: 'carried', names: [] } })
  await chair({ type: 'annul', poll, reason: 'A slip' })
  assert.deepEqual(await told('sidevotes'), [])
})

test('a formal act stands under the item in which it was done, and a slip only in the full minutes', async () => {
  const { chair, get } = await meetingOn(...['First', 'Second', 'Third'].map((title) => ({ title })))
  const appoint = (user: number, role: string, appointed = true) => ({
    type: 'appoint',
    user,
    role,
    appointed,
  })
  await chair({ type: 'open' }, appoint(cy, 'teller'), { type: 'goto', item: 1 })
  await chair(appoint(di, 'secretary'), appoint(di, 'secretary', false), appoint(bo, 'secretary'))
  await chair({ type: 'goto', item: 2 }, { type: 'convened', held: 'hall' })
  await chair({ type: 'goto', item: 3 }, { type: 'finish' })
  const short = (await get('minutes.txt?form=short')).replaceAll(/\n-+/g, '')
  const [head, body] = short.split('1 First')
  assert.match(
    body,
    /^\nBo was appointed to take the minutes.\n\n2 Second\nThe chair found the meeting duly convened.\n\n3 Third\nThe meeting was closed \(\d\d:\d\d\).\n/,
  )
  assert.match(head, /Bo \(minutes\), Cy \(teller\)/)
  assert.doesNotMatch(head, /convened/)
  assert.doesNotMatch(short, /\bDi\b/)
  assert.match(await get('minutes.txt'), /Secretary: .*Di \(.*Di and Bo were appointed/s)
  assert.match(await get('minutes.extract?item=3'), /Secretary.*Bo.*duly convened.*Third/s)
  assert.equal((await verifyBoth(JSON.parse(await get('minutes.json')))).status, 0)
})

test('a copy leaves out the carried motions that it is told to, with all under them', async () => {
  const titles = ['Budget', 'Rules', 'Boat']
  const { id, chair } = await meetingOn(...titles.map((title) => ({ title, kind: 'motion' })), {
    title: 'Why',
    parent: 2,
  })
  const declare = (item: number, result: string, majority: string) => ({
    type: 'newpoll',
    kind: 'motion',
    purpose: 'motion',
    item,
    question: titles[item - 1],
    majority,
    declared: { result },
  })
  await chair(
    { type: 'open' },
    declare(1, 'carried', 'ordinary'),
    declare(2, 'carried', 'statutes'),
    declare(3, 'rejected', 'statutes'),
    { type: 'finish' },
  )
  assert.deepEqual(await club.ok('GET', `/meetings/${id}/carried`), [
    { id: 1, label: '1', title: 'Budget', wasSpecial: false },
    { id: 2, label: '2', title: 'Rules', wasSpecial: true },
  ])
  const copy = await club.schedule(ada, { copyOf: id, leavesOut: [2] })
  const { agenda } = await club.ok('GET', `/meetings/${copy}`)
  assert.deepEqual(
    agenda.map(({ label, title }) => `${label} ${title}`),
    ['1 Budget', '2 Boat'],
  )
})

test('the desk mails an organiser their link only if a chair has their address', async () => {
  const id = await club.schedule(ada)
  const desk = new URL((await club.call('GET', `/meetings/${id}/visit?to=run`)).headers.get('location'))
    .pathname
  const ownLink = (method: string) =>
    club.request(method, `${desk}/own-link`, {
      origin: club.origin,
      'content-type': 'application/x-www-form-urlencoded',
    })
  await mails()
  assert.deepEqual([(await ownLink('GET')).json, (await ownLink('POST')).status], [{ isChair: false }, 409])
  await club.ok('PUT', '/own-address', { email: 'Ada@example.org' })
  assert.deepEqual([(await ownLink('GET')).json, (await ownLink('POST')).status], [{ isChair: true }, 200])
  const sent = (await mails()).split('\n').filter((one) => one.includes('at the desk'))
  assert.equal(sent.length, 1)
  assert.ok(
    sent[0].startsWith('ada@example.org') && sent[0].includes((await club.keys(id)).get(ada)),
    sent[0],
  )
  assert.match((await club.ok('GET', '/activity')).entries[0].sentence, /sent Ada their link/)
})
