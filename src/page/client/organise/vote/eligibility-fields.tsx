import type { JSX } from 'preact'
import type { LongTerms } from '../../../../meeting/long/data.ts'
import type { Group } from '../../../../secretariat/group-data.ts'
import { NumberField } from '../../forms/rules/fields.tsx'
import { GroupField } from '../../forms/terms/group-field.tsx'
import { useAnswer } from '../api.ts'
import { type Edited, hasNominations, withTerms } from './edited.ts'
import { t } from './texts.ts'
import { termKinds } from '../../../../meeting/voting/term-kinds.ts'

type Props = { edited: Edited; groups: readonly Group[]; onChange: (edited: Edited) => void }

/** How long one has to have been a member to vote and to stand, and the group whose members may stand. */
export function EligibilityFields({ edited, groups, onChange }: Props): JSX.Element {
  const { terms } = edited
  const change = (some: Partial<LongTerms>): void => onChange({ ...edited, terms: withTerms(terms, some) })
  const days = (field: 'memberDays' | 'standingDays'): JSX.Element => (
    <NumberField
      label={t(field)}
      value={terms[field] ?? null}
      {...termKinds[field].limits}
      empty="–"
      onChange={(value) => change({ [field]: value ?? undefined })}
    />
  )
  return (
    <>
      {days('memberDays')}
      {(hasNominations(edited) || terms.standingDays || terms.standingGroup) && (
        <>
          {days('standingDays')}
          <GroupField
            id="standing-group"
            label={t('standingGroup')}
            groups={groups}
            chosen={terms.standingGroup}
            onChoose={(standingGroup) => change({ standingGroup })}
          />
        </>
      )}
      {(terms.memberDays ?? terms.standingDays) && <UndatedVoters />}
    </>
  )
}

function UndatedVoters(): JSX.Element {
  const count = useAnswer('/association').data?.undated ?? 0
  return (
    <p class="hint">
      {t('memberDays.about')} {count > 0 && <b>{t('memberDays.undated', { count })}</b>}
    </p>
  )
}
