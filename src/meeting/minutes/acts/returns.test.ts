import { minutesOf } from '../../../../test/support/minutes-sample.ts'
import { like, testRows } from '../../../../test/support/rows.ts'
import { actsOfAbsence } from './returns.ts'

const [sample] = minutesOf().facts.polls
const at = (time: string): string => `2027-03-01T${time}:00.000Z`
const poll = { ...sample, id: 1, opened: at('19:00'), ended: at('19:05'), votes: [], electors: [] }
const absence = { member: 7, by: 'Ada', byId: 1, at: at('19:04'), polls: [1] }

/** Member 7 has no vote of their own, holds the proxy of member 8, and misses a vote that ends at 19:05. */
function actsWithProxy(given: string, ended: string | null) {
  const mandates = [{ principalId: 8, holderId: 7, given: at(given), ended: ended && at(ended) }]
  return actsOfAbsence({ attendance: [], polls: [poll], mandates }, absence)
}

const missed = [like({ kind: 'holderMissedWhileGone', member: 8, polls: [1] })]

testRows('somebody who has gone misses only the proxies that they hold at the end of a vote', actsWithProxy, [
  ['18:00', null, missed],
  ['18:00', '19:30', missed],
  ['18:00', '19:05', missed],
  ['18:00', '19:03', []],
  ['18:00', '18:30', []],
  ['19:05', null, missed],
  ['19:06', null, []],
])
