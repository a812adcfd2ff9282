import assert from 'node:assert/strict'
import { test } from 'node:test'
import { houseRules } from '../../../../test/support/assembly.ts'
import { assemblyWith, ada, bob, eve, meetingOf, outcomeOf, teaPoll } from '../../../../test/support/view.ts'
import { isRejection } from '../../../hub/rejection.ts'
import { parts } from '../../assembly/parts.ts'
import { parseV1 } from '../../assembly/protocol.ts'
import type { PollEnding } from '../../model/poll.ts'
import { type Attendee, type InAssembly, isInAssembly, type MeetingState } from '../../model/view.ts'
import { authorise, decide } from '../../commands/commands.ts'
import { apply } from '../../commands/view.ts'
import { deskItems } from './desk-data.ts'
import { changeItem, difference, itemNow, putRefusal, defaultItem } from './items.ts'

/** A meeting of Ada, its chair, Bob, its secretary, and Eve. */
function agendaOf(state: MeetingState): { meeting: InAssembly; ask: typeof ask } {
  const office = [{ user: bob.id, name: bob.name, role: 'secretary' } as const]
  const meeting = meetingOf({
    state,
    attendees: [ada, bob, eve],
    assembly: assemblyWith({ rules: houseRules, parts: { office } }),
  })
  assert.ok(isInAssembly(meeting))
  /** Returns a command's record lines, or the reason for its refusal. */
  const ask = (
    command: { type: string; [field: string]: unknown },
    by: Attendee = bob,
  ): string[] | string => {
    const parsed = parseV1(command.type, command)
    assert.ok(parsed)
    if (isRejection(parsed)) return parsed.text
    const decided = authorise(by, parsed, meeting) ?? decide(meeting, by, parsed, 0)
    if (isRejection(decided)) return decided.text
    for (const fact of decided.facts) apply(meeting, fact, 0)
    return decided.write.lines.map(({ text }) => text)
  }
  return { meeting, ask }
}

const listed = ({ assembly }: InAssembly): string[] =>
  assembly.parts.agenda.map(
    ({ label, title, state }) => `${label} ${title}${state === 'planned' ? '' : ` ${state}`}`,
  )

const add = (title: string, fields: object = {}) => ({ type: 'item', title, ...fields })

/** Ends a vote on an item. */
function voteOn(meeting: InAssembly, item: number, carried: boolean, ending: PollEnding = 'ended'): void {
  const census = { entitled: 3, present: 3, represented: 0, needed: 0, quorate: true, call: 1 } as const
  const terms = {
    number: 1,
    kind: 'motion',
    mode: 'named',
    roles: null,
    majority: null,
    repeats: null,
  } as const
  const question = { ...terms, barred: [], census, item, electors: [1], casters: [] }
  meeting.poll = teaPoll([], { assembly: question })
  const outcome = { carried } as NonNullable<Parameters<typeof apply>[1] & { type: 'pollEnded' }>['outcome']
  apply(meeting, { type: 'pollEnded', ending, ...(outcome && { outcome }) }, 0)
}

test('items hold items three levels deep, and a motion there can be amended', () => {
  const { meeting, ask } = agendaOf('pending')
  ask(add('Statutes'))
  ask(add('Other'))
  ask(add('Fees', { parent: 1, kind: 'motion' }))
  ask(add('Juniors', { parent: 3, kind: 'motion', text: 'Five.' }))
  ask({ type: 'amend', item: 4, text: 'Six.', title: 'Six' })
  ask({ type: 'item', item: 1, notes: 'It keeps its place.' })
  const tree = ['1 Statutes', '1.1 Fees', '1.1.1 Juniors', '1.1.1.1 Six', '2 Other']
  assert.deepEqual(listed(meeting), tree)
  for (const deeper of [
    { title: 'Babies', parent: 4 },
    { item: 1, parent: 2 },
    { item: 5, kind: 'motion' },
  ])
    assert.equal(ask({ type: 'item', ...deeper }), 'The agenda has at most 3 levels')
  for (const parent of [1, 3, 4]) assert.match(String(ask({ type: 'item', item: 1, parent })), /under itself/)
  assert.equal(ask({ type: 'item', item: 2, parent: 99 }), 'There is no such item')
  ask({ type: 'item', item: 1, state: 'withdrawn' })
  assert.equal(putRefusal(meeting.assembly.parts.agenda, 3)?.text, 'There is no such item')
  ask({ type: 'item', item: 1, state: 'planned' })
  assert.deepEqual(listed(meeting), tree)
  ask({ type: 'removeitem', item: 1 })
  assert.deepEqual(listed(meeting), ['1 Other'])
})

