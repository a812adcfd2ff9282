import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { Nominee } from '../../../../meeting/long/data.ts'
import { AskDialog } from '../../kit/dialog.tsx'
import { Cross } from '../../kit/icons.tsx'
import type { Roster } from '../../live/assembly/names.ts'
import { MemberPicker } from '../../forms/member-picker.tsx'
import { common } from '../hooks.ts'
import type { Nominations } from './edited.ts'
import { t } from './texts.ts'
import type { Group } from '../../../../secretariat/group-data.ts'

type Named = Pick<Nominee, 'member' | 'name'>

export const rosterOf = (
  people: readonly { id: number; name: string }[],
  groups: readonly Group[] = [],
): Roster => ({
  people: new Map(),
  members: { people: new Map(people.map((one) => [one.id, one])), isPart: false, groups },
})

const isSame = (one: Named, other: Named): boolean =>
  one.member === other.member && (one.member !== null || one.name === other.name)

type Props = {
  roster: Roster
  nominations: Nominations
  /** What the server knows of them: who has accepted, and with which statement. */
  known?: readonly Nominee[] | undefined
  onChange: (nominations: Nominations) => void
}

/** Those who are nominated for an election, and the field that nominates one more. */
export function Nominees({
  roster,
  nominations: { nominees, struck },
  known = [],
  onChange,
}: Props): JSX.Element {
  const [leaving, askAbout] = useState<Named | null>(null)
  const add = (one: Named): void => {
    if (nominees.some((other) => isSame(one, other))) return
    onChange({ nominees: [...nominees, one], struck: struck.filter((id) => id !== one.member) })
  }
  const remove = (one: Named): void =>
    onChange({
      nominees: nominees.filter((other) => !isSame(one, other)),
      struck: one.member === null ? struck : [...struck, one.member],
    })
  return (
    <>
      <ul class="rows nominees">
        {nominees.map((one) => {
          const { stands = one.member === null, statement = '' } =
            known.find((other) => isSame(one, other)) ?? {}
          return (
            <li key={one.member ?? one.name}>
              <p>
                <bdi>{one.name}</bdi>{' '}
                <span class={stands ? 'pill on' : 'pill'}>
                  {t(stands ? 'nominee.stands' : 'nominee.silent')}
                </span>
              </p>
              <button
                type="button"
                class="bare"
                aria-label={t('nominee.remove', { name: one.name })}
                onClick={() => (stands && one.member !== null ? askAbout(one) : remove(one))}
              >
                <Cross />
              </button>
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
        but={nominees.map(({ member }) => member)}
        onPick={({ id, name }) => add({ member: id, name })}
        onName={(name) => add({ member: null, name })}
      />
    </>
  )
}
