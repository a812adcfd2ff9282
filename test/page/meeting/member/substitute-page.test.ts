import { test } from 'node:test'
import { houseRules } from '../../../support/assembly.ts'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium, openPage } from '../../../support/browser.ts'
import { assertInSight, smallPhone } from '../../../support/in-sight.ts'
import { give, openAsClerk } from '../../../support/officers.ts'
import { lookAt } from '../../../support/preparing.ts'

test('both phones say who has the place, until it is handed back', { skip: noChromium }, async (t) => {
  const club = await openAssociation(t, ['-rate', '0'])
  const [ada, bo, flo] = await club.addMembers([
    { name: 'Ada' },
    { name: 'Bo Ek' },
    { name: 'Flo Nye', entitled: false, isVoteless: true },
  ])
  const browser = await launchChromium()
  t.after(() => browser.close())
  const id = await club.schedule(ada)
  const { desk } = await openAsClerk(club, id)
  await give(desk, { type: 'rules', rules: houseRules }, { type: 'open' })
  const keys = await club.keys(id)
  const phoneOf = (member: number) =>
    openPage(t, browser, club.plenum, `/meeting/${id}/${keys.get(member)}`, { viewport: smallPhone })
  const [delegate, substitute] = [await phoneOf(bo), await phoneOf(flo)]
  const seat = (user: number, replaces: number) =>
    give(desk, { type: 'roll', user, entitled: true, replaces, confirmed: true })

  await seat(flo, bo)
  const notices = [
    delegate.getByText('Flo Nye has your place.'),
    substitute.getByText('You have the place of Bo Ek.'),
  ]
  await assertInSight(...notices)
  await lookAt(delegate, 'substitute-has-place')
  await lookAt(substitute, 'substitute-seated')

  await seat(bo, flo)
  for (const notice of notices) await notice.waitFor({ state: 'detached' })
})
