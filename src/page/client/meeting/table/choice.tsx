import type { JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { maxAtTable } from '../../../../meeting/parts/hall/data.ts'
import { useKept, useTools } from '../../live/hooks.ts'
import { isChair, type State } from '../../live/state.ts'
import { Desk } from '../desk/desk.tsx'
import { NoteSender } from '../desk/note-sender.tsx'
import { useIsWriting } from '../desk/writing.ts'
import { onlyPrepares } from '../../forms/prepare/who.ts'
import type { Common } from '../member/page.tsx'
import { hasVoteForDesk, Table, unfoldedItemKey } from './table.tsx'
import { AwaitedReplies } from '../../forms/unsaved/send-draft.tsx'
import { usePastVotes } from '../desk/use-past-votes.ts'

function fitsTable(state: State): boolean {
  const { entitled = 0, voteless = 0 } = state.assembly ?? {}
  return isChair(state) && !onlyPrepares(state) && entitled + voteless <= maxAtTable
}

/** A chair of a small meeting has the one page or the whole desk. */
export function DeskOrTable(props: Common & { state: State }): JSX.Element {
  const { connection } = props
  const state = usePastVotes(props.state)
  const { details } = state
  const { vault } = useTools()
  const [broughtItem, bringItem] = useState<number | null>(null)
  const [chosen, choose] = useKept<boolean | null>('table', null)
  const [isFormLinked, setFormLinked] = useState(() =>
    ['#proxy', '#motion', '#amend'].includes(location.hash),
  )
  const wantsTable = !isFormLinked && (chosen ?? details.isAtTable === true)
  const isOtherVote = hasVoteForDesk(state)
  const isWriting = useIsWriting()
  useLayoutEffect(() => {
    if (wantsTable && isOtherVote && !isWriting) choose(false)
  }, [wantsTable, isOtherVote, isWriting])
  const mayUseTable = fitsTable(state) && !isOtherVote
  const wasAtTable = useRef(false)
  // Somebody who is writing is not moved.
  const isAtTable = wantsTable && (mayUseTable || (wasAtTable.current && isWriting))
  const hasLeftTable = wasAtTable.current && !isAtTable
  wasAtTable.current = isAtTable
  // Otherwise the chat would take the cursor, and send the next sentence of the notes to all members.
  useLayoutEffect(() => {
    if (hasLeftTable) document.querySelector<HTMLElement>('.desk-page')?.focus({ preventScroll: true })
  }, [isAtTable])
  const toTable = (): void => {
    setFormLinked(false)
    bringItem(null)
    // The meeting may have gone on at the desk.
    vault.write(unfoldedItemKey, null)
    choose(true)
  }
  const toDesk = (item: number | null): void => {
    bringItem(item)
    choose(false)
  }
  return (
    <NoteSender state={state}>
      {isAtTable ? (
        <Table state={state} connection={connection} onDesk={toDesk} />
      ) : (
        <Desk {...props} state={state} broughtItem={broughtItem} onTable={mayUseTable ? toTable : null} />
      )}
      <AwaitedReplies state={state} />
    </NoteSender>
  )
}
