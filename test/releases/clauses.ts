import type { Association } from '../support/association.ts'
import { decisionsOf } from '../support/decisions.ts'
import { motion, RealMeeting, subItems } from '../support/real-meeting.ts'
import { importList } from './settled.ts'

async function meetingOf(club: Association): Promise<RealMeeting> {
  const { members } = await club.ok('GET', '/members')
  return new RealMeeting(club, Object.fromEntries(members.map(({ id, name }) => [name.split(' ')[0], id])))
}

/** Leaves a meeting open whose clauses are carried, by questions without a purpose. Their motion is still to be put. */
export async function carryClauses(club: Association) {
  await importList(club)
  const meeting = await meetingOf(club)
  await meeting.call([
    motion('Pond', 'We dig a pond.'),
    ...subItems(motion('Loan', 'We borrow 20,000.'), motion('Fish', 'We stock it.')),
  ])
  await meeting.open('Ada', 'Bo', 'Cy', 'Di', 'Ed', 'Fay', 'Gus')
  await meeting.hands('Loan', [5, 2, 0])
  await meeting.hands('Fish', [4, 3, 0])
  return { link: club.link, meeting: meeting.id }
}

const carried = [3, 1, 0]
const rejected = [1, 3, 0]

/** How each meeting differs from one that carries a sub-item, and then rejects its motion. */
const courses = {
  fell: {},
  fellInJointVote: { isJoint: true },
  hadRelation: { item: { relation: 'clause' } },
  hadPurpose: { terms: { purpose: 'clause' } },
  wasRejected: { onSubItem: rejected },
  wasRejectedLater: { again: rejected },
  motionCarried: { onMotion: carried },
}

/** Dismisses what "Needs you" says of earlier minutes, and finishes a meeting for each course. The dump is clauses-fallen-149. */
export async function finishSubItems(club: Association) {
  await decisionsOf(club)
  const { meeting: dismissed } = (await club.ok('GET', '/needs')).find(({ kind }) => kind === 'reread')
  await club.ok('DELETE', `/meetings/${dismissed}/rewording`)
  const meeting = await meetingOf(club)
  const meetings = {}
  for (const [name, course] of Object.entries(courses)) {
    const { item, terms, isJoint, again, onSubItem = carried, onMotion = rejected } = course
    await meeting.call([
      motion('Fee', 'The fee is 50.'),
      ...subItems(motion('Lower fee', 'The fee is 40.', item), motion('Day', 'It is due in May.')),
    ])
    await meeting.open('Ada', 'Bo', 'Cy', 'Di')
    if (isJoint) await meeting.hands('Fee', carried, { items: [2, 3], question: 'Both?' })
    else await meeting.hands('Lower fee', onSubItem, terms)
    if (again) await meeting.hands('Lower fee', again, { question: 'The fee is 40.' })
    await meeting.hands('Fee', onMotion)
    await meeting.finish()
    meetings[name] = meeting.id
  }
  return { link: club.link, meetings, decisions: await decisionsOf(club) }
}
