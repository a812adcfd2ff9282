import type { JSX } from 'preact'
import type { Group } from '../../../../secretariat/group-data.ts'
import { List } from '../choice-fields.tsx'
import { t } from './texts.ts'

type Props = {
  id: string
  label: string
  groups: readonly Group[]
  chosen: { group?: number; name: string } | undefined
  onChoose: (chosen: { group: number; name: string } | undefined) => void
}

/** Chooses one group or none. It is not shown if there is nothing to choose. */
export function GroupField({ id, label, groups, chosen, onChoose }: Props): JSX.Element | null {
  const options = new Map([['', t('form.noGroup')]])
  for (const { id, name, members } of groups)
    if (members.length > 0) options.set(String(id), `${name} (${t.number(members.length)})`)
  const value = String(chosen?.group ?? '')
  if (chosen && !options.has(value)) options.set(value, chosen.name)
  const choose = (key: string): void => {
    const group = groups.find(({ id }) => String(id) === key)
    onChoose(group && { group: group.id, name: group.name })
  }
  return options.size > 1 ? (
    <List id={id} label={label} value={value} options={[...options]} onChange={choose} />
  ) : null
}
