// Tables of short meetings, played by the pure rules. A step is a frame of the chair, or of the member `as`, or a function.
import assert from 'node:assert/strict'
import { sameQuestionMs } from '../../src/meeting/voting/repeat.ts'
import { houseRules } from './assembly.ts'
import { PureMeeting } from './pure-meeting.ts'
import { like, testRows } from './rows.ts'
import { attendeeOf } from './view.ts'

export const open = { type: 'open' }
export const rules = (changes) => ({
  type: 'rules',
  rules: { ...houseRules, quorum: null, secretVotes: true, ...changes },
})
export const proxyRules = (changes) => rules({ mandates: { ...houseRules.mandates, ...changes } })
export const proxy = (principal, holder, more?) => ({ type: 'mandate', principal, holder, ...more })
export const checkIn = (user, way: string | null = 'paper', more?) => ({
  type: 'checkin',
  user,
  way,
  ...more,
})
export const appoint = (user, role, appointed = true) => ({ type: 'appoint', user, role, appointed })
export const motion = (title, more?) => ({
  type: 'item',
  kind: 'motion',
  title,
  text: `We ${title}.`,
  ...more,
})
export const edit = (item, fields) => ({ type: 'item', item, ...fields })
export const goTo = (item) => ({ type: 'goto', item })
export const annul = (poll) => ({ type: 'annul', poll, reason: 'Slip' })
export const put = (terms?) => ({ type: 'newpoll', kind: 'motion', question: 'Q', minutes: 5, ...terms })
export const vote = (as, answer, member = as) => ({
  type: 'vote',
  as,
  question: 'Q',
  vote: answer,
  for: member,
})
export const come =
  (...members) =>
  (meeting) =>
    members.forEach((member) => meeting.come(member))
export const restart = (meeting) => meeting.reload()

/** A whole vote, in which the first members give these answers. */
export const hold = (terms, ...answers) => [
  put(terms),
  ...answers.map((answer, n) => vote(n + 1, answer)),
  (meeting) => {
    if (meeting.view.poll) assert.equal(meeting.ask(1, { type: 'endpoll' }), 'done')
    meeting.wait(sameQuestionMs)
  },
]

/** Members 1 to 9 are on the roll, and their numbers are their shares. Ada (the chair), Bob and Eve are online. */
function play(steps) {
  const meeting = new PureMeeting(
    [1, 2, 3, 4, 5, 6, 7, 8, 9].map((id) => [id, attendeeOf(id).name, false, String(id)]),
  )
  let answer = 'done'
  let logged = 0
  for (const step of [come(1, 2, 3), rules({}), steps].flat(Infinity)) {
    assert.ok(answer === 'done', `a step before the last was refused: ${answer}`)
    logged = meeting.log.length
    if (typeof step === 'function') step(meeting)
    else {
      const { as = 1, ...frame } = step
      answer = meeting.ask(as, frame)
    }
  }
  const writes = meeting.log.slice(logged).filter((entry) => entry.lines)
  return { meeting, answer, writes }
}

/** What a row can check. `writes` and `lines` are those of its last step, and `items` is what the chair has been told. */
function stateAfter(steps) {
  const { meeting, answer, writes } = play(steps)
  const { poll, result, assembly } = meeting.view
  const lines = writes.flatMap((write) => write.lines)
  return {
    ...{ meeting, answer, writes, poll, result },
    codes: lines.map(({ code }) => code),
    lines: Object.fromEntries(lines.map(({ code, values }) => [code, values])),
    items: meeting.agenda,
    agenda: assembly.parts.agenda,
    standing: [...assembly.decided.keys()],
  }
}

/** A row has the steps after `start`. It ends with the answer to the last one, or with a part of the state that it leaves. */
export function testMeetings(title: string, start, rows, observeMore = (_state) => ({})): void {
  const observe = (...steps) => {
    const state = stateAfter([start, steps])
    return { ...state, ...observeMore(state) }
  }
  const expecting = (last) => like(typeof last === 'string' ? { answer: last } : { answer: 'done', ...last })
  testRows(
    title,
    observe,
    rows.map((row) => [...row.slice(0, -1), expecting(row.at(-1))]),
  )
}

/** Expects these fields of an item. */
export const item = (id, fields) => ({ items: like({ [id]: like(fields) }) })