test('no item gets the id of one that was deleted', () => {
  const { meeting, ask } = agendaOf('pending')
  const ids = (): number[] => meeting.assembly.parts.agenda.map(({ id }) => id)
  ask(add('Roof'))
  for (const command of [
    add('Boat'),
    { type: 'items', items: [{ title: 'Boat' }] },
    { type: 'items', items: [{ title: 'Oars' }], replace: true },
    { type: 'propose', title: 'Shed' },
  ]) {
    const [deleted = 0] = ids()
    ask({ type: 'removeitem', item: deleted })
    ask(command)
    assert.deepEqual(ids(), [deleted + 1], command.type)
  }
})

test('a clause has the terms of the item above it, also after those have changed', () => {
  const { meeting, ask } = agendaOf('pending')
  ask(add('Sale', { draft: { question: 'Sell?', majority: 'statutes', mode: 'secret', barred: [2] } }))
  ask(add('Boat', { parent: 1, kind: 'motion' }))
  assert.deepEqual(deskItems(meeting.assembly)[1]?.draft, {
    question: '',
    majority: 'statutes',
    mode: 'secret',
    barred: [2],
  })
  ask({ type: 'item', item: 1, draft: { question: 'Sell?', barred: [3] } })
  assert.deepEqual(deskItems(meeting.assembly)[1]?.draft, { question: '', barred: [3] })
  assert.equal(meeting.assembly.parts.agenda[1]?.draft, null)
})

test('a rival stays one while another is resolved', () => {
  const { meeting, ask } = agendaOf('open')
  ask(add('The hut'))
  for (const title of ['Sell', 'Mend']) ask(add(title, { parent: 1, kind: 'motion', relation: 'rival' }))
  voteOn(meeting, 2, true)
  const { agenda } = meeting.assembly.parts
  for (const patch of [{ relation: 'independent' }, { parent: null }, { kind: 'other' }] as const)
    assert.equal(changeItem(agenda, 3, patch, { asked: null, isFixed: true }).code, 'rivalStands')
  assert.ok(
    Array.isArray(
      changeItem(agenda, 3, { relation: 'rival', title: 'Repair' }, { asked: null, isFixed: true }),
    ),
  )
})

test('a sub-item is no amendment, and the last one closes its item', () => {
  const { meeting, ask } = agendaOf('open')
  ask(add('Shelves', { kind: 'motion', text: 'Shelves.' }))
  ask(add('Buy', { parent: 1, kind: 'motion' }))
  ask(add('Other'))
  assert.equal(putRefusal(meeting.assembly.parts.agenda, 1), null)
  for (const item of [1, 2]) ask({ type: 'goto', item })
  voteOn(meeting, 2, true)
  assert.equal(putRefusal(meeting.assembly.parts.agenda, 1), null)
  assert.deepEqual(listed(meeting), ['1 Shelves', '1.1 Buy now', '2 Other'])
  ask({ type: 'goto', item: 3 })
  ask({ type: 'item', item: 3, parent: 1 })
  ask(add('Late'))
  assert.deepEqual(listed(meeting), ['1 Shelves done', '1.1 Buy done', '2 Other now', '3 Late'])
})

test('an import keeps its levels, and one without levels leaves sub-items alone', () => {
  const { meeting, ask } = agendaOf('pending')
  const entries = (text: string): object[] =>
    text.split(' ').map(([title, level]) => ({ title, level: Number(level) }))
  ask({ type: 'items', items: entries('A1 B2 C3 D2 E1') })
  assert.deepEqual(listed(meeting), ['1 A', '1.1 B', '1.1.1 C', '1.2 D', '2 E'])
  ask({ type: 'items', replace: true, items: entries('E1 B2 A1 F2 D2') })
  assert.deepEqual(listed(meeting), ['1 E', '1.1 B', '2 A', '2.1 F', '2.2 D'])
  assert.deepEqual(
    meeting.assembly.parts.agenda.map(({ id }) => id),
    [5, 6, 1, 7, 4],
  )
  ask({ type: 'items', replace: true, items: [{ title: 'A' }] })
  assert.deepEqual(listed(meeting), ['1 A', '1.1 F', '1.2 D'])
})

