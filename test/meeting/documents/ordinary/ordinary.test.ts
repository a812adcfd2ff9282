// Compares what members read of ordinary meetings with the texts beside this file. PLENUM_WRITE_EXPECTED=1 writes those anew.

import assert from 'node:assert/strict'
import { readFile, writeFile } from 'node:fs/promises'
import { test } from 'node:test'
import { toldOf } from '../../../support/assembly.ts'
import { openMailingClub } from '../../../support/mailing-club.ts'
import { RealMeeting } from '../../../support/real-meeting.ts'
import { ordinaryMeetings } from './meetings.ts'

const { club, members, takeMails } = await openMailingClub(['-rate', '0'])
const names = ['Ada', 'Bo', 'Cy', 'Di', 'Ed', 'Flo', 'Gus', 'Hal', 'Ivo']
const others = await club.addMembers(names.slice(members.length).map((name) => ({ name })))
const ids = Object.fromEntries([...members, ...others].map((id, n) => [names[n], id]))

async function call(title: string, agenda: object[], plan = {}): Promise<RealMeeting> {
  const meeting = new RealMeeting(club, ids)
  await meeting.call(agenda, { secretVotes: true }, { title, zone: 'UTC', place: 'the clubhouse', ...plan })
  return meeting
}

async function openUninvited(meeting: RealMeeting, present: string[], isTypedUp?: true): Promise<void> {
  await meeting.arrive(...present)
  await meeting.give({ type: 'open', isTypedUp })
  await toldOf(meeting.desk, 'assembly', ({ forecast }) => !forecast)
}

async function holdEarlier(): Promise<number> {
  const meeting = await call('Committee', [], { when: '2020-11-10T19:30' })
  await openUninvited(meeting, names, true)
  await meeting.finish()
  return meeting.id
}

async function mailToBo({ id }: RealMeeting): Promise<string> {
  await takeMails()
  await club.request(
    'POST',
    `/meeting/${id}/${(await club.keys(id)).get(ids.Ada)}/minutes.mails`,
    { origin: club.origin },
    Buffer.from(''),
  )
  return (await takeMails()).find(({ to }) => to[0] === 'bo@example.org').text
}

/** Hides what differs from run to run. The days of 2020 are those that a meeting was given. */
const steady = (text: string): string =>
  text
    .replaceAll(/(?:\w+day, )?\d+\s\w+\s(?!2020)\d{4}/g, 'DAY')
    .replaceAll(/DAY, \d\d:\d\d.*(?=, the clubhouse)/g, 'DAY, HOURS')
    .replaceAll(/http\S+/g, 'LINK')
    .replaceAll(/[\da-f]{4}(?:-[\da-f]{4}){7}/g, 'CODE')

function repeatedSentences(text: string): string[] {
  const sentences = text
    .split(/\n|(?<=\.) /)
    .map((one) => one.trim())
    .filter((one) => /\w\.$/.test(one))
  return sentences.filter((one, n) => sentences.indexOf(one) < n)
}

for (const [name, plan] of Object.entries(ordinaryMeetings))
  test(`an ordinary meeting reads as expected, with no box and no sentence twice: ${name}`, async () => {
    const { title, agenda, absent = [], isUninvited, isTypedUp } = plan
    const meeting = await call(title, agenda, isTypedUp && { when: '2020-12-15T19:30' })
    await plan.prepare?.(meeting, holdEarlier)
    const present = names.filter((one) => !absent.includes(one))
    if (isUninvited ?? isTypedUp) await openUninvited(meeting, present, isTypedUp)
    else await meeting.open(...present)
    await plan.hold(meeting)
    const { short, vote } = await meeting.finish()

    const documents = [short, await mailToBo(meeting)]
    if (plan.extract) {
      const query = plan.extract.map((one) => `item=${meeting.item(one).id}`).join('&')
      documents.push(JSON.parse((await vote.minutes(`minutes.extract.json?${query}`)).text).extract.text)
    }
    const printed = steady(documents.join(`\n${'#'.repeat(60)}\n\n`))
    const file = new URL(`${name}.txt`, import.meta.url)
    if (process.env['PLENUM_WRITE_EXPECTED']) await writeFile(file, printed)
    assert.equal(printed, await readFile(file, 'utf8'))
    assert.doesNotMatch(printed, /!!|⚠/)
    assert.deepEqual(documents.flatMap(repeatedSentences), [])
  })
