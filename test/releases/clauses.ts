import type { Association } from '../support/association.ts'
import { motion, RealMeeting, subItems } from '../support/real-meeting.ts'
import { importList } from './settled.ts'

/** Leaves a meeting open whose clauses are carried, by questions without a purpose. Their motion is still to be put. */
export async function carryClauses(club: Association) {
  await importList(club)
  const { members } = await club.ok('GET', '/members')
  const meeting = new RealMeeting(
    club,
    Object.fromEntries(members.map(({ id, name }) => [name.split(' ')[0], id])),
  )
  await meeting.call([
    motion('Pond', 'We dig a pond.'),
    ...subItems(motion('Loan', 'We borrow 20,000.'), motion('Fish', 'We stock it.')),
  ])
  await meeting.open('Ada', 'Bo', 'Cy', 'Di', 'Ed', 'Fay', 'Gus')
  await meeting.hands('Loan', [5, 2, 0])
  await meeting.hands('Fish', [4, 3, 0])
  return { link: club.link, meeting: meeting.id }
}