test('items are numbered in order before the opening, and keep their numbers afterwards', () => {
  const { meeting, ask } = agendaOf('pending')
  for (const title of ['Accounts', 'Budget', 'Elections']) assert.deepEqual(ask(add(title)), [])
  assert.deepEqual(ask({ type: 'item', item: 3, before: 1 }), [])
  assert.deepEqual(ask(add('Welcome', { before: 3 })), [])
  assert.deepEqual(listed(meeting), ['1 Welcome', '2 Elections', '3 Accounts', '4 Budget'])
  assert.equal(ask({ type: 'goto', item: 4 }), 'Meeting is not open')
  meeting.state = 'open'
  ask({ type: 'item', item: 2, before: 4 })
  ask(add('Fees', { before: 4 }))
  assert.deepEqual(listed(meeting), ['4 Budget', '5 Fees', '1 Welcome', '2 Elections', '3 Accounts'])
})

test('the record says which items are taken up, closed, postponed and withdrawn', () => {
  const { meeting, ask } = agendaOf('pending')
  for (const title of ['Accounts', 'Budget', 'Elections']) ask(add(title))
  meeting.state = 'open'
  const go = (item: number | null) => ask({ type: 'goto', item })
  assert.deepEqual(go(1), ['Item 1: Accounts'])
  assert.deepEqual(go(1), [])
  assert.deepEqual(go(3), ['Item 1 is closed', 'Item 3: Elections'])
  assert.deepEqual(ask({ type: 'item', item: 3, state: 'postponed' }), ['Item 3 was postponed'])
  assert.equal(itemNow(meeting.assembly.parts.agenda), undefined)
  assert.deepEqual(ask({ type: 'item', item: 2, state: 'withdrawn' }), ['Item 2 was withdrawn'])
  assert.deepEqual(go(3), ['Item 3: Elections'])
  meeting.poll = teaPoll()
  assert.equal(go(null), 'The question under way has to be ended first')
  meeting.poll = null
  assert.deepEqual(go(null), ['Item 3 is closed'])
  assert.equal(go(9), 'There is no such item')
  go(2)
  const finished = outcomeOf(decide(meeting, ada, { type: 'finish' }, 0))
  assert.deepEqual(
    finished.write.lines.map(({ text }) => text),
    ['Item 2 is closed', 'This meeting is now finished'],
  )
  for (const fact of finished.facts) apply(meeting, fact, 0)
  assert.equal(itemNow(meeting.assembly.parts.agenda), undefined)
})

test('amendments are put to the vote before their motion, whose text is confirmed if one was carried', () => {
  const { meeting, ask } = agendaOf('pending')
  ask(add('Fees', { kind: 'motion', text: 'The fee is 10.' }))
  ask(add('Other'))
  const amendment = { kind: 'amendment', parent: 1 }
  assert.deepEqual(ask(add('20', amendment)), [])
  ask(add('15', amendment))
  assert.deepEqual(listed(meeting), ['1 Fees', '1.1 20', '1.2 15', '2 Other'])
  const noMotion = 'An amendment needs its motion'
  assert.equal(ask(add('30', { kind: 'amendment', parent: 2 })), noMotion)
  assert.equal(ask(add('30', { kind: 'amendment' })), noMotion)
  assert.equal(ask({ type: 'item', item: 1, kind: 'report' }), noMotion)
  meeting.state = 'open'
  const go = (item: number) => ask({ type: 'goto', item })
  assert.deepEqual(go(1), ['Item 1: Fees'])
  // Going to the amendment does not close the motion.
  assert.deepEqual(go(3), ['Item 1.1: 20'])
  const refusal = () => putRefusal(meeting.assembly.parts.agenda, 1)?.text
  const first = 'An amendment is to be put first: put it to the vote, or withdraw it'
  assert.equal(refusal(), first)
  voteOn(meeting, 3, false, 'aborted')
  voteOn(meeting, 3, false)
  assert.equal(refusal(), first)
  voteOn(meeting, 4, true)
  assert.equal(refusal(), 'An amendment was carried: confirm the text as amended first')
  assert.deepEqual(ask({ type: 'item', item: 1, text: 'The fee is 15.' }), [
    'The text of item 1 is confirmed as amended',
  ])
  assert.equal(refusal(), undefined)
  voteOn(meeting, 1, true)
  const change = { type: 'item', item: 1, text: 'The fee is 99.' }
  assert.equal(ask(change), 'This item has been voted on and cannot be changed')
  assert.deepEqual(ask({ type: 'item', item: 1, notes: 'Discussed at length' }), [])
})

