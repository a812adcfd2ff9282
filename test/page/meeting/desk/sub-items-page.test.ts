import { suite, test } from 'node:test'
import { noChromium, openPage, picture, servePages, visit } from '../../../support/browser.ts'
import { atDesk, castAll, goOn, mainButton } from '../../../support/desk-page.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { lookAt, scrollAndPress } from '../../../support/preparing.ts'
import { secretRules } from '../../../support/secret-vote.ts'

const motion = (title: string, text: string) => ({ title, text, kind: 'motion', level: 2 })
const rules = { type: 'rules', rules: secretRules }
const underWay = [{ type: 'open' }, { type: 'goto', item: 1 }]

suite('sub-items at the desk', { skip: noChromium }, async () => {
  const served = await servePages(() => ['-rate', '0'])

  test('a pasted agenda keeps its levels, and an item’s form adds to them', async (t) => {
    const { chair } = await atDesk(t, served, [rules])
    await press(button(chair, 'Add items').first())
    await chair.getByLabel(/^One item per line/).fill('1. Finance\na. Accounts\nb. Budget\n2. The pontoon')
    await lookAt(chair, 'sub-items-paste')
    await goOn(chair, 'Add 4 items')
    await scrollAndPress(button(chair.getByRole('table'), '1.2 Budget'))
    await scrollAndPress(button(chair, 'Add a sub-item'))
    await chair.getByLabel('Title').fill('The bar')
    await goOn(chair, 'Save the item')
    await chair.getByLabel('Sub-item of', { exact: true }).selectOption('4')
    await lookAt(chair, 'sub-items-item')
    await goOn(chair, 'Save the item')
    await button(chair, '2.1.1 The bar').first().waitFor()
  })

  test('the chair adds one, takes some together, and lets the meeting choose among the rest', async (t) => {
    const items = [
      { title: 'Shelves' },
      motion('Buy', 'We buy shelves.'),
      motion('Oil', 'We oil them.'),
      motion('Hall', 'They go into the hall.'),
    ]
    const { meeting, members, chair } = await atDesk(t, served, [
      rules,
      { type: 'items', items },
      ...underWay,
    ])
    const voter = await visit(t, served.browser, served.plenum, meeting, 6, { viewport: smallPhone })
    const screen = await openPage(
      t,
      served.browser,
      served.plenum,
      `/meeting/${meeting.id}/${meeting.key(0)}/hall`,
      { viewport: laptop },
    )
    const carry = async (question: RegExp): Promise<void> => {
      await castAll(members, question, [0, 0, 0, 0, 0])
      await goOn(chair, /count/i)
      await press(chair.getByRole('dialog').getByRole('button', { name: /count/i, disabled: false }))
    }
    await scrollAndPress(chair.getByText('More actions'))
    await scrollAndPress(button(chair, 'Add a sub-item'))
    await chair.getByLabel('Title').fill('Attic')
    await chair.getByLabel('Wording of the motion').fill('They go into the attic.')
    await lookAt(chair, 'sub-items-add')
    await press(button(chair, 'Save the item'))
    await assertInSight(voter.getByText('1.4 Attic').first(), screen.getByText('1.4 Attic'))
    await picture(screen, 'sub-items-screen')
    await lookAt(chair, 'sub-items-desk')
    await scrollAndPress(button(chair, 'Take sub-items together'))
    for (const name of ['1.3 Hall', '1.4 Attic']) await press(chair.getByRole('checkbox', { name }))
    await lookAt(chair, 'sub-items-review')
    await goOn(chair, 'Start the vote')
    await assertInSight(voter.getByText(/^1.1 Buy: We buy shelves.\s1.2 Oil: We oil them.$/).first())
    await picture(voter, 'sub-items-ballot-phone')
    await carry(/several/)
    await mainButton(chair, 'Next: Hall').waitFor()
    await scrollAndPress(chair.getByText('More actions'))
    await scrollAndPress(button(chair, 'Choose among the sub-items'))
    await goOn(chair, 'Start the vote')
    await assertInSight(voter.getByText(/into the hall.\s1.4 Attic: They go into the attic/).first())
    await carry(/which/)
    await assertInSight(button(chair, '1.3 Hall done'), button(chair, '1.4 Attic done'))
  })

  test('a list of recommendations leaves out what is advised against, and the ballot has each', async (t) => {
    const items = [{ title: 'List' }, motion('Bus', 'We buy a bus.'), motion('Tent', 'We buy a tent.')]
    const advice = (item, recommends) => ({ type: 'item', item, recommends, recommendedBy: 'the committee' })
    const { meeting, chair } = await atDesk(t, served, [
      rules,
      { type: 'items', items },
      advice(2, 'reject'),
      advice(3, 'refer'),
      ...underWay,
    ])
    const voter = await visit(t, served.browser, served.plenum, meeting, 6, { viewport: smallPhone })
    await scrollAndPress(chair.getByText('More actions'))
    await scrollAndPress(button(chair, 'Take sub-items together'))
    await assertInSight(chair.getByText('Tick at least one.'))
    await lookAt(chair, 'sub-items-advised')
    for (const name of [/1.1 Bus.*reject the motion/, /1.2 Tent.*refer the motion/])
      await press(chair.getByRole('checkbox', { name, checked: false }))
    await goOn(chair, 'Start the vote')
    await assertInSight(
      voter.getByText(/a bus.\s\(Recommendation of the committee: reject.*\s1.2 Tent.*\s.*: refer/).first(),
    )
    await picture(voter, 'sub-items-advised-phone')
  })

  test('the chair types who proposed and seconded a nominee', async (t) => {
    const { member, chair } = await atDesk(t, served, [
      rules,
      { type: 'item', title: 'Bosun', kind: 'election' },
      ...underWay,
      { type: 'stand', item: 1, name: 'Eli' },
    ])
    await press(chair.getByText('Who proposed and seconded'))
    await chair.getByLabel('Proposed by').fill('Fay')
    await chair.getByLabel('Seconded by').fill('Gus')
    // axe takes what has scrolled behind the desk's foot for a small target.
    await chair.getByText('Notes for the minutes', { exact: true }).scrollIntoViewIfNeeded()
    await lookAt(chair, 'sub-items-backers')
    await scrollAndPress(button(chair, 'Add to the minutes'))
    await member.next('message', ({ data }) => /Gus seconded Eli/.test(data.message))
    await chair.getByText('Recorded for Eli.').waitFor()
  })
})
