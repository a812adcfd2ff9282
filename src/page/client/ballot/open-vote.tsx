import type { ComponentChildren, FunctionComponent, JSX } from 'preact'
import { useState } from 'preact/hooks'
import { isStuck } from '../kit/talk/command-queue.ts'
import type { Vote } from '../live/assembly/protocol.ts'
import { ownVote, pendingVote, useTools } from '../live/hooks.ts'
import type { Poll } from '../live/protocol.ts'
import type { State } from '../live/state.ts'
import { draftIn, dropDraft } from './draft.ts'
import { type Marked, Marking, whoseOf } from './marking.tsx'
import { choiceText } from './paper.tsx'

import { NoVote, SoFar } from './standing.tsx'
import { MainButton, Standing } from './step.tsx'
import { t } from './texts.ts'
import { Footer } from './footer.tsx'
import { useTimeUp } from './time-up.ts'

/** Wraps whatever shows a secret choice: the paper, and the code of a ballot that is cast. */
export type Cover = FunctionComponent<{ children: ComponentChildren }>

export type VoteProps = { state: State; poll: Poll; isCompact: boolean; Cover?: Cover | undefined }

/** The votes that the user casts on a device. In a plain poll everybody has their own, and no other. */
export function votesIn(state: State, poll: Poll): readonly Vote[] {
  const { you, votes } = state
  if (poll.number !== undefined)
    return votes?.poll === poll.id ? votes.votes.filter((one) => one.state !== 'hall') : []
  return you ? [{ for: you.id, name: you.name, state: 'open', answer: ownVote(state) }] : []
}

/** A vote by name: it can be changed for as long as it lasts. */
export function OpenVote({ state, poll, isCompact }: VoteProps): JSX.Element {
  const { client, vault } = useTools()
  const [isChanging, change] = useState(
    () => draftIn(vault)?.poll === poll.id && votesIn(state, poll).every(({ answer }) => answer !== null),
  )
  const isTimeUp = useTimeUp(state)
  const votes = votesIn(state, poll)
  const held = votes
    .filter((vote) => vote.state !== 'taken')
    .map(({ for: member, name, answer }) => {
      const isOwn = member === state.you?.id
      const pending = pendingVote(state, isOwn ? undefined : member)
      return { for: member, name, isOwn, stored: pending ?? answer, isPending: pending !== null }
    })
  const open = held.filter(({ stored }) => stored === null)
  const voters = isTimeUp ? held.filter((one) => !open.includes(one)) : held
  const cast = (marked: readonly Marked[]): void => {
    change(false)
    for (const { for: member, isOwn, choice, stored } of marked)
      if (String(choice) !== String(stored))
        client.give({
          type: 'vote',
          poll: poll.id,
          question: poll.question,
          vote: choice,
          ...(!isOwn && { for: member }),
        })
  }
  const keep = (): void => {
    dropDraft(vault)
    change(false)
  }
  const taken = votes
    .filter((vote) => vote.state === 'taken')
    .map(({ for: member, name, by = '' }) => (
      <p key={member} class="hint" dir="auto">
        {t(member === state.you?.id ? 'taken.own' : 'taken.other', { name, by })}
      </p>
    ))
  if (!isTimeUp && (open.length > 0 || (isChanging && voters.length > 0)))
    return (
      <>
        {taken}
        <Marking
          key={isChanging}
          poll={poll}
          voters={isChanging ? voters : open}
          isCompact={isCompact}
          onCast={cast}
          onKeep={isChanging ? keep : undefined}
        />
      </>
    )
  const isPending = voters.some((one) => one.isPending)
  const isAlike = new Set(voters.map(({ stored }) => String(stored))).size === 1
  return (
    <>
      {votes.length === 0 ? (
        <NoVote state={state} poll={poll} />
      ) : voters.length === 0 ? (
        <Standing word={t(open.length > 0 ? 'time.over' : 'none.title')}>{taken}</Standing>
      ) : (
        <Standing
          sign={isPending ? 'wait' : 'tick'}
          word={isPending ? pendingWord(state) : t('voted.open', { n: voters.length })}
          voter={state.you?.name}
        >
          {(isAlike ? voters.slice(0, 1) : voters).map((one) => (
            <p key={one.for} dir="auto">
              {!isAlike && <span class="hint">{whoseOf(one)} · </span>}
              <b translate={!poll.election}>{choiceText(poll, one.stored ?? 0)}</b>
            </p>
          ))}
          {taken}
        </Standing>
      )}

      {!isCompact && <SoFar state={state} poll={poll} />}
      {voters.length > 0 && !isTimeUp && (
        <Footer class="step-foot">
          <MainButton
            look={isCompact ? 'slim' : 'other'}
            label={t('voted.change', { n: voters.length })}
            onPress={() => change(true)}
          />
        </Footer>
      )}
    </>
  )
}

export function pendingWord({ phase, queue }: State): string {
  if (phase.type !== 'in') return t('voted.waits')
  return t(
    queue.some((entry) => entry.command.type === 'vote' && isStuck(entry)) ? 'voted.stuck' : 'voted.sending',
  )
}