test('a question belongs to the current item by default, unless that item is a motion', () => {
  const { meeting, ask } = agendaOf('pending')
  ask(add('Accounts', { kind: 'report' }))
  ask(add('Fees', { kind: 'motion' }))
  meeting.state = 'open'
  const usual = () => defaultItem(meeting.assembly.parts.agenda)
  assert.equal(usual(), null)
  ask({ type: 'goto', item: 1 })
  assert.equal(usual(), 1)
  ask({ type: 'goto', item: 2 })
  assert.equal(usual(), null)
})

test('members propose items, and the chair and the secretary decide', () => {
  const { meeting, ask } = agendaOf('open')
  assert.equal(ask(add('Fees'), eve), 'Permission denied')
  assert.equal(ask({ type: 'goto', item: 1 }, eve), 'Permission denied')
  const propose = (title: string) => ask({ type: 'propose', title }, eve)
  assert.equal(propose(' '), 'An item needs a title')
  for (const title of ['A', 'B', 'C']) assert.deepEqual(propose(title), [])
  assert.equal(propose('D'), 'Your other proposals wait for the chair')
  assert.equal(putRefusal(meeting.assembly.parts.agenda, 1)?.text, 'There is no such item')
  assert.deepEqual(ask({ type: 'item', item: 2, state: 'planned' }, ada), [])
  assert.deepEqual(listed(meeting), [' A', '1 B', ' C'])
})

test('what is accepted in the meeting goes before the closing item, whatever that is called', () => {
  const accept = (item: number, more: object = {}) => ({ type: 'item', item, state: 'planned', ...more })
  const goto = (item: number) => ({ type: 'goto', item })
  const rows: [last: ReturnType<typeof add>, commands: { type: string }[], titles: string][] = [
    [add('Close'), [accept(3)], 'Fees A Close B'],
    [add('Thanks and coffee'), [accept(4), accept(3)], 'Fees B A Thanks and coffee'],
    [add('Close'), [accept(3, { state: 'withdrawn' }), accept(3)], 'Fees A Close B'],
    [add('Close'), [goto(1), goto(3)], 'Fees A Close B'],
    [add('Close'), [accept(4, { before: 1 })], 'B Fees Close A'],
    [add('Close'), [goto(2), accept(3)], 'Fees Close A B'],
    [add('Budget', { kind: 'motion' }), [accept(3)], 'Fees Budget A B'],
  ]
  for (const [last, commands, titles] of rows) {
    const { meeting, ask } = agendaOf('open')
    for (const item of [add('Fees'), last]) ask(item)
    for (const title of ['A', 'B']) ask({ type: 'propose', title }, eve)
    for (const command of commands) assert.ok(Array.isArray(ask(command, ada)))
    assert.equal(meeting.assembly.parts.agenda.map(({ title }) => title).join(' '), titles)
  }
})

test('members cannot fill up the agenda, and the data sent to a chair on joining is limited', () => {
  const { meeting, ask } = agendaOf('open')
  const text = 'x'.repeat(27_000)
  const propose = (id: number) => ask({ type: 'propose', title: 'Fees', text }, { ...eve, id })
  for (const id of [10, 10, 10, 11, 11]) assert.deepEqual(propose(id), [])
  const enough = 'There are too many proposals already: please tell the chair yours'
  assert.equal(propose(11), enough)
  // A declined proposal frees the allowance of all, but not that of its mover.
  for (const item of [1, 2]) ask({ type: 'item', item, state: 'withdrawn' })
  assert.equal(propose(10), enough)
  for (const id of [11, 12]) assert.deepEqual(propose(id), [])
  for (const item of [4, 5, 6]) ask({ type: 'item', item, state: 'withdrawn' })
  for (const id of [13, 14]) assert.deepEqual(propose(id), [])
  assert.equal(propose(15), enough)
  assert.deepEqual(ask(add('Budget', { text })), [])
  assert.equal(
    ask(add('Budget', { text: 'x'.repeat(30_000) })),
    'The texts of all items are too long together, at most 300000 characters',
  )

  const write = (item: number) => ask({ type: 'item', item, notes: 'x'.repeat(20_000) })
  for (let item = 1; item <= 10; item++) assert.deepEqual(write(item), [])
  ask(add('Other'))
  assert.equal(write(11), 'The notes of all items are too long together, at most 200000 characters')
  assert.deepEqual(ask({ type: 'item', item: 10, notes: 'Short' }), [])
  assert.equal(meeting.assembly.parts.agenda.length, 11)
})

