import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium } from '../../support/browser.ts'
import {
  assertRestored,
  disturbLine,
  type Line,
  meetingAt,
  openSignedIn,
  roundTable,
  storageOf,
  untilDraftEnds,
  words,
} from '../../support/drafts.ts'
import { button } from '../../support/in-sight.ts'
import { makeLongVote } from '../../support/long-vote.ts'
import { give } from '../../support/officers.ts'
import { field, tick, write } from '../../support/organise-vote.ts'
import { chooseIn, lookAt, scrollAndPress } from '../../support/preparing.ts'
import { pressEach, pressRare } from '../../support/secretary-pages.ts'
import { until } from '../../support/until.ts'

suite('an officer’s form keeps its draft', { skip: noChromium }, async () => {
  const club = await openAssociation({ after }, ['-rate', '0'])
  await club.ok('PUT', '/association', { name: 'Anglers', language: 'en', zone: 'UTC' })
  const members = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }])
  const [ada] = members
  await club.ok('PUT', '/board', { members })
  const browser = await launchChromium()
  after(() => browser.close())
  const { sql } = club.db

  const rowsIn = (table: string) => async (): Promise<number> =>
    (await sql`select from ${sql(table)} one where one::text like ${`%${words}%`}`).count
  const timesIn = (answer: unknown): number => JSON.stringify(answer).split(words).length - 1
  const setDay = (page) => write(field(page, 'Date and time'), '2098-11-24T19:00')
  const preparing = {
    stage: 'pending',
    path: ({ id }) => `/organise#meeting/${id}/prepare`,
    count: rowsIn('plenum.item'),
  }
  const atTable = { stage: 'open', plan: roundTable, path: ({ visit }) => visit('run') }
  const correcting = { stage: 'finished', count: rowsIn('plenum.minutes_note') }

  /**
   * `open` leads to the form, and `reopen` does if a draft does not open it by itself. `left` names the words once the opening
   * has taken the form away. After a lost reply, a form that `asksAgain` cannot tell that it was saved.
   */
  const forms = {
    'a table’s agenda': {
      path: () => '/organise#table',
      label: /^Agenda, one item/,
      fill: (page) => setDay(page).then(() => chooseIn(page, /^Chaired by/, 'Ada')),
      save: 'Create the meeting',
      count: rowsIn('plenum.item'),
      asksAgain: true,
      picture: 'draft-table',
    },
    'a new meeting': {
      path: () => '/organise#new',
      label: 'Title',
      fill: (page) => setDay(page).then(() => tick(page, 'Chaired by', 'Ada')),
      save: 'Create the meeting',
      count: rowsIn('membership_meeting'),
      asksAgain: true,
    },
    'a changed meeting': {
      stage: 'pending',
      path: ({ id }) => `/organise#meeting/${id}/change`,
      label: /^Place/,
      save: 'Save',
      count: rowsIn('plenum.details'),
    },
    'a new vote': {
      path: () => '/organise#vote/new/board',
      label: 'What is proposed?',
      fill: (page) => tick(page, 'In charge of the vote', 'Ada'),
      save: 'Preview the invitation',
      count: rowsIn('membership_meeting'),
      asksAgain: true,
    },
    'a notice to voters': {
      path: async () => `/organise#vote/${(await makeLongVote(club, { chair: ada })).id}/correct`,
      reopen: (page) => pressEach(page, 'Add a notice for all voters'),
      label: 'Your notice',
      save: 'Confirm',
      count: rowsIn('plenum.long_incident'),
      asksAgain: true,
      picture: 'draft-notice',
    },
    'an invitation’s text': {
      stage: 'pending',
      path: ({ id }) => `/organise#meeting/${id}/invitations`,
      open: (page) => pressEach(page, 'Write your own text'),
      label: /^Greeting/,
      save: 'Save the text',
      count: async ({ id }) => timesIn((await club.ok('GET', `/meetings/${id}/invitations`)).wording),
    },
    'the privacy notice': {
      path: () => '/organise#legal',
      label: 'Privacy notice',
      save: 'Save',
      count: async () => timesIn(await club.ok('GET', '/legal')),
    },
    'a pasted agenda': {
      ...preparing,
      open: (page) => pressEach(page, 'Add items'),
      label: /^One item per line/,
      save: 'Add one item',
      left: 'New items',
    },
    'an item': {
      ...preparing,
      open: (page) => pressEach(page, '1 Roof'),
      label: 'Wording of the motion',
      save: 'Save the item',
      left: 'Item',
      picture: 'draft-item',
    },
    'a sub-item': {
      ...preparing,
      open: (page) => pressEach(page, '1 Roof', 'Add a sub-item'),
      label: 'Title',
      save: 'Save the item',
      left: 'New sub-item',
      asksAgain: true,
    },
    'the details': {
      ...preparing,
      reopen: (page) => pressEach(page, /^Details/),
      label: 'Place',
      save: 'Save the details',
      count: rowsIn('plenum.details'),
      left: 'Details',
    },
    'a task': {
      ...atTable,
      open: (page) => pressEach(page, 'Add a task'),
      label: 'Task',
      save: 'Save',
      count: rowsIn('plenum.item'),
    },
    'a timed note': {
      ...atTable,
      open: (page) => pressRare(page, 'Add a timed note'),
      label: /^A recess/,
      save: 'Save',
      count: rowsIn('plenum.timed_note'),
    },
    'a decision at the table': { ...atTable, label: 'Decision', picture: 'draft-decision' },
    'an amendment at the desk': {
      stage: 'open',
      path: ({ visit }) => visit('run'),
      open: (page) => pressEach(page, 'Add an amendment'),
      label: /^Change the motion’s text/,
      picture: 'draft-amendment',
    },
    'the minutes’ Edit': {
      ...correcting,
      path: ({ visit }) => visit('minutes.write'),
      label: 'Notes: Roof',
      save: 'Save',
    },
    'a correction of the minutes': {
      ...correcting,
      path: ({ own }) => `${own}/minutes`,
      label: /^A correction stays/,
      save: 'Add a correction',
      isRefusedOnOwnPage: true,
    },
  }

  async function typeInto(t, form) {
    const meeting = form.stage && (await meetingAt(club, ada, form.stage, form.plan))
    const line: Line = { fault: null, hits: 0 }
    const page = await openSignedIn(t, browser, club, '/organise#kinds', (one) => disturbLine(one, line))
    const address = club.origin + (await form.path(meeting))
    await page.getByRole('link', { name: 'A board vote' }).waitFor()
    await page.goto(address)
    await (form.open ?? form.reopen)?.(page)
    const typed = page.getByRole('textbox', { name: form.label, exact: true })
    await write(typed, words)
    await form.fill?.(page)
    return { meeting, line, page, typed }
  }

  for (const [name, form] of Object.entries(forms)) {
    test(`${name}: Back, a reload, ${form.save ? 'a refusal and a lost reply' : 'and discarding'}`, async (t) => {
      const { meeting, line, page, typed } = await typeInto(t, form)
      async function assertKept(): Promise<void> {
        await form.reopen?.(page)
        await assertRestored(typed)
      }
      async function saveWith(fault: Line['fault']): Promise<void> {
        Object.assign(line, { fault, hits: 0 })
        await scrollAndPress(button(page, form.save))
        await until(`the request is ${fault}`, () => line.hits > 0)
        line.fault = null
      }

      // A running meeting holds on to its page at Back, so it is left first.
      if (form.stage === 'open') await page.goto(`${club.origin}/organise#kinds`)
      else await page.goBack()
      await typed.waitFor({ state: 'detached' })
      await (form.stage === 'open' ? page.goBack() : page.goForward())
      await assertKept()
      await page.reload()
      await assertKept()
      if (form.picture) await lookAt(page, form.picture)
      if (!form.save) {
        await pressEach(page, 'Discard the draft')
        return await untilDraftEnds(page)
      }

      const before = await form.count(meeting)
      await saveWith('garbled')
      if (form.isRefusedOnOwnPage) {
        await page.getByText('A correction needs a text').waitFor()
        await page.goBack()
      } else {
        await page.getByRole('alert').filter({ hasText: /\w/ }).waitFor()
        await until('the refusal is noted', async () => !(await storageOf(page)).includes('"sent"'))
        await page.reload()
      }
      await assertKept()

      const sentAt = Date.now()
      await saveWith('replyLost')
      // Within a minute, a meeting's form repeats its commands by itself.
      await page.clock.setFixedTime(form.asksAgain ? Date.now() + 120_000 : sentAt)
      assert.ok((await storageOf(page)).includes(words))
      await page.reload()
      if (form.asksAgain) {
        await form.reopen?.(page)
        await page.getByText('You sent this, but no answer came.').waitFor()
        await pressEach(page, form.save)
      }
      await untilDraftEnds(page)
      assert.equal(await form.count(meeting), before + 1)
    })

    if (form.left)
      test(`${name}: the opening`, async (t) => {
        const { meeting, page } = await typeInto(t, form)
        await give(meeting.chair, { type: 'open' })
        const shown = page.getByRole('region', { name: 'Not saved' }).getByLabel(form.left)
        assert.equal(await shown.inputValue(), words)
        await page.goto(club.origin + meeting.visit('run'))
        assert.equal(await shown.inputValue(), words)
        if (form.picture) await lookAt(page, 'draft-left')
        await pressEach(page, 'Discard')
        await untilDraftEnds(page)
      })
  }
})
