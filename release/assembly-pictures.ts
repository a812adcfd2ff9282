import type { Page } from 'playwright-core'
import { presets } from '../src/meeting/assembly/presets.ts'
import type { SampleMeeting } from '../src/meeting/rehearsal/association.ts'
import { ask } from '../test/support/assembly.ts'
import { join, type Member } from '../test/support/meeting-client.ts'
import type { Plenum } from '../test/support/server.ts'

/** The setup for screenshots: a server with a meeting, and a browser. */
export type Studio = {
  plenum: Plenum
  meeting: SampleMeeting
  open: (path: string, viewport?: { width: number; height: number }) => Promise<Page>
  take: (page: Page, name: string) => Promise<void>
}

const question = 'Shall the fee be 15 euros from next year on?'
const agenda = [
  { title: 'Report of the board', kind: 'report' },
  { title: 'Accounts', kind: 'report' },
  { title: 'Membership fee', kind: 'motion', mover: 'José Núñez', text: 'The fee is 15 euros a year.' },
  { title: 'Election of the board', kind: 'election' },
  { title: 'Any other business', kind: 'other' },
]
const draft = { kind: 'motion', question, minutes: 5 }

/** The pictures for docs/chair/assembly.md: a meeting of the sample association that decides by rules. */
export async function takeAssembly({ plenum, meeting, open, take }: Studio): Promise<void> {
  const key = (index: number): string => meeting.members[index]?.key ?? ''
  const joinAs = (index: number): Promise<Member> =>
    join(plenum, meeting.id, key(index), { protocols: ['plenum.v1'] })
  const give = async (member: Member, ...commands: object[]): Promise<void> => {
    for (const command of commands) {
      const answer = await ask(member, command)
      if (answer !== 'done') throw new Error(`${JSON.stringify(command)}: ${answer}`)
    }
  }
  const present = await Promise.all([0, 1, 2, 3, 4, 5, 6].map(joinAs))
  const [chair, secretary, ...others] = present as [Member, Member, ...Member[]]
  await give(
    chair,
    { type: 'rules', rules: presets.pgeu },
    { type: 'appoint', user: meeting.members[1]?.memberId, role: 'secretary' },
    ...agenda.map((item) => ({ type: 'item', ...item })),
    { type: 'item', item: 3, draft },
  )
  const member = await open(`/meeting/${meeting.id}/${key(9)}`)
  await member.getByText('Connected', { exact: true }).waitFor()
  await give(chair, { type: 'open' }, { type: 'goto', item: 1 }, { type: 'goto', item: 2 })
  await give(secretary, { type: 'item', item: 2, notes: 'The auditors have no remarks.' })
  await give(
    chair,
    { type: 'goto', item: 3 },
    { type: 'enqueue', user: meeting.members[3]?.memberId },
    { type: 'call' },
  )
  for (const one of others.slice(2, 4)) await give(one, { type: 'raise' })
  const screen = await open(`/meeting/${meeting.id}/${key(10)}/hall`, { width: 1160, height: 652 })
  // A member who returns from a lost connection appears in the record only once.
  chair.ws.terminate()
  const desk = await open(`/meeting/${meeting.id}/${key(0)}`, { width: 1160, height: 900 })
  const clickAndConfirm = async (button: string, yes: string): Promise<void> => {
    await desk.getByRole('button', { name: button }).click()
    await desk.getByRole('dialog').getByRole('button', { name: yes, exact: true, disabled: false }).click()
  }
  await desk.getByRole('tab', { name: 'Chair’s desk' }).click()
  await desk.getByRole('heading', { name: 'Agenda' }).evaluate((heading) => heading.scrollIntoView())
  await take(desk, 'assembly-desk')

  await desk.getByRole('button', { name: 'Put it to the vote: “Membership fee”' }).click()
  await member.getByRole('radio', { name: /^Yes/ }).check()
  for (const [index, one] of [secretary, ...others.slice(0, 4)].entries())
    await give(one, { type: 'vote', question, vote: index === 3 ? 1 : 0 })
  await take(member, 'assembly-member')
  await screen.getByText(question).first().waitFor()
  await take(screen, 'assembly-screen')

  await clickAndConfirm('End and count …', 'End and count')
  await clickAndConfirm('Finish the meeting …', 'Finish the meeting')
  await desk.getByRole('link', { name: 'Minutes' }).waitFor()
  await take(await open(`/meeting/${meeting.id}/${key(9)}/minutes`), 'assembly-minutes')
  for (const { ws } of present) ws.close()
}