test('an agenda has at most 400 items', () => {
  const { ask } = agendaOf('pending')
  for (let n = 0; n < 400; n++) assert.deepEqual(ask(add(`Item ${n}`)), [])
  assert.equal(ask(add('One more')), 'Too many items, at most 400')
})

test('a prepared question is nested no deeper than other questions, and has no characters that cannot be stored', () => {
  const { meeting, ask } = agendaOf('pending')
  const majority = { base: 'cast', need: [1, 2], minimum: { need: [1, 4], atLeast: true } }
  assert.deepEqual(ask(add('Fees', { draft: { question: 'Sh\0all we\ud800?', majority } })), [])
  assert.deepEqual(meeting.assembly.parts.agenda[0]?.draft, { question: 'Shall we\ufffd?', majority })
  const deep: unknown = JSON.parse(`${'['.repeat(9000)}${']'.repeat(9000)}`)
  assert.equal(ask(add('Fees', { draft: { question: 'Shall we?', deep } })), 'Invalid draft')
})

test('data that only the desk may see is sent only to the desk', () => {
  const { meeting, ask } = agendaOf('open')
  ask(add('Fees'))
  const before = meeting.assembly.parts.agenda
  ask({ type: 'item', item: 1, notes: 'Quiet' })
  const changed = difference(before, meeting.assembly.parts.agenda)
  const told = parts.agenda.tell(
    meeting,
    { type: 'part', part: 'agenda', fact: { type: 'itemsChanged', ...changed } },
    Number,
  )
  assert.deepEqual(told, [
    {
      to: [ada.id, bob.id],
      event: { type: 'agenda', data: { items: [{ id: 1, notes: 'Quiet' }] } },
    },
  ])
  const [whole, desk] = [eve, bob].map(({ id }) => parts.agenda.greet(meeting, Number)(id))
  assert.doesNotMatch(JSON.stringify(whole), /Quiet/)
  assert.match(JSON.stringify(desk), /Quiet/)
})

test('a nominee stands once they accept, and only those who stand are on the ballot paper', () => {
  const { meeting, ask } = agendaOf('pending')
  ask(add('The board', { kind: 'election' }))
  ask(add('Accounts'))
  const nominate = { type: 'nominate', item: 1 }
  const stand = { type: 'stand', item: 1 }
  assert.deepEqual(ask(stand), [])
  meeting.state = 'open'
  assert.deepEqual(ask({ type: 'goto', item: 1 }), ['Item 1: The board', 'Candidates on item 1: Bob'])
  assert.deepEqual(ask({ ...nominate, user: ada.id }, eve), ['Eve nominated Ada on item 1'])
  assert.deepEqual(ask({ ...nominate, user: ada.id }), [])
  const refusal = (...names: string[]) => putRefusal(meeting.assembly.parts.agenda, 1, names)?.text
  assert.equal(refusal('Bob', 'Ada'), 'Ada does not stand for election')
  assert.deepEqual(ask(stand, ada), ['Ada stands for election on item 1'])
  assert.equal(refusal('Bob', 'Ada'), undefined)
  assert.deepEqual(ask({ ...stand, accept: false }), ['Bob does not stand for election on item 1'])
  assert.deepEqual(ask({ ...stand, accept: false }), [])
  assert.equal(refusal('Bob', 'Ada'), 'Bob does not stand for election')
  // Nominating oneself counts as accepting.
  assert.deepEqual(ask({ ...nominate, user: eve.id }, eve), ['Eve stands for election on item 1'])
  assert.equal(ask({ ...stand, item: 2 }), 'There is no election to come on this item')
  assert.equal(ask({ ...stand, item: 9 }), 'There is no such item')
  meeting.poll = teaPoll([], { assembly: { item: 1 } as never })
  assert.equal(ask(stand), 'The question under way has to be ended first')
  meeting.poll = null
  ask({ type: 'goto', item: null })
  assert.equal(ask(stand), 'There is no election to come on this item')
})

