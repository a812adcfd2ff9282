// The acts and figures are those of Datavetenskapsdivisionen's meeting of 15 October 2024. Words and names are made up.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  assertDecided,
  election,
  memberNames,
  motion,
  occurrences,
  RealMeeting,
  report,
  subItems,
  wasDeclared,
} from '../../support/real-meeting.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

const carried = { result: 'carried' }
const formalities = ['Voting list', 'Convening', 'Agenda']
const names = ['Division', 'Society', 'Guild']
const changes = [1, 2, 3, 4].map((n) => `Rule ${n}`)
const officers = [
  ['Chair', { bloc: ['Ada'], office: 'chair' }],
  ['Deputy', { bloc: ['Bo'] }],
  ['Secretary', { bloc: ['Cleo'], office: 'secretary' }],
  ['Checkers', { bloc: ['Dag', 'Eli'], office: ['checker', 'teller'] }],
] as const
const agenda = [
  report('Formalities'),
  ...subItems(...formalities.map((title) => motion(title, `The ${title.toLowerCase()} is adopted.`))),
  ...officers.map(([title]) => election(title)),
  report('Reports'),
  report('Shelves'),
  ...subItems(
    motion('Fay’s first', 'Oak shelves are bought.'),
    motion('Fay’s second', 'The old shelves go.'),
    motion('Board’s first', 'The board asks for quotes.'),
    motion('Board’s second', 'The board reports.'),
  ),
  motion('Renaming', 'The committee is renamed.'),
  report('English name'),
  ...subItems(...names.map((name) => motion(name, `We are the Computing ${name}.`, { relation: 'rival' }))),
  ...changes.map((title) => motion(title, `${title} is changed.`)),
  motion('Duties', 'The committee keeps the keys.'),
  motion('Kitchen', 'The kitchen should be cleaned.'),
  motion('Games', 'Games are bought.'),
  ...['Auditor', 'Archivist', 'Host', 'Editor'].map((title) => election(title)),
]
const reworded = 'The board reports in May.'

async function decideMotions(meeting: RealMeeting, secondClause: string) {
  for (const title of ['Fay’s first', 'Fay’s second']) await meeting.on(title, 'item', { mover: 'Fay' })
  await meeting.declare('Board’s first', carried)
  await meeting.amendAmicably('Board’s second', 'The board', 'A date', reworded)
  await meeting.declare('Board’s second', { result: secondClause })
  await meeting.on('Renaming', 'item', { mover: 'Gus' })
  await meeting.declare('Renaming', { result: 'rejected' })
  await meeting.declare(
    'English name',
    { result: 'chosen', winners: [1] },
    { kind: 'choice', answers: names, items: names.map((name) => meeting.item(name).id) },
  )
  await meeting.on('Society', 'keepopen', { status: 'reading' })
  for (const title of changes) {
    await meeting.declare(title, carried, { majority: 'statutes' })
    await meeting.on(title, 'keepopen', { status: 'reading' })
  }
  await meeting.declare('Duties', carried)
  await meeting.leave(...memberNames(21).slice(17))
  await meeting.give({ type: 'census' })
  await meeting.amendAmicably('Kitchen', 'Jo', 'Sharper', 'The kitchen must be cleaned.')
  await meeting.declare('Kitchen', carried)
  await meeting.amendAmicably('Games', 'Gus', 'A further clause', 'Games are bought. They are lent out.')
  await meeting.declare('Games', carried)
}

async function hold(secondClause: string) {
  const meeting = await RealMeeting.foundIn(await sharedAssociation(), 30, 'Cleo')
  await meeting.call(agenda)
  await meeting.open(...memberNames(20).filter((name) => name !== 'Hana'))
  for (const title of formalities) await meeting.declare(title, carried)
  await meeting.arrive('Member 21')
  for (const [title, terms] of officers) {
    await meeting.declare(title, carried, terms)
    await meeting.accept(title, ...terms.bloc)
  }
  await meeting.take('Reports')
  await meeting.give({
    type: 'minute',
    item: null,
    text: 'On a point of order, the meeting paused for ten minutes.',
  })
  await decideMotions(meeting, secondClause)

  await meeting.take('Auditor', 'Nobody stood.')
  await meeting.on('Auditor', 'keepopen')
  await meeting.nominate('Archivist', 'Hana', { proposer: 'Bo' })
  await meeting.assent('Archivist', { bloc: ['Hana'] })
  await meeting.nominate('Host', 'Ivo')
  await meeting.leave('Ivo')
  await meeting.assent('Host', { bloc: ['Ivo'] })
  await meeting.arrive('Ivo')
  await meeting.nominate('Editor', 'Jo')
  await meeting.on('Editor', 'stand', { user: meeting.ids.Jo, accept: false })
  await meeting.on('Editor', 'keepopen')
  const minutes = await meeting.finish()
  const { club, ids } = meeting
  const id = await club.schedule(ids.Ada)
  const offered = await club.ok('GET', `/meetings/${id}/open-items`)
  await club.ok('POST', `/meetings/${id}/open-items`, { matters: offered.map(({ matter }) => matter) })
  const [{ draft }] = await club.db
    .sql`select draft from plenum.item where meeting_id = ${id} and title = ${changes[0]}`
  assert.deepEqual(draft.majority.need, [2, 3])
  return { ...minutes, next: offered.map(({ title }) => title) }
}

test('a rejected clause is nowhere called resolved', async () => {
  const { text, decisions, extract } = await hold('rejected')
  assertDecided(
    decisions,
    'Shelves: Board’s first | carried',
    'Shelves: Board’s second',
    'Shelves: Board’s second | rejected',
  )
  for (const document of [text, await extract('Shelves')]) {
    assert.match(document, /The board reports in May/)
    assert.doesNotMatch(document, /(Resolved|decided)\W+The board reports/)
  }
})

test('a student society decides everything without figures', async () => {
  const { facts, text, decisions, next } = await hold('carried')
  assert.match(text, /Chair, Ada _+ Secretary, Cleo _+ Minutes checker, Dag _+ Minutes checker, Eli/)
  assert.match(text, /Item 6: Reports Note, [\d:]+ On a point of order/)
  for (const words of [
    'The board asks for quotes.',
    reworded,
    'We are the Computing',
    'We are the Computing Society.',
  ])
    assert.equal(occurrences(text, `Resolved: ${words}`), 1, words)
  assert.doesNotMatch(text, /Resolved: (Oak|The old|The committee is renamed)|\d+ (for,|against)/)
  assertDecided(
    decisions,
    `Renaming | rejected | The committee is renamed. | Rejected. ${wasDeclared}`,
    'English name | firstReading | We are the Computing Society. |',
    ...changes.map(
      (title) =>
        `${title} | firstReading | ${title} is changed. | Carried. ${wasDeclared} It needs a second meeting`,
    ),
    'Duties | carried',
    'Kitchen | carried | The kitchen must be cleaned. |',
    'Games | carried | Games are bought. They are lent out. |',
    'Auditor | postponed',
    'Archivist | elected | Elected by acclamation: Hana.',
    'Host | elected | Elected by acclamation: Ivo.',
    'Editor',
    'Editor | postponed',
  )
  assert.equal(facts.polls.find(({ question }) => question === 'Kitchen').decision.census.present, 16)
  assert.match(text, /Nominated: Hana, proposed by Bo.*Nominated: Jo, withdrew/)
  assert.deepEqual(next, ['Society', ...changes, 'Auditor', 'Editor'])
})
