import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import {
  isSamePerson,
  type LongTerms,
  lacksBackers,
  type Named,
  type Nominee,
} from '../../../../meeting/long/data.ts'
import { Backers } from '../../ballot/participation.tsx'
import { AskDialog } from '../../kit/dialog.tsx'
import { Cross } from '../../kit/icons.tsx'
import type { Roster } from '../../live/assembly/names.ts'
import { MemberPicker } from '../../forms/member-picker.tsx'
import { common } from '../hooks.ts'
import type { Nominations } from './edited.ts'
import { t } from './texts.ts'
import type { Group } from '../../../../secretariat/group-data.ts'

export function rosterOf(all: readonly { id: number; name: string }[], known: readonly Group[] = []): Roster {
  const people = new Map(all.map((one) => [one.id, one]))
  const groups = known.map((one) => ({ ...one, members: one.members.filter((id) => people.has(id)) }))
  return { people: new Map(), members: { people, isPart: false, groups } }
}

type Props = {
  roster: Roster
  terms: LongTerms
  nominations: Nominations
  /** What the server knows of them: who has accepted, and with which statement. */
  known?: readonly Nominee[] | undefined
  onChange: (nominations: Nominations) => void
}

/** Those who are nominated for an election, and the field that nominates one more. */
export function Nominees({
  roster,
  terms,
  nominations: { nominees, struck },
  known = [],
  onChange,
}: Props): JSX.Element {
  const [leaving, askAbout] = useState<Named | null>(null)
  // A plan does not hold the nominations that members have made. Taking one off needs a reason.
  const all = [...nominees, ...known.filter(({ proposer }) => proposer)]
  const add = (one: Named): void => {
    if (all.some((other) => isSamePerson(one, other))) return
    onChange({ nominees: [...nominees, one], struck: struck.filter((id) => id !== one.member) })
  }
  const remove = (one: Named): void =>
    onChange({
      nominees: nominees.filter((other) => !isSamePerson(one, other)),
      struck: one.member === null ? struck : [...struck, one.member],
    })
  return (
    <>
      <ul class="rows nominees">
        {all.map((one) => {
          const nominee = known.find((other) => isSamePerson(one, other)) ?? {
            ...one,
            stands: one.member === null,
            statement: '',
          }
          const { stands, statement, proposer, seconders } = nominee
          const state = !stands ? 'silent' : lacksBackers(terms, nominee) ? 'accepted' : 'stands'
          return (
            <li key={one.member ?? one.name}>
              <p>
                <bdi>{one.name}</bdi>{' '}
                <span class={state === 'stands' ? 'pill on' : 'pill'}>{t(`nominee.${state}`)}</span>
              </p>
              {!proposer && !seconders && (
                <button
                  type="button"
                  class="bare"
                  aria-label={t('nominee.remove', { name: one.name })}
                  onClick={() => (stands && one.member !== null ? askAbout(one) : remove(one))}
                >
                  <Cross />
                </button>
              )}
              <Backers nominee={nominee} terms={terms} />
              {statement !== '' && (
                <p class="hint prose" dir="auto">
                  {statement}
                </p>
              )}
            </li>
          )
        })}
      </ul>
      {leaving && (
        <AskDialog
          title={t('nominee.remove', { name: leaving.name })}
          yes={common('remove')}
          no={common('cancel')}
          onYes={() => remove(leaving)}
          onClose={() => askAbout(null)}
        >
          <p>{t('nominee.removeAbout')}</p>
        </AskDialog>
      )}
      <MemberPicker
        state={roster}
        label={t('nominee.add')}
        but={all.map(({ member }) => member)}
        onPick={({ id, name }) => add({ member: id, name })}
        onName={(name) => add({ member: null, name })}
      />
    </>
  )
}
