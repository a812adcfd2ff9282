import assert from 'node:assert/strict'
import { test } from 'node:test'
import { prepareMeeting } from '../../support/advance.ts'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium, openPage, picture } from '../../support/browser.ts'
import { makeElection } from '../../support/election.ts'
import { button, press } from '../../support/in-sight.ts'
import { makeLongVote } from '../../support/long-vote.ts'
import { backUp, restore } from '../../support/restore.ts'

async function shows(page, words: RegExp, name: string): Promise<void> {
  await page.getByText(words).first().waitFor()
  for (const [width, height] of [
    [1280, 720],
    [360, 660],
  ]) {
    await page.setViewportSize({ width, height })
    await picture(page, `restored-${name}-${width}`)
  }
}

test(
  'an organiser confirms a restored server, and ends a vote without its key',
  { skip: noChromium },
  async (t) => {
    const club = await openAssociation(t)
    await club.ok('PUT', '/association', { name: 'Rowing club', language: 'en', zone: 'UTC' })
    const [chair, ben] = await club.addMembers([{ name: 'Ada' }, { name: 'Ben' }])
    const open = await makeLongVote(club, { chair })
    const draft = await makeLongVote(club, { chair, phase: 'draft' })
    const { vote: secret } = await makeElection(club, { chair })
    await open.cast(ben, 0)
    await restore(club, await backUp(club, 'organiser'))
    const browser = await launchChromium()
    const member = await openPage(t, browser, club.plenum, `${await open.pathOf(ben)}/vote`, {
      mayComplain: /status of (503|404)/,
    })
    const page = await club.visit(t, browser, `vote/${secret.id}`)
    t.after(() => browser.close())
    const dialog = page.getByRole('dialog').or(page.getByRole('alertdialog'))

    await shows(member, /restored copy/, 'member-copy')
    await shows(page, /sends no e-mail/, 'copy')
    await press(button(page, 'This is the real server'))
    await shows(page, /stopped permanently/, 'question')
    await press(button(dialog, 'This is the real server'))
    await shows(page, /Links that were replaced.*supplements/, 'reminder')
    await press(button(page, 'I have checked this'))
    await page.getByText('After the restore').waitFor({ state: 'detached' })

    await member.reload()
    await shows(member, /check what is stored/, 'member-check')
    await member.goto(`${club.origin}${await secret.pathOf(ben)}/vote`)
    await shows(member, /cannot go on/, 'member-keyless')
    await member.goto(`${club.origin}/join/${open.id}/lost`)
    await shows(member, /Links made between/, 'member-lost')
    await shows(page, /own backups have the key/, 'keyless')
    await press(button(page, 'Call the vote off'))
    await dialog.getByRole('textbox').fill('The key is lost')
    await press(button(dialog, 'Call the vote off'))
    await secret.reaches('over')
    assert.equal((await secret.desk()).calledOff, 'The key is lost')

    await page.setViewportSize({ width: 1280, height: 720 })
    await page.goto(`${club.origin}/organise#vote/${draft.id}`)
    await press(button(page, 'Send by letter'))
    await shows(page, /sends no backups elsewhere/, 'risk')

    const { id } = await prepareMeeting(club, { chair })
    await page.goto(`${club.origin}/organise#meeting/${id}/invitations`)
    await page.getByRole('heading', { name: 'Annual meeting' }).waitFor()
    await shows(page, /sends no backups elsewhere/, 'risk-advance')
    // The first hook kills the server, which would fail the requests that are still under way.
    await Promise.all([page.close(), member.close()])
  },
)
