import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { Person } from '../../../association/data.ts'
import type { Winner } from '../../../secretariat/group-data.ts'
import { isBoardOffice } from '../../../meeting/voting/item-kinds.ts'
import { AskDialog } from '../kit/dialog.tsx'
import { call, callWithPass, useAction, useLoaded } from './api.ts'
import { useBoardName } from './board-name.ts'
import { Fault } from './controls.tsx'
import { DischargeWarning } from './members/discharge-warning.tsx'
import { t } from './members/texts.ts'
import { PeopleField } from './people-field.tsx'
import { useRole } from './role.ts'

/** `people` are the winners and the present board, each with their office in place of a number. */
type Proposal = { people: Person[]; outside: string[]; chosen: readonly number[] }

const readWinners = (meeting: number): Promise<Winner[]> => callWithPass(meeting, 'minutes.winners')

async function propose(meeting: number): Promise<Proposal> {
  const [winners, members, board] = await Promise.all([
    readWinners(meeting),
    call('GET', '/people'),
    call('GET', '/board'),
  ])
  const listed = (member: number | null, number: string): Person[] =>
    members.flatMap((one) => (one.id === member ? { ...one, number } : []))
  const elected = winners.flatMap(({ member, office }) => listed(member, office))
  const all = [...elected, ...board.flatMap(({ id }) => listed(id, t('newBoard.present')))]
  return {
    people: all.filter(({ id }, at) => all.findIndex((one) => one.id === id) === at),
    outside: winners.flatMap(({ member, name }) => (elected.some(({ id }) => id === member) ? [] : name)),
    chosen: [...new Set(elected.filter(({ number }) => isBoardOffice(number ?? '')).map(({ id }) => id))],
  }
}

/** Offers to make the winners of a finished meeting or vote the board. They are read again on a press, as one may have declined. */
export function NewBoard({ meeting }: { meeting: number }): JSX.Element | null {
  const { data: winners } = useLoaded(`winners ${meeting}`, () => readWinners(meeting))
  const [proposal, setProposal] = useState<Proposal | null>(null)
  const [news, tell] = useState('')
  const action = useAction(t)
  const boardName = useBoardName()
  const label = boardName === null ? t('newBoard') : t('newBoard.named', { name: boardName })
  if (useRole() === 'groupOrganiser' || !winners?.length) return null
  const store = async ({ people, chosen }: Proposal): Promise<void> => {
    await call('PUT', '/board', { members: chosen })
    tell(
      t(boardName === null ? 'newBoard.done' : 'newBoard.done.named', {
        name: boardName ?? '',
        names: t.list(people.flatMap(({ id, name }) => (chosen.includes(id) ? name : []))),
      }),
    )
  }
  return (
    <div class="row">
      <button
        type="button"
        aria-busy={action.isBusy}
        onClick={() => action.run(() => propose(meeting).then(setProposal))}
      >
        {label}
      </button>
      <p role="status" dir="auto">
        {news || t('newBoard.elected', { names: t.list([...new Set(winners.map(({ name }) => name))]) })}
      </p>
      <Fault>{action.fault}</Fault>
      {proposal && (
        <AskDialog
          title={label}
          yes={t('save')}
          no={t('cancel')}
          isHarmless
          isIncomplete={proposal.chosen.length === 0}
          onYes={() => action.run(() => store(proposal))}
          onClose={() => setProposal(null)}
        >
          <p>{t('newBoard.about')}</p>
          <DischargeWarning />
          {proposal.outside.length > 0 && (
            <p class="caution">{t('newBoard.outside', { names: t.list(proposal.outside) })}</p>
          )}
          <PeopleField
            label={t('group.members')}
            people={proposal.people}
            chosen={proposal.chosen}
            onChange={(chosen) => setProposal({ ...proposal, chosen })}
          />
        </AskDialog>
      )}
    </div>
  )
}
