import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { suite, test, type TestContext } from 'node:test'
import type { Page } from 'playwright-core'
import { ask, enroll, houseRules } from '../../../support/assembly.ts'
import { noChromium, servePages, visit } from '../../../support/browser.ts'
import { button, laptop, press } from '../../../support/in-sight.ts'
import { createMeetingFixture } from '../../../support/meeting-fixture.ts'
import { lookAt, pasteWebPage, scrollAndPress, tickWords } from '../../../support/preparing.ts'

const file = (name: string): string => readFileSync(`test/files/motions/${name}`, 'utf8')

suite('what a pasted agenda puts to the vote', { skip: noChromium }, async () => {
  const { sql, plenum, browser } = await servePages(() => ['-rate', '0'])

  async function begin(t: TestContext, size = 4) {
    const meeting = await createMeetingFixture(sql, plenum, size, { admins: 2 })
    for (const [at, name] of ['Zed Lund', 'Zoe Nye'].entries())
      await sql`update membership_member set fullname = ${name} where user_id = ${meeting.user(at + 2)}`
    await enroll(sql, meeting, [...Array(size).keys()])
    const other = await meeting.join(1, { protocols: ['plenum.v1'] })
    assert.equal(await ask(other, { type: 'rules', rules: houseRules }), 'done')
    const chair = await visit(t, browser, plenum, meeting, 0, { viewport: laptop })
    await press(button(chair, 'Write the agenda'))
    return { meeting, other, chair }
  }

  /** Copies a web page over the field's text, and returns what the field has then. */
  async function pasteFrom(page: Page, html: string): Promise<string> {
    await pasteWebPage(page, html)
    return await page.getByLabel('One item per line').inputValue()
  }

  test('adding asks which lines are voted on, and takes names from a long list of members', async (t) => {
    const { chair, meeting, other } = await begin(t, 110)
    await chair.keyboard.insertText(
      [
        '1. Apologies\n2. Dogs\nMotion: That dogs be allowed.\nThe committee is against.\nProposed: Zoe Nye Seconded: Zed Lund',
        '3. Motion on fees\nBackground: The hall costs more.\nThe fee is raised to £45.',
        '4. Elections\na) Treasurer (candidates: Zed Lund, Zoe Nye)\nb) Chair: Zed Lund, Al Stranger\n5. Any other business',
      ].join('\n'),
    )
    for (const key of ['a', 'x', 'v']) await chair.keyboard.press(`Control+${key}`)
    await button(chair, '1 Apologies No vote').waitFor()
    await chair
      .getByRole('checkbox', { name: 'Zed Lund and Zoe Nye are the candidates', checked: true })
      .waitFor()
    await chair.getByText('Looking for the names').waitFor({ state: 'detached' })
    await lookAt(chair, 'paste-ticks')
    await chair.getByText('“Al Stranger” fits no member.').scrollIntoViewIfNeeded()
    await lookAt(chair, 'paste-names')
    await scrollAndPress(button(chair, 'Add 7 items'))
    // A motion without a tick keeps the question open.
    await tickWords(chair)
    await lookAt(chair, 'paste-question')
    await tickWords(chair, 'That dogs', '£45')
    await chair.getByRole('table', { name: 'Agenda' }).waitFor()
    const stored = () =>
      sql`
      select title, text, background, mover, seconder, jsonb_path_query_array(candidates::jsonb, '$[*].user') from plenum.item
      where meeting_id = ${meeting.id} and kind <> 'other' order by id`.values()
    const [zed, zoe] = [meeting.user(2), meeting.user(3)]
    assert.deepEqual(
      [...(await stored())],
      [
        ['Dogs', 'That dogs be allowed.', 'The committee is against.', 'Zoe Nye', 'Zed Lund', []],
        ['Motion on fees', 'The fee is raised to £45.', 'The hall costs more.', '', null, []],
        ['Treasurer', '', null, '', null, [zed, zoe]],
        ['Chair: Zed Lund, Al Stranger', '', null, '', null, []],
      ],
    )

    const replace = (candidates: number[]) =>
      ask(other, {
        type: 'items',
        replace: true,
        items: [{ title: 'Elections' }, { title: 'Treasurer', level: 2, people: { candidates } }],
      })
    assert.match(await replace([999_999]), /member/i)
    assert.equal(await replace([zoe, meeting.user(4)]), 'done')
    assert.deepEqual((await stored())[0].at(-1), [zed, zoe, meeting.user(4)])
  })

  test('a person says which lines begin an item', async (t) => {
    const { chair, meeting } = await begin(t)
    await chair.keyboard.insertText(
      'Notice of the annual meeting\n\nAgenda\n\nResolution 1: Accounts\n\nResolution 2: Boats\n1. that the old four be sold\n2. that a new pair be bought',
    )
    for (const key of ['a', 'x', 'v']) await chair.keyboard.press(`Control+${key}`)
    const question = chair.getByRole('group', { name: 'Which lines begin an item?' })
    await question.waitFor()
    await lookAt(chair, 'paste-starts')
    for (const name of ['Resolution 1', 'Resolution 2', 'old four', 'new pair'])
      await scrollAndPress(question.getByRole('checkbox', { name }))
    await scrollAndPress(button(chair, 'Use these 2 items'))
    await lookAt(chair, 'paste-starts-used')
    await scrollAndPress(button(chair, 'Which lines begin an item?'))
    assert.equal(await question.getByRole('checkbox', { checked: true }).count(), 2)
    await scrollAndPress(button(chair, 'Use these 2 items'))
    await scrollAndPress(button(chair, 'Add 2 items'))
    await tickWords(chair, 'old four', 'new pair')
    await chair.getByRole('table', { name: 'Agenda' }).waitFor()
    const stored = await sql`select title, text from plenum.item where meeting_id = ${meeting.id} order by id`
    assert.deepEqual(stored.map(Object.values), [
      ['Resolution 1: Accounts', ''],
      ['Resolution 2: Boats', '1. that the old four be sold\n2. that a new pair be bought'],
    ])
  })

  test('a copied web page keeps its numbers and levels, and its struck words are named', async (t) => {
    const { chair } = await begin(t)
    await pasteFrom(chair, file('numbered-list.html'))
    await chair.getByRole('heading', { name: 'Check the agenda' }).waitFor()
    assert.deepEqual(
      (await chair.locator('.list-line').allTextContents()).map((row) => row.trim()),
      [
        '1 Apologies No vote',
        '2 Reports Report',
        '2.1 Chair Report',
        '2.2 Treasurer Report',
        '3 Subscriptions Motion',
        '4 Election of officers',
        '4.1 Chair Election',
        '4.2 Secretary Election',
        '5 Any other business No vote',
      ],
    )
    await press(button(chair, 'Back to the text'))
    assert.match(
      await pasteFrom(chair, file('struck.html')),
      /Juniors may vote, and the quorum is 12 members/,
    )
    await chair.getByText('struck out, and are left out: “not”, “20”.').waitFor()
    await lookAt(chair, 'paste-struck')
    const fromEditor = `<ol start=3><li><p>Roof</p></li><ol><li style="list-style-type:lower-alpha"><p>Tiles</p></li></ol>
      <li><p>Pond</p><p>It <b>leaks</b>.</p></li></ol>`
    assert.equal(await pasteFrom(chair, fromEditor), '3. Roof\n    a) Tiles\n4. Pond\n    It leaks.')
    await chair.getByText('struck out').waitFor({ state: 'detached' })

    const fromWord = `<p>1. Fee of £45<sup>1</sup> for 40 m<span style="vertical-align:super">2</span><span class=MsoCommentReference>[EL1]</span></p>
      <div style="mso-element:comment-list"><p class=MsoCommentText>Do not tell Bo.</p></div>`
    assert.equal(await pasteFrom(chair, fromWord), '1. Fee of £45¹ for 40 m²')
    assert.equal(await pasteFrom(chair, '<ol type=A><li>Roof<li>Pond</ol>'), 'A) Roof\nB) Pond')

    await chair.getByLabel('One item per line').fill(file('annex.txt'))
    await scrollAndPress(button(chair, 'Use these 4 items'))
    await chair.locator('.doubt.open strong', { hasText: 'Motion 1: That the subscription' }).waitFor()
  })
})
