import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { test } from 'node:test'
import { strFromU8, unzipSync } from 'fflate'
import { launchChromium, noChromium } from '../../support/browser.ts'
import { laptop, press } from '../../support/in-sight.ts'
import { makeLongVote, motion as question } from '../../support/long-vote.ts'
import { link, pick, see } from '../../support/organise-vote.ts'
import { motion, RealMeeting } from '../../support/real-meeting.ts'

test('one download has a body’s minutes of some years', { skip: noChromium }, async (t) => {
  const meeting = await RealMeeting.found(t, 4, 'Olga')
  const { club, ids } = meeting
  await club.ok('PUT', '/board', { members: [ids.Ada, ids.Bo] })
  async function hold(title: string, subject: string, plan = {}, papers: string[] = []) {
    await meeting.call([motion(subject, `We buy a ${subject}.`)], {}, { title, ...plan })
    const [{ id }] = await club.db.sql`select max(id) id from membership_meeting`
    for (const name of papers)
      await club.ok('POST', `/meetings/${id}/papers?name=${name}`, Buffer.from(`%PDF-1.4 ${name}`))
    await meeting.open('Ada', 'Bo')
    await meeting.hands(subject, [2, 0, 0])
    return (await meeting.finish()).vote
  }
  const first = await hold('AGM: Å/Ö', 'boat', {}, ['budget.pdf', 'Budget.PDF', '../plan.pdf'])
  const second = await hold('AGM: Å/Ö', 'shed')
  await hold('Committee', 'kettle', { group: 1 })
  const held = await makeLongVote(club, {
    chair: ids.Ada,
    questions: [question('Secret plan?')],
    terms: { holdDays: 7 },
  })
  await held.cast(ids.Ada, 0)
  await held.timeUp()
  await held.reaches('counted')
  const browser = await launchChromium()
  t.after(() => browser.close())
  const page = await club.visit(t, browser, 'meetings', { viewport: laptop })
  page.setDefaultTimeout(30_000)
  await press(page.getByText('Download the minutes of several years'))
  await see(page, 'minutes-download')
  async function download(): Promise<Record<string, Uint8Array>> {
    const [file] = await Promise.all([
      page.waitForEvent('download'),
      press(link(page, 'Download the ZIP file')),
    ])
    return unzipSync(await readFile(await file.path()))
  }
  const day = new Date().toISOString().slice(0, 10)
  const [one, other] = [`AGM Å Ö ${day}`, `AGM Å Ö ${day} (${second.id})`]
  assert.ok(`Committee ${day} minutes.docx` in (await download()))
  await pick(page.getByLabel('Meetings and votes of'), 'All members')
  const general = await download()
  const papers = ['budget', 'Budget (2)', 'plan'].map((name) => `${one} papers/${name}.pdf`)
  assert.deepEqual(Object.keys(general), [
    'decisions.csv',
    `${one} minutes.docx`,
    ...papers,
    `${other} minutes.docx`,
  ])
  assert.equal(strFromU8(general[papers[0]]), '%PDF-1.4 budget.pdf')
  assert.match(strFromU8(unzipSync(general[`${other} minutes.docx`])['word/document.xml']), /We buy a shed/)
  assert.match(strFromU8(general['decisions.csv']), /boat[^]*shed/)
  assert.doesNotMatch(strFromU8(general['decisions.csv']), /kettle|Secret plan/)
  assert.match((await club.ok('GET', '/activity')).entries[0].sentence, /downloaded the minutes/)

  await press(page.getByLabel('Add the signed files'))
  const signed = strFromU8((await download())[`${one} minutes.json`])
  assert.equal(signed, (await first.minutes()).text)
  for (const key of (await club.keys(first.id)).values()) assert.ok(!signed.includes(key))
  await pick(page.getByLabel('Meetings and votes of'), 'Board')
  assert.deepEqual(Object.keys(await download()).slice(1), [
    `Committee ${day} minutes.docx`,
    `Committee ${day} minutes.json`,
  ])

  const titlesFor = async (query: string) => [
    ...new Set((await club.call('GET', `/minutes.zip?${query}`)).text.match(/AGM|Committee|Circular/g)),
  ]
  assert.deepEqual(await titlesFor('body=any'), ['AGM', 'Committee'])
  assert.deepEqual(await titlesFor('body=any&to=2001'), [])
  assert.equal((await club.call('GET', '/minutes.zip?from=2020&to=2019')).json.values.field, 'to')

  await club.db.sql`update membership_meeting set state = 1 where id = ${second.id}`
  await pick(page.getByLabel('Meetings and votes of'), 'All members')
  const later = await download()
  assert.ok(`${one} (reopened) minutes.docx` in later)
  assert.match(strFromU8(later['decisions.csv']), /boat[^]*shed/)

  // The meetings were planned for a later year, and opened today.
  await pick(page.getByLabel('First year'), '2099')
  await press(link(page, 'Download the ZIP file'))
  await page.getByText('There are no minutes of these meetings').waitFor()
})
