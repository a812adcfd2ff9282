import { useEffect, useReducer, useState } from 'preact/hooks'
import { serverPrefix } from '../kit/prefix.ts'
import { steadyNow } from '../kit/clock.ts'
import { loadPart } from '../kit/part.ts'
import { pagePath } from '../live/addresses.ts'
import { type Ballots, ballotsPrefix, keptVotes, type Seal, tellerKeys } from '../ballot-box/types.ts'
import * as hooks from '../live/hooks.ts'
import type * as part from '../meeting/parts/ballot.ts'
import { finishedCode, type Poll } from '../live/protocol.ts'
import { secondsLeft } from '../live/results.ts'
import type { State } from '../live/state.ts'
import { draftIn, dropDraft } from './draft.ts'

/** This browser's ballots by poll id. They outlive the view, because a ballot may still be on its way. */
const opened = new Map<number, Ballots>()
const listeners = new Set<() => void>()

/** Whether this browser has a member's ballot paper, and has not cast it. */
export const hasUnmarked = (poll: number, member: number): boolean =>
  opened.get(poll)?.paper(member).state === 'ready'

export const redrawSecretViews = (): void => listeners.forEach((listener) => listener())

/** Rerenders a view when papers, ballots or counts change. Returns a number that increases with each change. */
export function useSecretChanges(): number {
  const [changes, redraw] = useReducer((n: number) => n + 1, 0)
  useEffect(() => {
    const listener = (): void => redraw(null)
    listeners.add(listener)
    return () => listeners.delete(listener)
  }, [])
  return changes
}

/**
 * The id up to which polls are known to have ended. The absence of a poll is not enough: the server briefly reports
 * none whenever it reloads the meeting.
 */
export function lastEnded({ poll, result, phase }: State): number {
  if (phase.type === 'ended' && phase.code === finishedCode) return Number.MAX_SAFE_INTEGER
  return poll ? poll.id - 1 : (result?.id ?? 0)
}

/** Deletes teller keys and unsent marks from the browser once their vote has ended, and ballots once it has been recounted too. */
export function useSpentSecrets(state: State): void {
  const { vault } = hooks.useTools()
  const ended = lastEnded(state)
  // The last ballot's stamp arrives after the vote has ended.
  const changes = useSecretChanges()
  useEffect(() => {
    const uncounted = keptVotes(vault)
    for (const name of vault.names()) {
      const poll = Number(name.slice(ballotsPrefix.length))
      if (name.startsWith(ballotsPrefix) && poll <= ended && !uncounted.includes(poll))
        vault.write(name, null)
    }
    if ((draftIn(vault)?.poll ?? Infinity) <= ended) dropDraft(vault)
    if (vault.read(tellerKeys, { poll: Infinity }).poll <= ended) vault.write(tellerKeys, null)
  }, [ended, changes])
}

/** The address of the ballot list, which is published when the vote ends. */
export const listAddress = (poll: number): string => `${pagePath}/ballots/${poll}.json`

/** The address of what the record says of that list. */
export const rootAddress = (poll: number): string => `${pagePath}/roots/${poll}`

/** The address of the papers of a ranked election that has ended. */
export const bltAddress = (poll: number): string => `${pagePath}/ballots/${poll}.blt`

/** The address to which ballots are posted. */
export const urnAddress = (poll: number): string => `${serverPrefix() ?? ''}/ballot/${poll}`

/** Whether browser storage is unavailable, so that a reload would lose the paper. */
export function storesNothing(): boolean {
  try {
    localStorage.setItem('plenum:probe', '')
    localStorage.removeItem('plenum:probe')
    return false
  } catch {
    return true
  }
}

/** Returns the keys that seal a choice and those that the record announces, or undefined if the urn is not sealed. */
export function sealOf({ log }: State, { tellers, number = 0 }: Poll): Seal | undefined {
  return tellers && { tellers, announced: hooks.announcedKeys(log, 'tellerKey', number) }
}

/** Why this page asks for no paper. Only a wrong key is a sign of fraud. */
type Fault = 'wrongKey' | 'broken'

/** The current question's papers and ballots, once that part of the page is loaded. */
export function useBallots(state: State, poll: Poll): { ballots: Ballots | null; fault: Fault | null } {
  const { client, vault } = hooks.useTools()
  useSecretChanges()
  const [fault, setFault] = useState<Fault | null>(null)
  const { id, question, answers, key = '', stampKey = '', electors = 0, number = 0, election } = poll
  const { signers, tellers = [] } = poll
  const seal = sealOf(state, poll)
  // A paper names all its signers' keys, so wait until every key and its record line have arrived.
  const isComplete =
    !signers || (tellers.length === signers.length && (seal?.announced.length ?? 0) >= signers.length)
  const announced = isComplete ? (hooks.announcedKeys(state.log, 'papersKey', number).at(-1) ?? null) : null
  // A stamp proves something only if everybody knows its key.
  const stamps = hooks.announcedKeys(state.log, 'stampsKey', number).at(-1) ?? null
  useEffect(() => {
    if (stamps === null) return
    void loadPart<typeof part>('ballot', hooks).then(async ({ isNamedKey }) => {
      if (!(await isNamedKey(stampKey, stamps))) setFault('wrongKey')
    })
  }, [stampKey, stamps])
  useEffect(() => {
    if (announced === null || opened.has(id)) return
    void loadPart<typeof part>('ballot', hooks).then(async ({ openBallots, WrongKey }) => {
      const vote = {
        ...{ meeting: state.meeting?.id ?? 0, poll: id, number, question, answers, key, stampKey, electors },
        ...(election && { election }),
        ...(signers && { signers: tellers.flatMap(({ signs = [] }) => signs) }),
      }
      try {
        const ballots = await openBallots({
          vote,
          announced,
          vault,
          seal,
          urn: urnAddress(id),
          member: state.you?.id ?? 0,
          ask: (paper) => void client.give({ type: 'paper', ...paper }),
          changed: redrawSecretViews,
        })
        opened.set(id, ballots)
        redrawSecretViews()
      } catch (error) {
        setFault((known) => (error instanceof WrongKey ? 'wrongKey' : (known ?? 'broken')))
      }
    })
  }, [id, announced])
  const ballots = opened.get(id) ?? null
  useEffect(() => {
    for (const paper of state.papers) if (paper.poll === id) ballots?.drawn(paper)
  }, [ballots, state.papers])
  // The chair may end the vote early.
  useEffect(() => ballots?.hurry(secondsLeft(state.pollEndsAt, steadyNow())), [ballots, state.pollEndsAt])
  return { ballots, fault }
}
