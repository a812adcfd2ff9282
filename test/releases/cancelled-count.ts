import type { Association } from '../support/association.ts'
import { election, RealMeeting } from '../support/real-meeting.ts'

/** Leaves a meeting open at an office whose demanded count was cancelled. 0.10.0 let its declaration stand. */
export async function cancelCount(club: Association) {
  const meeting = await RealMeeting.foundIn(club, 5, 'Olga')
  await meeting.call([election('Treasurer')])
  await meeting.open('Ada', 'Bo', 'Cleo')
  const terms = { kind: 'election', answers: ['Gus'], election: { method: 'each', seats: 1 } }
  await meeting.declare('Treasurer', { result: 'elected', winners: [0] }, terms)
  const { id: poll } = meeting.desk.frames.findLast(({ type }) => type === 'pollend').data
  await meeting.give({ type: 'demandcount', poll, name: 'Bo' })
  await meeting.put('Treasurer', { ...terms, manner: 'hands' }, () => meeting.give({ type: 'abortpoll' }))
  return {
    link: club.link,
    meeting: meeting.id,
    chair: meeting.ids.Ada,
    outcome: meeting.item('Treasurer').outcome,
  }
}
