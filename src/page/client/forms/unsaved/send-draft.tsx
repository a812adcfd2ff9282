// Sends a draft's commands. Only the server's confirmation ends the draft.

import type { JSX } from 'preact'
import { useLayoutEffect } from 'preact/hooks'
import { wallNow } from '../../kit/clock.ts'
import { isSameJson } from '../../kit/drafts/changes.ts'
import { markSent, type SentRequest } from '../../kit/drafts/store.ts'
import { type DraftHandle, useDraftList } from '../../kit/drafts/use-draft.ts'
import { randomId } from '../../kit/id.ts'
import { deskMs } from '../../live/command-queue.ts'
import { useTools } from '../../live/hooks.ts'
import type { Command } from '../../live/protocol.ts'
import { type Sender, useSend } from '../../live/send.ts'
import { pendingIn, type State } from '../../live/state.ts'
import { useMeetingDrafts } from './meeting-drafts.ts'

type DraftPlace = Pick<DraftHandle, 'drafts' | 'form'>

/** The server knows a command again only from the same sender, and an organiser has two ids. */
type SentCommands = SentRequest & Readonly<{ request: { by: number | undefined; commands: Command[] } }>

const idsOf = ({ id, request }: SentCommands): string[] => request.commands.map((_, n) => `${id}-${n}`)

export function useSendDraft(
  state: State,
  { drafts, form }: DraftPlace,
  onStored?: () => void,
): Pick<Sender, 'send' | 'isBusy'> {
  const { client } = useTools()
  const by = state.you?.id
  function end(): void {
    drafts.write(form, null)
    onStored?.()
  }
  const { sendAs, waitFor, awaited, isBusy } = useSend(state, end, () => markSent(drafts, form, undefined))
  const readSent = (): SentCommands | undefined => drafts.read(form)?.sent as SentCommands | undefined

  // The reply may have come while no page was listening. The server answers a repeat without acting again.
  useLayoutEffect(() => {
    const sent = readSent()
    if (!sent || sent.request.by !== by) return
    const known = [...pendingIn(client.state), ...client.state.refusals.map(({ key }) => key)]
    if (idsOf(sent).some((id) => known.includes(id))) waitFor(idsOf(sent))
    else if (wallNow() - sent.at < deskMs) sendAs(idsOf(sent), sent.request.commands)
  }, [client])

  // A command that has waited too long leaves the queue without an answer.
  const isStale = state.queue.some(({ id, asks }) => asks && awaited?.includes(id))
  useLayoutEffect(() => {
    if (isStale) waitFor(null)
  }, [isStale])

  function send(...commands: Command[]): void {
    const request = { by, commands }
    const earlier = readSent()
    const id = earlier && isSameJson(earlier.request, request) ? earlier.id : randomId()
    const sent = { id, at: wallNow(), request }
    for (const stale of earlier ? idsOf(earlier) : []) client.discard(stale)
    markSent(drafts, form, sent)
    sendAs(idsOf(sent), commands)
  }
  return { send, isBusy }
}

function AwaitedReply({ state, ...place }: DraftPlace & { state: State }): null {
  useSendDraft(state, place)
  return null
}

/** Hears the replies to forms that have gone since they were sent, as by a reload. */
export function AwaitedReplies({ state }: { state: State }): JSX.Element {
  const drafts = useMeetingDrafts()
  return (
    <>
      {useDraftList(drafts).map(
        ({ form, sent }) =>
          sent && <AwaitedReply key={`${form} ${sent.at}`} state={state} drafts={drafts} form={form} />,
      )}
    </>
  )
}
