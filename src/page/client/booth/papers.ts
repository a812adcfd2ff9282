import { useEffect, useReducer, useRef, useState } from 'preact/hooks'
import { loadPart } from '../kit/part.ts'
import { ballotsPrefix, isOfSecretVote } from '../ballot-box/types.ts'
import * as hooks from '../live/hooks.ts'
import type { State } from '../live/state.ts'
import { lastEnded, urnAddress } from '../ballot/secret.ts'
import type * as part from './parts/ballot.ts'

/**
 * The secret papers of all who vote at the booth. They are drawn before the urn opens, and wait unmarked for their
 * voters. Once one is cast and its voter has gone, the browser keeps nothing of it.
 */
export function usePapers(
  state: State,
  isVisited: boolean,
): { ballots: part.BoothBallots | null; isBroken: boolean } {
  const { client, vault } = hooks.useTools()
  const [changes, changed] = useReducer((n: number) => n + 1, 0)
  const [opened, open] = useState<{ poll: number; ballots: part.BoothBallots | null } | null>(null)
  const { poll, meeting } = state
  const { visit } = state.hall
  // A paper names the keys of all who sign it.
  const isReady = poll?.mode === 'secret' && (poll.tellers?.length ?? 0) >= (poll.signers?.length ?? 0)
  const asked = useRef<number | null>(null)
  useEffect(() => {
    if (!poll || !isReady || asked.current === poll.id) return
    asked.current = poll.id
    const ask: part.Asking = (paper) => {
      const as = client.state.hall.visit?.toDraw.find((one) => one.for === paper.for)?.as
      if (as !== undefined) client.give({ type: 'paper', ...paper, as })
    }
    const options = { vault, urn: urnAddress(poll.id), ask, changed: () => changed(null) }
    void loadPart<typeof part>('ballot', hooks)
      .then(({ openAtBooth }) => openAtBooth(meeting?.id ?? 0, poll, options))
      .catch(() => null)
      .then((ballots) => open({ poll: poll.id, ballots }))
  }, [poll?.id, isReady])
  const isCurrent = opened !== null && opened.poll === poll?.id
  const ballots = isCurrent ? opened.ballots : null

  const toDraw = visit && visit.poll === poll?.id ? visit.toDraw : []
  const wasToDraw = useRef<readonly string[]>([])
  useEffect(() => {
    const names = ballots ? toDraw.map((one) => `${poll?.id} ${one.for} ${one.as}`) : []
    for (const [n, one] of toDraw.entries())
      if (!wasToDraw.current.includes(names[n] ?? '')) ballots?.draw(one.for, one.papers)
    wasToDraw.current = names
  }, [ballots, visit])
  useEffect(() => {
    for (const paper of state.papers) if (paper.poll === poll?.id) ballots?.drawn(paper)
  }, [ballots, state.papers])

  useEffect(() => {
    const shown = isVisited ? (visit?.votes ?? []).map((vote) => vote.for) : []
    for (const member of Object.keys(vault.read(`${ballotsPrefix}${poll?.id}`, {})).map(Number)) {
      const { state } = ballots?.paper(member) ?? {}
      if ((state === 'cast' || state === 'failed') && !shown.includes(member)) ballots?.forget(member)
    }
  }, [ballots, changes, isVisited, visit])
  const ended = lastEnded(state)
  // The last ballot's stamp arrives after the vote has ended.
  useEffect(() => {
    for (const name of vault.names().filter(isOfSecretVote))
      if (Number(name.split('.')[1]) <= ended) vault.write(name, null)
    if (opened && opened.poll <= ended) open(null)
  }, [ended, changes])
  return { ballots, isBroken: isCurrent && ballots === null }
}
