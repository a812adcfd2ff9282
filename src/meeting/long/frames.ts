// A long vote in the frames of a meeting. A question's id is that of its item.

import type { Format } from '../../hub/subscriber.ts'
import { whereToVote } from '../parts/ballot/state.ts'
import type { MeetingState } from '../model/view.ts'
import {
  eventFrame,
  messagesFrame,
  noPollFrame,
  statusFrame,
  usersFrame,
  welcomeFrame,
} from '../commands/protocol.ts'
import type { Credential } from '../commands/attendance.ts'
import type { VoteData } from './data.ts'
import { type Phase, phaseHas } from '../voting/phase-kinds.ts'

export type Server = Omit<Parameters<typeof welcomeFrame>[2], 'now'>

const states: Readonly<Record<Phase, MeetingState>> = {
  ...{ draft: 'pending', waiting: 'pending', open: 'open' },
  ...{ collecting: 'open', interrupted: 'open', counting: 'open', counted: 'open', over: 'finished' },
}

function pollFrames({ phase, questions, results, now, until, terms }: VoteData, format: Format): Buffer[] {
  if (format === 'v1' && results)
    return questions.flatMap(({ item, question, answers, kind, roles, majority, election }) => {
      const { outcome } = results.find((one) => one.item === item) ?? {}
      if (!outcome) return []
      const result = { id: item, question, answers, tally: outcome.tally, ending: 'time', outcome }
      return [eventFrame('pollend', { ...result, kind, roles, majority, election })]
    })
  if (!phaseHas(phase, 'takesAnswers')) return [noPollFrame]
  return questions.map(({ item, question, answers, kind, roles, majority, election }) => {
    if (format === 'v1') {
      const poll = { id: item, closesAt: Date.parse(until), now: Date.parse(now), question, answers }
      const mode = terms.names === 'secret' ? 'secret' : 'hidden'
      return eventFrame('poll', { ...poll, tally: null, voted: null, kind, mode, roles, majority, election })
    }
    const shown = election || terms.names === 'secret' ? [whereToVote] : answers
    return eventFrame('poll', { question, answers: shown, tally: shown.map(() => 0), voted: null })
  })
}

const stateFrames = (data: VoteData, format: Format): Buffer[] => [
  statusFrame({ state: states[data.phase] }),
  ...pollFrames(data, format),
]

/** What a client is sent after a change. */
export const news = (data: VoteData, format: Format): Buffer[] => [
  ...(format === 'v1' ? [eventFrame('longvote', data)] : []),
  ...stateFrames(data, format),
]

export function greeting(data: VoteData, you: Credential, server: Server, format: Format): Buffer[] {
  const view = { attendees: new Map([[you.id, you]]), poll: null, result: null }
  const meeting = {
    id: data.meeting,
    name: data.title,
    state: states[data.phase],
    admins: you.admin ? [you.id] : [],
  }
  const hello = { ...server, now: Date.parse(data.now) }
  return [
    ...(format === 'v1' ? [eventFrame('longvote', data), welcomeFrame(view, you.id, hello, meeting)] : []),
    usersFrame([you])[format],
    ...stateFrames(data, format),
    messagesFrame(''),
  ]
}
