import assert from 'node:assert/strict'
import { test } from 'node:test'
import { WallClock, zoneOf } from '../kit/zone.ts'
import { emptyLog, lastSaid, linesAfter, runsOf } from '../kit/talk/log.ts'
import type { Log } from '../kit/talk/log.ts'
import { addEarlier, addLines, isAnnounced, comingsOf, talliesOf, votersOf } from './log.ts'
import type { Line } from './protocol.ts'
import { saidIn } from '../../../meeting/model/uncoded.ts'
import { announcedKeys } from './announced.ts'

const clock = new WallClock(zoneOf('Europe/Paris', 0))
const dayIn = (timeZone: string) => {
  const format = new Intl.DateTimeFormat('en-CA', { timeZone })
  return (instant: number) => format.format(instant)
}
const line = (id: number, message = 'x', from = 1, time = '19:00:00', date = '2026-03-14'): Line => ({
  id,
  time,
  date,
  from,
  fromname: from === -1 ? '' : `Member ${from}`,
  color: '1',
  message,
  ...(from === -1 && saidIn(message)),
})
const add = (log: Log, lines: Parameters<typeof addLines>[1], zone = 'UTC') =>
  addLines(log, lines, clock, dayIn(zone))
const all = (log: Log) => log.chunks.flatMap(({ lines }) => lines)

test('chunks are filled in order, and full chunks are never touched again', () => {
  const lines = Array.from({ length: 1234 }, (_, index) => line(index + 1))
  const log = add(emptyLog, lines)
  assert.equal(log.count, 1234)
  assert.deepEqual(
    log.chunks.map((chunk) => chunk.lines.length),
    [...Array.from({ length: 12 }, () => 100), 34],
  )
  const more = add(log, [line(2000)])
  assert.deepEqual(
    more.chunks.map((chunk, index) => chunk === log.chunks[index]),
    [...Array.from({ length: 12 }, () => true), false],
  )
  assert.equal(log.chunks.at(-1)?.lines.length, 34, 'what was shown is not changed')
  assert.equal(more.chunks.at(-1)?.key, log.chunks.at(-1)?.key)
  assert.equal(
    new Set(
      add(
        more,
        lines.map(({ id }) => line(id + 3000)),
      ).chunks.map(({ key }) => key),
    ).size,
    25,
  )
})

test('ids that arrive as strings are compared as numbers: none is skipped when they gain a digit', () => {
  const told = [9, 10, 11, 99, 100].map((id) => ({ ...line(id), id: String(id), from: '-1' }))
  let log = emptyLog
  for (const one of told) log = add(log, [one])
  assert.deepEqual(
    all(log).map(({ id, kind }) => [id, kind]),
    [9, 10, 11, 99, 100].map((id) => [id, 'system']),
  )
  assert.equal(log.last, 100)
  assert.equal(add(log, told), log, 'what it has')
})

test('a speaker is named on their first line, and after a pause', () => {
  const log = add(emptyLog, [
    line(1, 'a', 1, '19:00:00'),
    line(2, 'b', 1, '19:01:00'),
    line(3, 'c', 2, '19:01:30'),
    line(4, 'd', 1, '19:02:00'),
    line(5, 'Member N left the meeting', -1, '19:02:10'),
    line(6, 'e', 1, '19:02:20'),
    line(7, 'f', 1, '19:09:00'),
  ])
  assert.deepEqual(
    all(log).map(({ named }) => named),
    [true, false, true, true, false, true, true],
  )
})

test('days follow the reader’s time zone', () => {
  const lines = [
    line(1, 'a', 1, '23:30:00'),
    line(2, 'b', 1, '00:30:00', '2026-03-15'),
    line(3, 'c', 1, '02:00:00', '2026-03-15'),
  ]
  const days = (zone: string) => all(add(emptyLog, lines, zone)).map(({ newDay }) => newDay)
  assert.deepEqual(days('Europe/Paris'), [true, true, false])
  assert.deepEqual(days('UTC'), [true, false, true])
  assert.deepEqual(days('Asia/Tokyo'), [true, false, false])
})

test('system lines are classified by kind, and members cannot forge them', () => {
  const kinds = (from: number) =>
    all(
      add(
        emptyLog,
        [
          'This meeting is now open',
          'A new poll has been posted for Q',
          'Answer "A": 1 vote',
          'N voted A',
          'Member N joined the meeting (through proxy P)',
          'User N has been disconnected by M',
        ].map((text, index) => line(index + 1, text, from)),
      ),
    ).map(({ kind }) => kind)
  assert.deepEqual(kinds(-1), ['milestone', 'poll', 'tally', 'vote', 'presence', 'system'])
  assert.deepEqual(kinds(1), ['said', 'said', 'said', 'said', 'said', 'said'])
})

test('the lines after an id are found across chunks', () => {
  const log = add(
    emptyLog,
    Array.from({ length: 250 }, (_, index) => line(2 * index + 1)),
  )
  assert.equal(linesAfter(log, 0).length, 250)
  assert.equal(linesAfter(log, 499).length, 0)
  assert.deepEqual(
    linesAfter(log, 496).map(({ id }) => id),
    [497, 499],
  )
  assert.equal(linesAfter(log, 200).length, 150)
})

