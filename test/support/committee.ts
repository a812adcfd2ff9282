import { motion, RealMeeting, report } from './real-meeting.ts'

const rules = { quorum: { at: 'opening', persons: 3, represented: false } }
const five = ['Ada', 'Bo', 'Cleo', 'Dag', 'Eli']

export const typedByCommittee = {
  name: 'Committee',
  place: 'the site hut',
  report: 'Treasurer’s report',
  funds: 'There is £4,120 in the bank. Five rents are unpaid.',
  task: 'Write to the five',
  leak: 'Water leak by plot 14',
  quotes: 'Eli has two quotes.\nNew pipe\t£340\nNew pipe and tap\t£410',
  resolution: 'The pipe is replaced for £340.',
  bonfires: 'Bonfires',
}

/** Holds a committee's ordinary meeting of four items, after one whose minutes it approves. */
export async function holdCommittee(t, terms = {}) {
  const typed = typedByCommittee
  const meeting = await RealMeeting.found(t, 6, 'Bo')
  const { club, ids } = meeting
  await meeting.call([], rules, { title: typed.name, when: '2026-12-08T19:30' })
  await meeting.open(...five)
  const earlier = await meeting.finish()

  const agenda = [report(typed.report), motion(typed.leak, typed.resolution), report(typed.bonfires)]
  await meeting.call(agenda, rules, { title: typed.name, place: typed.place })
  await club.ok('POST', `/meetings/${meeting.id}/approval`, { minutesOf: earlier.vote.id })
  const { data } = await meeting.desk.next('agenda', (one) => one.data.items.some(({ approves }) => approves))
  const approval = data.items.find(({ approves }) => approves).title
  await meeting.give({ type: 'visitor', name: 'Gus Moor' })
  await meeting.open(...five)
  await meeting.assent(approval)
  await meeting.take(typed.report, typed.funds)
  await meeting.give({ type: 'task', title: typed.task, user: ids.Dag, due: '2099-01-31' })
  await meeting.take(typed.leak, typed.quotes)
  await meeting.hands(typed.leak, [4, 1, 0], terms)
  await meeting.on(typed.bonfires, 'keepopen')
  return { meeting, earlier, approval, ...(await meeting.finish()) }
}
