// The acts and figures are those of the Apache Software Foundation's board meeting of 21 July 2010. Words and names are made up.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  assertDecided,
  memberNames,
  motion,
  occurrences,
  RealMeeting,
  report,
  subItems,
} from '../../support/real-meeting.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

const numbered = (word: string, count: number) => Array.from({ length: count }, (_, n) => `${word} ${n + 1}`)
const groups = {
  Executives: numbered('Executive', 5),
  Officers: numbered('Officer', 10),
  Projects: numbered('Project', 30),
}
const [missing, putOff] = ['Officer 4', 'Project 17']
const tasks = numbered('Task', 12)
const guests = ['Kim', 'Lou', 'Max', 'Noor', 'Ola']
const resolutions = numbered('Resolution', 3)
const wholeText = (title: string) =>
  `Whereas the chair named in ${title} has resigned,\nthat chair is relieved, and a successor is appointed.`
const matters = ['Assistant', 'Hour of meetings', ...numbered('Matter', 3)]
const agenda = [
  ...Object.entries(groups).flatMap(([group, titles]) => [
    report(group),
    ...subItems(...titles.map((title) => report(title))),
  ]),
  ...resolutions.map((title) => motion(title, wholeText(title))),
  ...matters.map((title) => report(title)),
]
const rules = { quorum: { at: 'vote', persons: 5, represented: false } }

async function takeReports(meeting: RealMeeting) {
  await meeting.take('Executive 3', 'Assets\tJune\nCash\t500\n\nIncome\tBudget\tActual\nGifts\t\t300')
  for (const [group, titles] of Object.entries(groups)) {
    await meeting.take(titles[0])
    await meeting.give({ type: 'task', title: `Write to ${titles[0]}`, user: meeting.ids.Bo })
    if (titles.includes(missing)) await meeting.take(missing, 'No report came.')
    if (titles.includes(putOff)) await meeting.on(putOff, 'keepopen')
    const approved = titles.filter((title) => title !== missing && title !== putOff)
    await meeting.assent(group, {
      question: `Approve the reports of the ${group}?`,
      items: approved.map((title) => meeting.item(title).id),
    })
  }
}

test('a board approves its reports by consent, and hands what is open to its next meeting', async () => {
  const meeting = await RealMeeting.foundIn(await sharedAssociation(), 9, 'Sue')
  const { club, ids } = meeting
  const offered = () => club.ok('GET', `/meetings/${meeting.id}/open-items`)
  await meeting.call([], rules, { title: 'June', when: '2010-06-16T19:00' })
  await meeting.open(...memberNames(9))
  await meeting.give(...tasks.map((title) => ({ type: 'task', title, user: ids.Cleo })))
  const june = await meeting.finish()

  await meeting.call(agenda, rules, { title: 'July' })
  await club.ok('POST', `/meetings/${meeting.id}/approval`, { minutesOf: june.vote.id })
  const planned = await club.ok('GET', `/meetings/${meeting.id}`)
  const approval: string = planned.agenda.find(({ approves }) => approves).title
  await club.ok('POST', `/meetings/${meeting.id}/open-items`, {
    matters: (await offered()).map(({ matter }) => matter),
  })
  await meeting.desk.next('agenda', ({ data }) => data.items.some(({ origin }) => origin))
  await meeting.give(...guests.map((name) => ({ type: 'visitor', name })))
  await meeting.open(...memberNames(9))
  await meeting.on(approval, 'keepopen')
  await takeReports(meeting)
  for (const title of resolutions) await meeting.declare(title, { result: 'carried', words: 'unanimously' })
  await meeting.take('Assistant')
  await meeting.give({ type: 'task', title: 'Start hiring', user: ids.Ada })
  await meeting.declare('Hour of meetings', { result: 'disposed', words: 'referred to the mailing list' })
  for (const title of matters.slice(2)) await meeting.take(title, 'This was discussed.')
  for (const title of tasks.slice(0, 4)) await meeting.on(title, 'keepopen', { status: 'done' })

  const { facts, text, decisions, vote } = await meeting.finish()
  assert.match(text, new RegExp(`Guests: ${guests.join(', ')}`))
  assert.equal(facts.opening.present, 9)
  assert.deepEqual(
    facts.polls
      .filter(({ decision }) => decision.outcome.assent)
      .map(({ decision }) => decision.items.length),
    [5, 9, 29],
  )
  assert.deepEqual(
    [missing, putOff].map((title) => meeting.item(title).voted),
    [false, false],
  )
  assertDecided(
    decisions,
    `${approval} | postponed`,
    `Projects: ${putOff} | postponed`,
    'Hour of meetings | disposed',
    ...resolutions.map((title) => `${title} | carried | ${wholeText(title)} | Carried`),
  )
  assert.equal(occurrences(decisions.join(), 'unanimously'), 3)
  assert.match(
    (await vote.minutes('minutes')).text,
    />Cash<\/t[dh]>.*>Gifts<\/t[dh]><td[^>]*><\/td><td[^>]*>300</s,
  )
  assert.deepEqual([occurrences(text, 'Done: Task'), occurrences(text, 'To do: Task')], [4, 8])
  assert.deepEqual((await june.vote.minutes()).json.notes, [])

  await meeting.call([], rules, { title: 'August', when: '2099-04-14T19:00' })
  const newTasks = [
    'Assistant: Start hiring',
    ...Object.entries(groups).map(([group, [first]]) => `${group}: Write to ${first}`),
  ]
  assert.deepEqual(
    (await offered()).map(({ name }) => name).sort(),
    [approval, `Projects: ${putOff}`, ...tasks.slice(4), ...newTasks].sort(),
  )
})
