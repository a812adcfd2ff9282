import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { GroupData } from '../../../../association/data.ts'
import { groupLimits } from '../../../../secretariat/group-data.ts'
import { call, useAction, useLoaded } from '../api.ts'
import { isUnnamedBoard } from '../board-name.ts'
import { Fault } from '../controls.tsx'
import { AfterElections } from '../new-board.tsx'
import { goTo } from '../section.ts'
import { GroupForm } from './groups.tsx'
import { t } from './texts.ts'

/** `from` is a meeting's id, `vote` on the way to the board's vote, or empty. */
type Props = { from: string; isAfterElection: boolean }

/** Edits the group that runs the association. While nobody is in it, it first asks which group that is. */
export function BoardPage({ from, isAfterElection }: Props): JSX.Element {
  const { data: groups, fault, reload } = useLoaded('/groups')
  const [isNew, setNew] = useState(false)
  const board = groups?.find(({ isBoard }) => isBoard)
  if (!groups || !board) return <Fault>{fault}</Fault>
  const back = from === 'vote' ? 'kinds' : from ? `meeting/${from}` : 'members'
  const goOn = (): void => goTo(from === 'vote' ? 'vote/new/board' : back)
  const others = groups.filter(({ members }) => members.length > 0 && members.length <= groupLimits.board)
  if (isUnnamedBoard(board) && others.length > 0 && !isNew)
    return (
      <BoardChoice groups={others} onChosen={isAfterElection ? reload : goOn} onNew={() => setNew(true)} />
    )
  return isAfterElection ? (
    <AfterElections meeting={Number(from) || 0} back={back} />
  ) : (
    <GroupForm id={board.id} onDone={goOn} onCancel={() => goTo(back)} />
  )
}

type ChoiceProps = { groups: readonly GroupData[]; onChosen: () => unknown; onNew: () => void }

function BoardChoice({ groups, onChosen, onNew }: ChoiceProps): JSX.Element {
  const action = useAction(t)
  const choose = (id: number): void =>
    action.run(() => call('PUT', `/groups/${id}`, { isBoard: true }).then(onChosen))
  return (
    <section class="stack">
      <h2>{t('board.ask')}</h2>
      <p>{t('board.askAbout')}</p>
      <div class="row">
        {groups.map(({ id, name, members }) => (
          <button key={id} type="button" aria-busy={action.isBusy} onClick={() => choose(id)}>
            <bdi>{name}</bdi>&nbsp;({t.number(members.length)})
          </button>
        ))}
        <button type="button" class="link" onClick={onNew}>
          {t('group.new')}
        </button>
      </div>
      <Fault>{action.fault}</Fault>
    </section>
  )
}
