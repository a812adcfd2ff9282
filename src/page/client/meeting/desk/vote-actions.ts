// What the chair can do while a vote runs, and what the desk asks before it goes on without somebody.

import { isTimeUp } from '../../ballot/time-up.ts'
import { t } from '../../forms/terms/texts.ts'
import { steadyNow } from '../../kit/clock.ts'
import type { SilentPeople } from '../../live/assembly/protocol.ts'
import { isLastCall } from '../../live/log.ts'
import { draftOf } from '../../live/prepared.ts'
import type { Draft, Poll } from '../../live/protocol.ts'
import { isCountedDown, secondsLeft } from '../../live/results.ts'
import type { State } from '../../live/state.ts'
import { countIn, mayConfirm } from '../hall/duties.ts'
import type { Action, Actions } from './actions.ts'

/** Puts a question. Where latecomers have no vote, that shuts out whoever is asleep, so the desk asks first. */
export function starting({ assembly, asleep }: State, terms: Draft): Pick<Action, 'give' | 'ask'> {
  const give = [{ type: 'newpoll', ...draftOf({ ...terms, gone: [] }) } as const]
  if (terms.kind === 'plain') return { give }
  if (asleep?.unsure && terms.manner === 'assent') return {}
  if (assembly?.rules.latecomersVote) return { give }
  // The server has yet to say who is asleep.
  if (!asleep) return {}
  if (!asleep.lost) return { give }
  const skips = asleep.lost.persons
  return { give, ask: { title: 'ask.start', more: 'ask.startMore', yes: 'ask.startYes', skips } }
}

/** The chair is asked who has gone only if the result could depend on it. */
function confirming(poll: number, version: number, silent: SilentPeople | undefined): Action {
  const give = [{ type: 'confirmcount', poll, version, gone: [] }] as const
  if (!silent) return { says: 'do.confirmCount', give }
  const skips = { count: 0, people: [], silent }
  return {
    says: 'do.confirmCount',
    give,
    ask: { title: 'ask.confirm', more: 'ask.confirmMore', yes: 'do.confirmCount', skips },
  }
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
    says: isTimeUp(state) ? 'do.extendFromNow' : 'do.extend',
    values: { n: minutes },
    give: [{ type: 'extendpoll', poll, minutes }],
  })
  const hasClock = !manner && isCountedDown(secondsLeft(state.pollEndsAt, steadyNow()))
  const others = hasClock ? { beside: extend(1), links: [extend(5), abort] } : { links: [abort] }
  // An open ballot box has no names.
  const missing = state.missing?.poll === poll && phase !== 'urn' ? state.missing : null
  const skips = missing && { ...missing.persons, ...(missing.silent && { silent: missing.silent }) }
  if (manner === 'assent') {
    const objected: Action = { says: 'do.objected', give: [{ type: 'abortpoll', poll }] }
    return {
      main: { says: bloc ? 'do.unopposed' : 'do.agreed', give: [{ type: 'adopt', poll }] },
      beside: objected,
      links: [],
    }
  }
  if (phase === 'papers') {
    const ask = { title: 'ask.openBox', more: 'ask.openBoxMore', yes: 'do.openBox', skips } as const
    const values = { n: online - (papers ?? 0) }
    const give = [{ type: 'openurn', poll, gone: [] }] as const
    return { main: { says: 'do.openBox', values, give, ask }, links: [abort] }
  }
  if (phase === 'closed') {
    const ask = { title: 'ask.giveUp', more: 'ask.giveUpMore', yes: 'do.giveUp' } as const
    const giveUp: Action = { says: 'do.giveUp', give: [{ type: 'endpoll', poll, to: 'giveup' }], ask }
    return { main: { says: 'wait.key' }, beside: extend(1), links: [giveUp] }
  }
  if (hall && !hall.isConfirmed) {
    const { entered, silent } = countIn(state) ?? {}
    const version = entered && mayConfirm(state, entered) && entered.version
    const main: Action = version ? confirming(poll, version, silent) : { says: 'wait.hall' }
    return { main, ...others }
  }
  if (phase === 'urn' && isLastCall(state.log, number)) return { main: { says: 'wait.ballots' }, ...others }
  const more = phase === 'urn' ? 'ask.countSecret' : 'ask.countMore'
  const n = (papers ?? online) - (cast - (hall?.cast ?? 0))
  const { at, waiting = [] } = state.hall.booth ?? {}
  const names = [...(at ? [at] : []), ...waiting].map(({ name }) => name)
  const booth = names.length > 0 ? [t('ask.countBooth', { n: names.length, names: t.list(names) })] : []
  const also = [...booth, ...(phase === 'urn' ? [t('voting.callVoters')] : [])].join(' ')
  return {
    main: {
      ...{ says: 'do.count', values: { n }, give: [{ type: 'endpoll', poll, to: 'count', gone: [] }] },
      ...(n > 0 && { ask: { title: 'ask.count', more, yes: 'do.count', also, skips } }),
    },
    ...others,
  }
}
