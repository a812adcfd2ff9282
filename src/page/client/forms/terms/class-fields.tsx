import type { JSX } from 'preact'
import { isAlike } from '../rules/rules.ts'
import { MemberPicker } from '../member-picker.tsx'
import type { Draft } from '../../live/protocol.ts'
import { Chosen } from './chosen.tsx'
import { Tick } from '../choice-fields.tsx'
import { Text } from './fields.tsx'
import type { FormState } from './terms.ts'
import { t } from './texts.ts'
import { barredByName, groupLimits, withGroups } from '../../../../secretariat/group-data.ts'
import { GroupField } from './group-field.tsx'

type Class = NonNullable<Draft['class']>
type FieldsProps = { id: string; state: FormState; terms: Draft; onChange: (terms: Draft) => void }

/** The classes of the prepared questions and of the last vote, so that nobody has to list one twice. */
function classesIn({ agenda, result }: FormState): Class[] {
  const all = [...agenda.map(({ draft }) => (draft as Partial<Draft> | null)?.class), result?.census?.class]
  const named = all.flatMap((one) =>
    one?.name && one.members?.length ? [{ ...one, members: one.members }] : [],
  )
  return named.filter((one, n) => named.findIndex((other) => isAlike(one, other)) === n)
}

/** The one class of members that votes on a question, if not all do, and a group that is barred from it. */
export function ClassFields({ id, state, terms, onChange }: FieldsProps): JSX.Element {
  const { class: only, ...forAll } = terms
  const { groups = [] } = state.members
  const change = (changed: Class): void => onChange(withGroups({ ...forAll, class: changed }, groups))
  const { barredGroup, ...unbarred } = { ...terms, barred: barredByName(terms) }
  return (
    <>
      <GroupField
        id={`${id}-barred-group`}
        label={t('form.barredGroup')}
        groups={groups.filter(({ members }) => members.length <= groupLimits.barred)}
        chosen={barredGroup}
        onChoose={(group) =>
          onChange(
            group ? withGroups({ ...unbarred, barredGroup: { ...group, members: [] } }, groups) : unbarred,
          )
        }
      />
      <Tick
        value={only !== undefined}
        onChange={(on) => (on ? change({ name: '', members: [] }) : onChange(forAll))}
        label={t('form.class')}
      />
      {only?.members.length === 0 &&
        classesIn(state).map((known, n) => (
          <button key={n} type="button" class="slim" onClick={() => change(known)}>
            {t('form.classAgain', { name: known.name, n: known.members.length })}
          </button>
        ))}
      {only && (
        <GroupField
          id={`${id}-group`}
          label={t('form.classGroup')}
          groups={groups}
          chosen={only}
          onChoose={(group) => change({ name: '', members: [], ...group })}
        />
      )}
      {only && !only.group && (
        <>
          <Text
            id={`${id}-class`}
            label={t('form.className')}
            value={only.name}
            onWrite={(name) => change({ ...only, name })}
          />
          <MemberPicker
            state={state}
            label={t('form.classMembers', { n: only.members.length })}
            but={only.members}
            isListed
            onPick={(member) => change({ ...only, members: [...only.members, member.id] })}
          />
          <Chosen
            state={state}
            members={only.members}
            labelOf={(name) => t('form.classRemove', { name })}
            onChange={(members) => change({ ...only, members })}
          />
        </>
      )}
    </>
  )
}
