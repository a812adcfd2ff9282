import type { JSX } from 'preact'
import type { GroupData, Person } from '../../../association/data.ts'
import { isUnnamedBoard } from './board-name.ts'
import { Field } from './controls.tsx'
import { namesWith, PeopleField } from './people-field.tsx'
import { useRole } from './role.ts'
import { t } from './texts.ts'

/** Both are null for all members. With a `group`, the server does not read `members`. */
export type Who = { group: number | null; members: readonly number[] | null }

type Props = {
  label: string
  /** The label of the list in which single members are ticked. */
  listLabel: string
  people: readonly Person[]
  groups: readonly GroupData[]
  who: Who
  /** Whether its numbers leave out the members without a vote. */
  countsVoters?: boolean
  onChange: (who: Who) => void
}

export function whoWords(
  { group, members }: Who,
  people: readonly Person[],
  groups: readonly GroupData[],
): string {
  if (group) return groups.find(({ id }) => id === group)?.name ?? t('group.follows')
  return members ? namesWith(members, people) : t('meeting.all', { n: people.length })
}

/** Chooses whom a meeting or vote is for: all members, a group, or some by name. */
export function WhoField({
  label,
  listLabel,
  people,
  groups,
  who,
  countsVoters,
  onChange,
}: Props): JSX.Element {
  const isFree = useRole() !== 'groupOrganiser'
  const chosen = groups.find(({ id }) => id === who.group)
  const uncounted = new Set(people.flatMap(({ id, hasVote }) => (countsVoters && !hasVote ? id : [])))
  const choose = (value: string): void => {
    const group = groups.find(({ id }) => String(id) === value)
    onChange({
      group: group?.id ?? null,
      members: value === 'all' ? null : ((group ?? chosen ?? who).members ?? []),
    })
  }
  return (
    <>
      <Field label={label} hint={chosen ? t('group.follows') : ''}>
        <select
          value={who.group ?? (who.members ? 'some' : 'all')}
          onChange={(event) => choose(event.currentTarget.value)}
        >
          {isFree && <option value="all">{t('meeting.all', { n: people.length - uncounted.size })}</option>}
          {groups
            .filter((one) => one === chosen || !isUnnamedBoard(one))
            .map(({ id, name, members }) => (
              <option
                key={id}
                value={id}
                disabled={members.length === 0}
              >{`${name} (${t.number(members.filter((member) => !uncounted.has(member)).length)})`}</option>
            ))}
          {(isFree || !who.group) && <option value="some">{t('meeting.some')}</option>}
        </select>
      </Field>
      {who.members && !who.group && (
        <PeopleField
          label={listLabel}
          people={people}
          chosen={who.members}
          onChange={(members) => onChange({ group: null, members })}
        />
      )}
    </>
  )
}
