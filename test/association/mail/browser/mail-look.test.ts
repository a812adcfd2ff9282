import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { overHalfOfAll } from '../../../../src/meeting/long/presets.ts'
import { mailOrganisers } from '../../../../src/secretariat/memos.ts'
import { usualRules } from '../../../../src/meeting/voting/usual-rules.ts'
import { completeLanguages } from '../../../../src/texts/languages.ts'
import { openAssociation } from '../../../support/association.ts'
import { assertAccessible, launchChromium, noChromium, picture } from '../../../support/browser.ts'
import { makeElection, tellersOf } from '../../../support/election.ts'
import { assertInSight, smallPhone } from '../../../support/in-sight.ts'
import { election, inHours, makeLongVote, motion } from '../../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../../support/mail-server.ts'

test(
  'mails fit a phone with their one button in sight, light and dark, and load nothing',
  { skip: noChromium },
  async (t) => {
    const club = await openAssociation({ after }, [], trustingMail)
    const [smtp, browser] = [await openMailServer(t), await launchChromium()]
    after(() => browser.close())
    const [chair, bo, cy] = await club.addMembers([
      { name: 'Ada Müller' },
      { name: 'Bo Lind', email: 'bo@example.org' },
      ...['Cy', 'Di', 'Ed', 'Flo', 'Gus'].map((name) => ({ name })),
    ])
    await club.ok('PUT', '/mail', smtp.settings)
    const page = await browser.newPage({ viewport: smallPhone })
    const requests: string[] = []
    page.on('request', (request) => requests.push(request.url()))

    async function see(name: string): Promise<void> {
      await page.setContent((await smtp.has(1)).shift()!.html)
      await assertInSight(page.locator('a[style*=background]'))
      assert.equal(await page.evaluate('document.scrollingElement.scrollWidth'), smallPhone.width, name)
      for (const colorScheme of ['dark', 'light'] as const) {
        await page.emulateMedia({ colorScheme })
        await picture(page, `mail-${name}-${colorScheme}`, true)
      }
    }
    async function invite(id: number, name: string): Promise<void> {
      await club.ok('POST', `/meetings/${id}/invitations/mails`, { whom: { member: bo } })
      await see(name)
    }

    const title = 'Repair the roof for £1,450'
    const plan = { text: 'The quote is attached. Work would begin in May.' }
    const vote = await makeLongVote(club, {
      chair,
      meeting: { title },
      questions: [motion(title)],
      plan,
      terms: { majority: overHalfOfAll, hasComments: true },
    })
    for (const language of [...completeLanguages.filter((one) => one !== 'en'), 'en']) {
      await club.ok('PUT', '/association', { name: 'History Society', language, zone: 'Europe/London' })
      await invite(vote.id, `vote-${language}`)
    }
    await club.db.sql`update plenum.organiser set email = 'olga@example.org'`
    await mailOrganisers(club.db.sql, null, '', { text: 'signIn' })
    await see('memo')
    await club.db.sql`update plenum.organiser set email = null`
    await vote.cast(bo, 0)
    await see('receipt')
    await vote.desk('notice', { text: 'The price includes VAT.' })
    await see('incident')
    await vote.as(cy, 'comment', { text: 'Did we get a second quote?' })
    await club.db.sql`update plenum.post set due_at = now() where kind = 'comments'`
    await see('comments')
    await club.request(
      'POST',
      '/join?lost',
      { 'content-type': 'application/x-www-form-urlencoded' },
      Buffer.from('address=bo@example.org'),
    )
    await see('links')
    await vote.end()
    await see('result')

    const call = await makeLongVote(club, {
      chair,
      meeting: { title: 'Election of officers' },
      questions: [
        { ...election('Treasurer'), nominees: [{ member: bo, name: 'Bo Lind' }] },
        motion('Raise the fee to £25'),
      ],
      plan: { nominationsUntil: `${inHours(23)}:00Z` },
      phase: 'waiting',
    })
    await see('nominated')
    await invite(call.id, 'nominations')
    await (await makeLongVote(club, { chair })).desk('calloff', { reason: 'The date was wrong.' })
    await see('called-off')
    await makeElection(club, { chair, keys: tellersOf([bo, cy], 1) })
    await see('teller')

    const meeting = await club.schedule(chair, { place: 'Village hall', call: 'https://example.org/call' })
    const rules = { ...usualRules, motionDays: 14, mandates: { ...usualRules.mandates, allowed: true } }
    await club.db
      .sql`update plenum.assembly set rules = ${JSON.stringify(rules)}::text::jsonb where meeting_id = ${meeting}`
    await club.ok('POST', `/meetings/${meeting}/papers?name=Accounts.pdf`, Buffer.from('%PDF-1.4'))
    await invite(meeting, 'meeting')
    assert.deepEqual(requests, [])
    // Axe takes a page without a background to be white, so this paints the one that a mail program would.
    await page.addStyleTag({ content: 'html { background: Canvas }' })
    await assertAccessible(page, 'invitation')
  },
)
