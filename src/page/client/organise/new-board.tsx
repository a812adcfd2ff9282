import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { awaitsUpdate, type NamedGroup } from '../../../association/members/seat-data.ts'
import { boardNames } from '../../../secretariat/group-data.ts'
import { callWithPass, useLoaded } from './api.ts'
import { useBoardName } from './board-name.ts'
import { Fault, Field } from './controls.tsx'
import { t } from './members/texts.ts'
import { useRole } from './role.ts'
import { SuccessionForm } from './seats/succession-form.tsx'
import { t as seatText } from './seats/texts.ts'
import { goTo } from './section.ts'
import { dayOf } from './when.ts'

/** `name` is null for a board that has its usual name. */
const updateLabel = (name: string | null): string =>
  name === null ? t('newBoard') : t('newBoard.named', { name })

const ownName = ({ name, isBoard }: NamedGroup): string | null =>
  isBoard && Object.values(boardNames).includes(name) ? null : name

/** Leads from a finished meeting or vote to the board, if somebody was elected. */
export function NewBoard({ meeting }: { meeting: number }): JSX.Element | null {
  const { data: winners } = useLoaded(`winners ${meeting}`, () => callWithPass(meeting, 'minutes.winners'))
  const label = updateLabel(useBoardName())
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

/** Updates the groups that a meeting's elections concern, one after another. */
export function AfterElections({ meeting, back }: { meeting: number; back: string }): JSX.Element {
  const { data: elections, fault, reload } = useLoaded(`/meetings/${meeting}/elections`)
  const [chosen, choose] = useState(0)
  const [isSaved, setSaved] = useState(false)
  const groups = elections?.groups ?? []
  const next = elections ? groups.find((one) => awaitsUpdate(elections, one)) : undefined
  const group = groups.find(({ id }) => id === chosen) ?? next ?? groups[0]
  if (!elections || !group) return <Fault>{fault}</Fault>
  const show = (id: number, hasSaved: boolean): void => {
    choose(id)
    setSaved(hasSaved)
  }
  const refresh = (): Promise<void> => {
    choose(group.id)
    return reload()
  }
  if (isSaved)
    return (
      <>
        <SavedGroup group={group} />
        <div class="row">
          {next && (
            <button type="button" class="main" onClick={() => show(next.id, false)}>
              {updateLabel(ownName(next))}
            </button>
          )}
          <a class={next ? 'button' : 'button main'} href={`#${back}`}>
            {t('newBoard.back')}
          </a>
          <a class="link" href={`#group/${group.id}`}>
            {seatText('title')}
          </a>
        </div>
      </>
    )
  return (
    <>
      <div class="spread">
        <div>
          <h2 dir="auto">{updateLabel(ownName(group))}</h2>
          <p class="hint" dir="auto">{`${elections.title}, ${dayOf(elections.day)}`}</p>
        </div>
        {groups.length > 1 && (
          <Field label={seatText('group')}>
            <select value={group.id} onChange={({ currentTarget }) => choose(Number(currentTarget.value))}>
              {groups.map(({ id, name }) => (
                <option key={id} value={id}>
                  {name}
                </option>
              ))}
            </select>
          </Field>
        )}
      </div>
      <SuccessionForm
        key={group.id}
        elections={elections}
        group={group}
        onOutdated={refresh}
        onSaved={() => refresh().then(() => setSaved(true))}
        onCancel={() => goTo(back)}
      />
    </>
  )
}

function SavedGroup({ group }: { group: NamedGroup }): JSX.Element {
  const { data: seats, fault } = useLoaded(`/groups/${group.id}/seats`)
  const name = ownName(group)
  const names = t.list(seats?.map((one) => (one.office ? `${one.name} (${one.office})` : one.name)) ?? [])
  return (
    <>
      <Fault>{fault}</Fault>
      <p role="status" dir="auto">
        {seats && (name === null ? t('newBoard.done', { names }) : t('newBoard.done.named', { name, names }))}
      </p>
    </>
  )
}