test('consecutive joins and departures are grouped, and the lines between them are shown separately', () => {
  const system = (id: number, text: string) => line(id, text, -1)
  const log = add(emptyLog, [
    system(1, 'Member Åsa joined the meeting'),
    system(2, 'Member Zoë (the "left" one) re-joined the meeting (through proxy Ivan)'),
    system(3, 'Member Åsa left the meeting'),
    line(4, 'hello'),
    system(5, 'Member Åsa re-joined the meeting'),
    system(6, 'Member Bo joined the meeting'),
    system(7, 'This meeting is now open'),
  ])
  const runs = runsOf(all(log), undefined)
  const shape = runs.map(({ lines, isFolded }) => [lines.map(({ id }) => id).join(), isFolded])
  // Two lines are quick to read, so they are not folded.
  assert.deepEqual(shape, [
    ['1,2,3', true],
    ['4', false],
    ['5', false],
    ['6', false],
    ['7', false],
  ])
  assert.deepEqual(comingsOf(runs[0]?.lines ?? []), { came: ['Zoë (the "left" one)'], went: ['Åsa'] })
  assert.deepEqual(
    runsOf(all(log), all(log)[1]).map(({ lines }) => lines.length),
    [1, 1, 1, 1, 1, 1, 1],
    'the mark of what is new is not folded away',
  )
  assert.equal(lastSaid(log), 4)
  assert.equal(lastSaid(emptyLog), 0)
})

test('votes are grouped, and so are the totals of a poll', () => {
  const texts = [
    'A voted Yes',
    'B voted No',
    'A changed their vote to No',
    'Answer "Yes": 0 votes',
    'Answer "No": 2 votes',
  ]
  const log = add(
    emptyLog,
    texts.map((text, index) => line(index + 1, text, -1)),
  )
  const [votes, tallies] = runsOf(all(log), undefined)
  assert.deepEqual(votersOf(votes?.lines ?? []), ['A', 'B'])
  assert.deepEqual(talliesOf(tallies?.lines ?? []), [
    { answer: 'Yes', votes: 0 },
    { answer: 'No', votes: 2 },
  ])
})

test('summaries count two people of one name as two, and a proxy holder as one', () => {
  const lines = (...texts: string[]) =>
    all(
      add(
        emptyLog,
        texts.map((text, index) => line(index + 1, text, -1)),
      ),
    )
  assert.deepEqual(
    votersOf(
      lines('A voted Yes', 'B voted for C: No', 'A voted No', 'B voted No', 'A changed their vote to No'),
    ),
    ['A', 'A', 'B'],
  )
  const comings = (...verbs: string[]) =>
    comingsOf(lines(...verbs.map((verb) => `Member A ${verb} the meeting`)))
  assert.deepEqual(comings('joined', 'joined', 'left'), { came: ['A'], went: ['A'] })
  assert.deepEqual(comings('left', 'left', 'joined'), { came: ['A'], went: ['A', 'A'] })
  assert.deepEqual(comings('joined', 're-joined', 'left', 're-joined'), { came: ['A'], went: [] })
})

test('wherever a record is split, its lines are the same when the earlier part arrives last', () => {
  // The night when clocks go back, with one speaker throughout.
  const lines = ['23:59', '00:01', '02:10', '02:50', '02:05', '02:06', '02:55', '03:10'].map((time, index) =>
    line(index + 1, 'x', 1, `${time}:00`, index === 0 ? '2026-10-24' : '2026-10-25'),
  )
  const whole = add(emptyLog, lines)
  for (let cut = 0; cut <= lines.length; cut++) {
    const joined = addEarlier(add(emptyLog, lines.slice(cut)), lines.slice(0, cut), clock, dayIn('UTC'))
    assert.deepEqual([all(joined), joined.last, joined.count], [all(whole), 8, 8], `cut at ${cut}`)
  }
})

const ofSystem = (...texts: string[]): Line[] => texts.map((text, index) => line(index + 1, text, -1))

test('an assembly’s talk has one line for a vote, and an item whatever its title', () => {
  const kept = ['Item 3: Who voted for the new logo', 'A new poll has been posted for Logo', 'Tea is served']
  const lines = ofSystem(
    ...kept,
    'Question 1 is decided by the most votes; may vote: 9',
    'Question 1 is a secret ballot; its papers are signed by key 9f3a-07c1',
    'Ada voted Yes',
    'Answer "Yes": 1 vote',
    'Chosen: Yes, with the most votes',
    'Digest up to here: 9f3a-07c1',
  )
  assert.deepEqual(
    all(add(emptyLog, lines))
      .filter(isAnnounced)
      .map(({ text }) => text),
    kept,
  )
})

test('a code that does not give its line’s text is not believed, nor is a member’s', () => {
  const [yes, no] = ofSystem('Ada voted Yes', 'Ada voted No')
  const lines = all(
    add(emptyLog, [
      { ...yes!, from: 1 },
      { ...no!, values: yes!.values! },
    ]),
  )
  assert.deepEqual(
    lines.map(({ kind, said }) => [kind, said]),
    [
      ['said', undefined],
      ['system', undefined],
    ],
  )
})

test('a line that names a key cannot be kept from a voter by leaving out or changing its code', () => {
  const begin = 'Question 1 is a secret ballot; its papers are signed by key'
  const [first, second] = ofSystem(`${begin} aaaa`, `${begin} bbbb`) as [Line, Line]
  const keys = (...lines: Line[]): string[] => announcedKeys(add(emptyLog, lines), 'papersKey', 1)
  assert.deepEqual(keys(first, second), ['aaaa', 'bbbb'])
  assert.deepEqual(keys(first, { ...second, code: 'other' }), ['aaaa', ''])
  assert.deepEqual(keys(first, { ...second, values: first.values! }), ['aaaa', ''])
  const name = `${begin} cccc`
  assert.deepEqual(
    keys(first, { ...second, message: `${name} has the floor`, code: 'floorGiven', values: { name } }),
    ['aaaa'],
  )
})
