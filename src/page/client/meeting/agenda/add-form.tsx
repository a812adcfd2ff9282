import type { JSX } from 'preact'
import { useEffect, useMemo, useState } from 'preact/hooks'
import {
  type Invitation,
  maxInvitationBytes,
  readInvitation,
} from '../../../../meeting/agenda/invitation/invitation.ts'
import { isKept, pairUp } from '../../../../meeting/agenda/invitation/replace.ts'
import { AskDialog } from '../../kit/dialog.tsx'
import { useTools } from '../hooks.ts'
import type { State } from '../state.ts'
import { TextField } from './strip.tsx'
import { words } from './words.ts'

/** The items travel in one frame, and a larger one ends the connection. */
const maxCommandBytes = 60_000

const fieldsOf = ({ items }: Invitation) => items.map(({ title, text }) => ({ title, text }))

/** The items of a typed or pasted text, or a sentence that says why there are none. */
function understand(text: string): Invitation | string {
  if (text.length >= maxInvitationBytes) return words.tooMuch
  const read = readInvitation(text)
  if (!('doubt' in read))
    return new Blob([JSON.stringify(fieldsOf(read))]).size > maxCommandBytes ? words.tooMuch : read
  if (read.doubt === 'several')
    return words.several(read.starts.map((start) => words.quoted(start)).join(', '))
  return read.doubt === 'long' ? words.tooMuch : words.noAgenda
}

/** `first` is the number that the first item gets. */
function Preview({ invitation, first }: { invitation: Invitation; first: number }): JSX.Element {
  const { items, leftOut } = invitation
  return (
    <div class="invited">
      <p role="status">
        {words.understood(items.length)} {leftOut > 0 && words.leftOut}
      </p>
      <ol start={first} aria-label={words.understood(items.length)}>
        {items.map(({ title, text, number, line }, at) => (
          <li key={line}>
            <span dir="auto">{title}</span>
            {number !== null && number !== first + at && (
              <span class="hint"> ({words.otherNumber(number)})</span>
            )}
            {text !== '' && (
              <p class="agenda-text" dir="auto">
                {text}
              </p>
            )}
          </li>
        ))}
      </ol>
    </div>
  )
}

/** Adds one item, or those of a pasted invitation after showing them; until the opening they can replace the agenda. */
export function AddForm({ state }: { state: State }): JSX.Element {
  const { client } = useTools()
  const { agenda } = state
  const [text, write] = useState('')
  const [wantsReplace, setReplace] = useState(false)
  const [isAsking, setAsking] = useState(false)
  const [sent, setSent] = useState<{ id: string; text: string; refusals: State['refusals'] } | null>(null)
  // The text of a refused import comes back, to be corrected.
  useEffect(() => {
    if (!sent || state.queue.some(({ id }) => id === sent.id)) return
    if (state.refusals.some((one) => !sent.refusals.includes(one))) write((now) => now || sent.text)
    setSent(null)
  }, [sent, state.queue, state.refusals])
  const read = useMemo(() => (text.trim() === '' ? null : understand(text)), [text])
  const invitation = typeof read === 'string' ? null : read
  const isSeveral = invitation !== null && text.trim().includes('\n')
  const mayReplace =
    isSeveral && state.meeting?.state === 'pending' && agenda.some(({ proposed }) => !proposed)
  const replace = wantsReplace && mayReplace
  const canAdd = state.phase.type === 'in' && invitation !== null
  const twins = replace ? pairUp(agenda, invitation.items) : []
  const gone = replace ? agenda.filter((item) => !isKept(item, twins)) : []
  const lastNumber = Math.max(0, ...agenda.map(({ label }) => Math.trunc(Number(label))))
  const send = (): void => {
    if (!invitation) return
    const id = client.give({ type: 'items', items: fieldsOf(invitation), replace })
    setSent({ id, text, refusals: state.refusals })
    write('')
    setReplace(false)
  }
  return (
    <details>
      <summary>{words.addItem}</summary>
      <form
        class="agenda-add"
        onSubmit={(event) => {
          event.preventDefault()
          if (!canAdd) return
          if (gone.length > 0) setAsking(true)
          else send()
        }}
      >
        <TextField
          id="agenda-new"
          label={words.title}
          value={text}
          limit={maxInvitationBytes}
          isLong
          onWrite={write}
        />
        {!isSeveral && (
          <p class={typeof read === 'string' ? 'fault' : 'hint'} role="status">
            {typeof read === 'string' ? read : words.paste}
          </p>
        )}
        {invitation && (isSeveral || invitation.items[0]?.title !== text.trim()) && (
          <Preview invitation={invitation} first={replace ? 1 : lastNumber + 1} />
        )}
        {mayReplace && (
          <label class="choice">
            <input
              type="checkbox"
              checked={replace}
              onChange={({ currentTarget }) => setReplace(currentTarget.checked)}
            />
            {words.instead}
          </label>
        )}
        <button aria-disabled={!canAdd}>{replace ? words.replace : words.add}</button>
      </form>
      {isAsking && (
        <AskDialog
          title={words.replaceAsk}
          yes={words.replace}
          no={words.keep}
          onYes={send}
          onClose={() => setAsking(false)}
        >
          <p>{words.removes}</p>
          <ul>
            {gone.map(({ id, title }) => (
              <li key={id} dir="auto">
                {title}
              </li>
            ))}
          </ul>
        </AskDialog>
      )}
    </details>
  )
}
