// What the chair can do while a vote runs, and what the desk asks before it goes on without somebody.

import { isTimeUp } from '../../ballot/time-up.ts'
import { t } from '../../forms/terms/texts.ts'
import { steadyNow } from '../../kit/clock.ts'
import { isLastCall } from '../../live/log.ts'
import { draftOf } from '../../live/prepared.ts'
import type { Draft, Poll } from '../../live/protocol.ts'
import { isCountedDown, secondsLeft } from '../../live/results.ts'
import { isAsked, type State } from '../../live/state.ts'
import { countIn, mayConfirm } from '../hall/duties.ts'
import type { Action, Actions } from './actions.ts'
import { fewNamesOf, voterName } from './missing.ts'

const goingOnWithout = (names: readonly string[], count: number): string =>
  `${t('asleep.unlock')} ${t('asleep', { names: fewNamesOf(names, count) })}`

/** Puts a question. Where latecomers have no vote, that shuts out whoever is asleep, so the desk asks first. */
export function starting({ assembly, asleep }: State, terms: Draft): Pick<Action, 'give' | 'ask'> {
  const give = [{ type: 'newpoll', ...draftOf({ ...terms, awaitsSleepers: true }) } as const]
  if (assembly?.rules.latecomersVote || terms.kind === 'plain') return { give }
  // The server has yet to say who is asleep.
  if (!asleep) return {}
  if (!asleep.lost) return { give }
  const names = asleep.lost.people.map(({ name }) => name)
  const also = `${goingOnWithout(names, asleep.lost.count)} ${t('asleep.passed')}`
  return { give, ask: { title: 'ask.start', more: 'ask.startMore', yes: 'ask.startYes', also } }
}

/** Names the sleepers whose votes are missing. An open ballot box has no names. */
function aboutSleepers({ missing }: State, { id, phase, awaitsSleepers }: Poll): string[] {
  if (phase === 'urn') return [t('asleep.unlock')]
  if (missing?.poll !== id || missing.lost === 0) return []
  const names = missing.people.filter(({ connection }) => connection === 'lost').map(voterName)
  return [goingOnWithout(names, missing.lost), ...(awaitsSleepers ? [t('asleep.passed')] : [])]
}

export function atVote(state: State, running: Poll): Actions {
  const { id: poll, number = 0, phase, cast = 0, electors = 0, papers, hall, manner, bloc } = running
  const online = electors + (running.expected ?? 0) - (hall?.voters ?? 0)
  const abort: Action = {
    says: 'do.abort',
    give: [{ type: 'abortpoll', poll }],
    ask: { title: 'ask.abort', more: 'ask.abortMore', yes: 'do.abort' },
  }
  const extend = (minutes: number): Action => ({
    says: running.awaitsSleepers && isTimeUp(state) ? 'do.extendFromNow' : 'do.extend',
    values: { n: minutes },
    give: [{ type: 'extendpoll', poll, minutes }],
  })
  const hasClock = !manner && isCountedDown(secondsLeft(state.pollEndsAt, steadyNow()))
  const others = hasClock ? { beside: extend(1), links: [extend(5), abort] } : { links: [abort] }
  const sleepers = aboutSleepers(state, running)
  if (manner === 'assent') {
    const objected: Action = { says: 'do.objected', give: [{ type: 'abortpoll', poll }] }
    return {
      main: { says: bloc ? 'do.unopposed' : 'do.agreed', give: [{ type: 'adopt', poll }] },
      beside: objected,
      links: [],
    }
  }
  if (phase === 'papers') {
    const ask = {
      title: 'ask.openBox',
      more: 'ask.openBoxMore',
      yes: 'do.openBox',
      also: sleepers.join(' '),
    } as const
    const values = { n: online - (papers ?? 0) }
    return { main: { says: 'do.openBox', values, give: [{ type: 'openurn', poll }], ask }, links: [abort] }
  }
  if (phase === 'closed') {
    const ask = { title: 'ask.giveUp', more: 'ask.giveUpMore', yes: 'do.giveUp' } as const
    const giveUp: Action = { says: 'do.giveUp', give: [{ type: 'endpoll', poll, to: 'giveup' }], ask }
    return { main: { says: 'wait.key' }, beside: extend(1), links: [giveUp] }
  }
  if (hall && !hall.isConfirmed) {
    const entered = countIn(state)?.entered
    const version = entered && mayConfirm(state, entered) && entered.version
    const main: Action = version
      ? { says: 'do.confirmCount', give: [{ type: 'confirmcount', poll, version }] }
      : { says: 'wait.hall' }
    return { main, ...others }
  }
  if (phase === 'urn' && isLastCall(state.log, number)) return { main: { says: 'wait.ballots' }, ...others }
  const more = phase === 'urn' ? 'ask.countSecret' : isAsked(state) ? 'ask.countYours' : 'ask.countMore'
  const n = (papers ?? online) - (cast - (hall?.cast ?? 0))
  const { at, waiting = [] } = state.hall.booth ?? {}
  const names = [...(at ? [at] : []), ...waiting].map(({ name }) => name)
  const booth = names.length > 0 ? [t('ask.countBooth', { n: names.length, names: t.list(names) })] : []
  const also = [...booth, ...sleepers].join(' ')
  return {
    main: {
      ...{ says: 'do.count', values: { n }, give: [{ type: 'endpoll', poll, to: 'count' }] },
      ...(n > 0 && { ask: { title: 'ask.count', more, yes: 'do.count', also } }),
    },
    ...others,
  }
}