test('chairs and secretaries nominate non-members, and record what others have declared', () => {
  const { meeting, ask } = agendaOf('open')
  ask(add('The board', { kind: 'election' }))
  const grace = { item: 1, name: ' Grace  Hopper ' }
  assert.equal(ask({ type: 'nominate', ...grace }, eve), 'Permission denied')
  assert.equal(ask({ type: 'stand', item: 1, user: bob.id }, eve), 'Permission denied')
  assert.equal(ask({ type: 'nominate', item: 1 }), 'Invalid or no user')
  assert.equal(ask({ type: 'nominate', item: 1, user: 99 }), 'There is no such member')
  assert.deepEqual(ask({ type: 'nominate', ...grace }), ['Bob nominated Grace Hopper on item 1'])
  assert.deepEqual(ask({ type: 'stand', ...grace }, ada), [
    'Ada recorded that Grace Hopper stands for election on item 1',
  ])
  // Their name was typed in before they joined.
  ask({ type: 'stand', item: 1, name: 'Eve' })
  assert.deepEqual(ask({ type: 'stand', item: 1, accept: false }, eve), [
    'Eve does not stand for election on item 1',
  ])
  assert.deepEqual(meeting.assembly.parts.agenda[0]?.candidates, [
    { user: null, name: 'Grace Hopper', stands: true },
  ])
  ask({ type: 'stand', item: 1, user: bob.id })
  meeting.attendees.set(7, { ...eve, id: 7, name: 'Bob' })
  assert.equal(ask({ type: 'nominate', item: 1, user: 7 }), 'Another candidate has this name')
})

test('a list of speakers that was closed is open again on the next item', () => {
  const { meeting, ask } = agendaOf('open')
  for (const title of ['Fees', 'Travel']) ask(add(title))
  ask({ type: 'goto', item: 1 })
  meeting.assembly.parts.floor.isOpen = false
  ask({ type: 'goto', item: 2 })
  assert.deepEqual(
    [meeting.assembly.parts.floor.isOpen, listed(meeting)],
    [true, ['1 Fees done', '2 Travel now']],
  )
})

test('a speech ends with its item, and those who wait keep their places', () => {
  const { meeting, ask } = agendaOf('open')
  const { floor } = meeting.assembly.parts
  for (const title of ['Fees', 'Travel']) ask(add(title))
  ask({ type: 'goto', item: 1 })
  ask({ type: 'raise' }, bob)
  ask({ type: 'call', user: eve.id }, ada)
  ask({ type: 'queue', open: false }, ada)
  ask({ type: 'goto', item: 1 })
  assert.equal(floor.speech?.request.user, eve.id)
  ask({ type: 'goto', item: 2 })
  assert.deepEqual([floor.speech, floor.isOpen, floor.requests.size], [null, true, 1])
})

test('closed nominations take no new name from a member, but answers, withdrawals and the desk’s entries', () => {
  const { meeting, ask } = agendaOf('open')
  const names = () => meeting.assembly.parts.agenda[0]?.candidates.map(({ name, stands }) => [name, stands])
  ask(add('The board', { kind: 'election' }))
  ask({ type: 'item', item: 1, closed: true })
  assert.equal(ask({ type: 'stand', item: 1 }, eve), 'Nominations are closed')
  assert.equal(ask({ type: 'nominate', item: 1, user: ada.id }, eve), 'Nominations are closed')
  ask({ type: 'nominate', item: 1, user: eve.id })
  ask({ type: 'stand', item: 1 }, eve)
  assert.deepEqual(names(), [['Eve', true]])
  ask({ type: 'stand', item: 1, accept: false }, eve)
  assert.deepEqual(names(), [])
  ask({ type: 'item', item: 1, closed: false })
  ask({ type: 'stand', item: 1 }, eve)
  assert.deepEqual(names(), [['Eve', true]])
})

test('a name that two members share is the candidacy of neither', () => {
  const { meeting, ask } = agendaOf('open')
  meeting.attendees.set(ada.id, { ...ada, name: eve.name })
  ask(add('The board', { kind: 'election' }))
  ask({ type: 'nominate', item: 1, name: eve.name })
  assert.equal(ask({ type: 'stand', item: 1 }, eve), 'Another candidate has this name')
  ask({ type: 'stand', item: 1, accept: false }, eve)
  assert.deepEqual(meeting.assembly.parts.agenda[0]?.candidates, [
    { user: null, name: eve.name, stands: false },
  ])
})

