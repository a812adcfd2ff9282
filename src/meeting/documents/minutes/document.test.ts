import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { test } from 'node:test'
import { minutesOf } from '../../../../test/support/minutes-sample.ts'
import { type Language, completeLanguages } from '../../../texts/languages.ts'
import { currentEdition } from '../../minutes/facts.ts'
import { minutesDocument, minutesTexts } from './document.ts'
import { textOf } from './text.ts'

const { facts, ...minutes } = minutesOf()

function print(changes: object, language: Language = 'en'): string {
  const t = minutesTexts(language)
  return textOf(
    minutesDocument({ ...minutes, facts: { ...facts, edition: currentEdition, ...changes } }, t),
    t,
  )
}

test('the minutes have the expected text in each language', async () => {
  for (const language of completeLanguages)
    assert.equal(
      print({}, language),
      await readFile(new URL(`golden/${language}.txt`, import.meta.url), 'utf8'),
    )
})

test('a time has its day where days differ, and its offset where the clocks changed', () => {
  const mandates = [
    { ...facts.mandates[0], given: '2026-03-04T12:57:00+01:00', ended: '2026-03-14T12:57:00+01:00' },
  ]
  assert.match(print({ mandates }), / 4 March 2026, 12:57 – 14 March 2026, 12:57 /)
  assert.match(print({ finished: '2026-03-21T20:00:00+01:00' }), /Put by Ada, 14 March 2026, 19:11\./)
  const stays = [{ came: '2026-10-25T02:40:00+02:00', went: '2026-10-25T02:10:00+01:00', via: null }]
  assert.match(
    print({ attendance: [{ ...facts.attendance[0], stays }] }),
    /02:40 \(UTC\+02:00\)–02:10 \(UTC\+01:00\)/,
  )
})

test("times are those of the meeting's place, if its zone is known", () => {
  const inZone = (timezone: string) => print({ details: { association: '', kind: '', place: '', timezone } })
  assert.match(inZone('Asia/Kolkata'), /^Time: 14 March 2026, 23:32–15 March 2026, 00:45 \(GMT\+5:30\)/m)
  assert.match(inZone('America/New_York'), /^Time: 14:02–15:15 \(GMT-4\), called for 14:00$/m)
  assert.match(inZone('UTC'), /^Time: 18:02–19:15 \(UTC\)/m)
  assert.match(inZone('Nowhere/Else'), /^Time: 19:02–20:15 \(CET\)/m)
})

test('a repeated vote and the one before it name each other by their numbers', () => {
  const [first, second] = facts.polls
  const polls = [
    { ...first, id: 71 },
    { ...second, id: 72, decision: { ...second?.decision, repeats: 71 } },
  ]
  assert.match(print({ polls }), /Accept the accounts\?\n.* Voted on again in vote 2\.$/m)
  assert.match(print({ polls }), /This is a new vote after vote 1\./)
})

test('an election says who of the elected accepts', async () => {
  const released = JSON.parse(await readFile('test/meeting/released/minutes-1.json', 'utf8')).facts
  const polls = [{ ...released.polls.find(({ question }) => question === 'Treasurer'), item: 1 }]
  const said = (accepts: boolean) =>
    print({ polls, items: [{ ...facts.items[0], acceptances: [{ name: 'Bob', accepts }] }] })
  assert.match(said(true), /Elected: Bob\. Decided by lot: Bob\. The election was accepted by Bob\.$/m)
  assert.match(said(false), /^The election was declined by Bob\.$/m)
})

test('German times have their word, and a page that is open in the hall is no second stay', () => {
  const at = (time: string) => `2026-03-14T${time}:00+01:00`
  const said = (...stays: object[]) =>
    /^ {2}Ada +ja +(.*)$/m.exec(
      print(
        {
          attendance: [
            { ...facts.attendance[0], stays: stays.map((one) => ({ went: null, via: null, ...one })) },
          ],
        },
        'de',
      ),
    )?.[1]
  assert.match(print({}, 'de'), /^Zeit: 19:02–20:15 Uhr \(MEZ\), einberufen für 19:00 Uhr$/m)
  assert.equal(said({ came: at('18:10') }, { came: at('18:50'), hall: 'device' }), 'durchgehend (im Saal)')
  assert.equal(said({ came: at('19:10') }, { came: at('19:11'), hall: 'device' }), 'ab 19:11 Uhr (im Saal)')
  assert.equal(
    said({ came: at('19:00'), went: at('19:20') }, { came: at('19:40'), went: at('20:00'), hall: 'device' }),
    'bis 19:20 Uhr, 19:40–20:00 Uhr (im Saal)',
  )
})

test('a member who was counted at the opening is no latecomer for being checked in a minute later', () => {
  const [joined, checkedIn] = ['18:50', '19:03'].map((time) => `2026-03-14T${time}:00+01:00`)
  const stays = [
    { came: joined, went: checkedIn, via: null },
    { came: checkedIn, went: null, via: null, hall: 'paper' },
  ]
  const attendance = [{ ...facts.attendance[0], stays }]
  assert.match(print({ attendance }, 'de'), /ja +durchgehend \(erfasst um 19:03 Uhr\)/)
})

test('a check-in continues a stay, and hides none in which a vote was held', () => {
  const at = (time: string | null) => time && `2026-03-14T${time}:00+01:00`
  function printed(...spans: [came: string, went: string | null, hall?: string][]): string | undefined {
    const stays = spans.map(([came, went, hall]) => ({ came: at(came), went: at(went), via: null, hall }))
    return /^ {2}Ada +yes +(.*)$/m.exec(print({ attendance: [{ ...facts.attendance[0], stays }] }))?.[1]
  }
  assert.equal(printed(['19:10', null], ['19:14', null, 'device']), 'from 19:10 (checked in at 19:14)')
  assert.equal(printed(['19:30', null], ['19:33', null, 'device']), 'from 19:33 (in the hall)')
  assert.equal(printed(['18:50', null], ['19:52', null, 'device']), 'throughout (checked in at 19:52)')
  assert.equal(printed(['18:50', '19:52'], ['19:52', '19:55', 'device']), 'until 19:55 (checked in at 19:52)')
  assert.equal(
    printed(['18:50', '19:20'], ['19:52', null, 'device']),
    'until 19:20, from 19:52 (in the hall)',
  )
})

test('the head has every day on which the meeting sat', () => {
  const adjournments = [{ at: '2026-03-14T19:30:00+01:00', resumed: '2026-03-15T09:00:00+01:00' }]
  assert.match(print({ adjournments }), /^Date: Saturday, 14 March 2026; Sunday, 15 March 2026$/m)
})

test('a carried motion without a text is resolved by its title, and the desk’s usual question is left out', () => {
  const carried = facts.polls.find(({ decision }) => decision?.kind === 'motion' && decision.outcome?.carried)
  const item = { ...facts.items[0], kind: 'motion', title: 'Raise the fee', text: '' }
  const printed = (question: string) =>
    print({ items: [item], polls: [{ ...carried, item: item.id, standing: undefined, question }] })
  assert.match(printed('Raise the fee: do you agree?'), /^ {2}Resolved: Raise the fee$/m)
  assert.doesNotMatch(printed('Raise the fee: do you agree?'), /do you agree/)
  assert.doesNotMatch(printed('Refer it to the board?'), /Resolved/)
})
