import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { GroupData, OfficeHolder } from '../../../association/data.ts'
import { isBoardOffice } from '../../../meeting/voting/item-kinds.ts'
import type { Winner } from '../../../secretariat/group-data.ts'
import { call, callWithPass, useLoaded } from './api.ts'
import { useBoardName } from './board-name.ts'
import { Fault } from './controls.tsx'
import { GroupForm } from './members/groups.tsx'
import { t } from './members/texts.ts'
import { useRole } from './role.ts'
import { goTo } from './section.ts'

const readWinners = (meeting: number): Promise<Winner[]> => callWithPass(meeting, 'minutes.winners')

function useUpdateLabel(): string {
  const name = useBoardName()
  return name === null ? t('newBoard') : t('newBoard.named', { name })
}

/** Leads from a finished meeting or vote to the board, if somebody was elected. */
export function NewBoard({ meeting }: { meeting: number }): JSX.Element | null {
  const { data: winners } = useLoaded(`winners ${meeting}`, () => readWinners(meeting))
  const label = useUpdateLabel()
  if (useRole() === 'groupOrganiser' || !winners?.length) return null
  return (
    <div class="row">
      <a class="button" href={`#board/${meeting}/elected`}>
        {label}
      </a>
      <p dir="auto">
        {t('newBoard.elected', { names: t.list([...new Set(winners.map(({ name }) => name))]) })}
      </p>
    </div>
  )
}

/** `outside` are the winners who are no single member of the list. */
type Proposal = Record<'joining' | 'leaving', OfficeHolder[]> & { members: number[]; outside: string[] }

async function propose(meeting: number, board: GroupData): Promise<Proposal> {
  const [elected, people, succession] = await Promise.all([
    readWinners(meeting),
    call('GET', '/people'),
    call('GET', `/meetings/${meeting}/succession`),
  ])
  const listed = new Set<number | null>(people.map(({ id }) => id))
  const winners = elected.filter(({ office }) => isBoardOffice(office))
  const seated = winners.flatMap(({ member: id, name, office }) =>
    id !== null && listed.has(id) ? { id, name, office } : [],
  )
  // A run-off may have elected somebody whom the first round had not.
  const leaving = succession.leaving.filter(({ id }) => !seated.some((one) => one.id === id))
  const joining = [...seated, ...succession.earlier].filter(
    ({ id }, at, all) => !board.members.includes(id) && all.findIndex((one) => one.id === id) === at,
  )
  const staying = board.members.filter((id) => !leaving.some((one) => one.id === id))
  return {
    ...{ joining, leaving, members: [...joining.map(({ id }) => id), ...staying] },
    outside: winners.flatMap(({ member, name }) => (listed.has(member) ? [] : name)),
  }
}

const withOffices = (holders: readonly OfficeHolder[]): string =>
  t.list(holders.map(({ name, office }) => `${name} (${office})`))

type FormProps = { meeting: number; board: GroupData; back: string }

/** The board's own form, with the changes that a meeting's elections suggest. */
export function ElectedBoardForm({ meeting, board, back }: FormProps): JSX.Element {
  const { data: proposal, fault } = useLoaded(`succession ${meeting}`, () => propose(meeting, board))
  const label = useUpdateLabel()
  const [isSaved, setSaved] = useState(false)
  if (isSaved) return <SavedBoard back={back} />
  if (!proposal) return <Fault>{fault}</Fault>
  const { joining, leaving, members, outside } = proposal
  return (
    <>
      <h2>{label}</h2>
      <GroupForm id={board.id} proposed={members} onDone={() => setSaved(true)} onCancel={() => goTo(back)}>
        <div dir="auto">
          {joining.length > 0 && <p>{t('newBoard.joining', { names: withOffices(joining) })}</p>}
          {leaving.length > 0 && <p>{t('newBoard.leaving', { names: withOffices(leaving) })}</p>}
          <p>{t('newBoard.about')}</p>
        </div>
        {outside.length > 0 && <p class="caution">{t('newBoard.outside', { names: t.list(outside) })}</p>}
      </GroupForm>
    </>
  )
}

function SavedBoard({ back }: { back: string }): JSX.Element {
  const { data: members, fault } = useLoaded('/board')
  const name = useBoardName()
  const names = t.list(members?.map((one) => one.name) ?? [])
  return (
    <>
      <Fault>{fault}</Fault>
      <p role="status" dir="auto">
        {members &&
          (name === null ? t('newBoard.done', { names }) : t('newBoard.done.named', { name, names }))}
      </p>
      <div class="row">
        <a class="button main" href={`#${back}`}>
          {t('newBoard.back')}
        </a>
      </div>
    </>
  )
}