test('a name that is too long for the paper is shortened', () => {
  const { meeting, ask } = agendaOf('open')
  meeting.attendees.set(eve.id, { ...eve, name: 'é'.repeat(489) })
  ask(add('The board', { kind: 'election' }))
  ask({ type: 'stand', item: 1 }, eve)
  assert.equal(meeting.assembly.parts.agenda[0]?.candidates[0]?.name, `${'é'.repeat(199)}…`)
})

test('many nominations keep nobody from standing, and each is announced separately', () => {
  const { meeting, ask } = agendaOf('open')
  ask(add('The board', { kind: 'election', text: 'Long' }))
  for (let n = 1; n <= 30; n++) ask({ type: 'nominate', item: 1, name: `Member ${n}` })
  const tooMany = 'Too many candidates, at most 30'
  assert.equal(ask({ type: 'nominate', item: 1, user: ada.id }), tooMany)
  const before = meeting.assembly.parts.agenda
  ask({ type: 'stand', item: 1 }, eve)
  const { shown, forDesk } = difference(before, meeting.assembly.parts.agenda)
  assert.deepEqual([shown.map(Object.keys), forDesk], [[['id', 'candidates']], []])
  for (let n = 2; n <= 30; n++) ask({ type: 'stand', item: 1, name: `Member ${n}` })
  assert.equal(ask({ type: 'stand', item: 1, name: 'Member 1' }), tooMany)
})

test('an import adds all of its items or none, and until the opening may replace the agenda', () => {
  const { meeting, ask } = agendaOf('pending')
  const items = (...titles: string[]) => ({ type: 'items', items: titles.map((title) => ({ title })) })
  assert.equal(ask(items('Fees'), eve), 'Permission denied')
  assert.equal(ask(items('Fees', ' ')), 'An item needs a title')
  assert.equal(ask(items(...Array<string>(401).fill('Fees'))), 'Too many items, at most 400')
  assert.deepEqual(listed(meeting), [])
  ask(items('Fees', 'Trip'))
  ask({ type: 'item', item: 1, kind: 'motion', text: 'Ten.', notes: 'Ask Eve' })
  ask(add('Fifteen', { kind: 'amendment', parent: 1 }))
  ask({ type: 'propose', title: 'Party' }, eve)
  ask(add('Wrong'))
  assert.deepEqual(ask({ ...items('Opening', 'fees'), replace: true }), [])
  assert.deepEqual(listed(meeting), ['1 Opening', '2 fees', '2.1 Fifteen', ' Party'])
  assert.deepEqual(
    meeting.assembly.parts.agenda.slice(0, 2).map(({ id, text, notes }) => [id, text, notes]),
    [
      [6, '', ''],
      [1, 'Ten.', 'Ask Eve'],
    ],
  )
  const open = agendaOf('open')
  assert.equal(
    open.ask({ ...items('Fees'), replace: true }),
    'The agenda can be replaced only before the opening',
  )
  assert.deepEqual([open.ask(items('Fees')), listed(open.meeting)], [[], ['1 Fees']])
})

test('going back to an item skips none, and going on to a skipped one closes the last', () => {
  const { meeting, ask } = agendaOf('open')
  for (const title of ['A', 'B', 'C']) ask(add(title))
  ask({ type: 'goto', item: 1 })
  ask({ type: 'item', item: 1, state: 'withdrawn' })
  ask({ type: 'goto', item: 2 })
  assert.deepEqual(ask({ type: 'goto', item: 1 }), ['Item 1: A'])
  assert.deepEqual(listed(meeting), ['1 A now', '2 B', '3 C'])
  for (const item of [3, 2]) ask({ type: 'goto', item })
  assert.deepEqual(listed(meeting), ['1 A done', '2 B now', '3 C done'])
})

test('a program lifts a term of a page’s draft by saving it back without that term', () => {
  const { meeting, ask } = agendaOf('pending')
  ask(add('Sale', { draft: { question: 'Sell?', barred: [2] } }))
  ask(add('Boat', { parent: 1, kind: 'motion', draft: { question: 'Boat?', inherits: true } }))
  const { barred, ...draft } = deskItems(meeting.assembly)[1].draft
  assert.deepEqual(barred, [2])
  ask({ type: 'item', item: 2, draft })
  assert.deepEqual(deskItems(meeting.assembly)[1].draft, { question: 'Boat?' })
})
