import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { maxBoard, type Person } from '../../../association/data.ts'
import { call, Refused, useAction, useLoaded } from './api.ts'
import { Fault, Form } from './controls.tsx'
import { PeopleField } from './people-field.tsx'
import { t } from './members/texts.ts'

/** Names the board, which is kept from year to year. */
export function Board({ onDone }: { onDone: () => void }): JSX.Element {
  const action = useAction(t)
  const people = useLoaded<Person[]>('/people')
  const board = useLoaded<Person[]>('/board')
  const [edited, edit] = useState<readonly number[] | null>(null)
  if (!people.data || !board.data) return <Fault>{people.fault ?? board.fault}</Fault>
  const members = edited ?? board.data.map(({ id }) => id)
  const save = async (): Promise<void> => {
    if (members.length > maxBoard) throw new Refused('board')
    await call('PUT', '/board', { members })
    onDone()
  }
  const all = new Map([...board.data, ...people.data].map((one) => [one.id, one]))
  return (
    <Form action={action} submit={t('save')} onSubmit={save}>
      <h2>{t('board')}</h2>
      <p>{t('board.about')}</p>
      <PeopleField label={t('board')} people={[...all.values()]} chosen={members} onChange={edit} />
    </Form>
  )
}
