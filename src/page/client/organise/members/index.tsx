import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { Member } from '../../../../association/members/match.ts'
import { todayIn } from '../../../../association/list/dates.ts'
import type { Sheet } from '../../../../association/list/types.ts'
import type { SectionProps } from '../section.ts'
import { Chooser } from './chooser.tsx'
import { Import } from './import.tsx'
import { MemberForm } from './member-form.tsx'
import { MemberList } from './member-list.tsx'
import { t } from './texts.ts'
import { Twins } from './twins.tsx'
import { GroupLinks } from './groups.tsx'

type Step =
  | { type: 'list'; news?: string }
  | { type: 'choose' }
  | { type: 'import'; sheets: readonly Sheet[] }
  | { type: 'edit'; member: Member | null; hasWeights: boolean }

/** The section "Members": the list, one member's form, and the steps of an import. `children` stand below the list. */
export function Members({
  association,
  onChange,
  children,
}: SectionProps & { children: ComponentChildren }): JSX.Element {
  const [step, go] = useState<Step>({ type: 'list' })
  const isEmpty = association.members === 0
  const back = (): void => go({ type: 'list' })
  // A link to the section that is shown does not change the address.
  useEffect(() => {
    function onClick({ target, defaultPrevented }: Event): void {
      if (!defaultPrevented && (target as Element).closest('a[href="#members"]')) back()
    }
    addEventListener('click', onClick)
    return () => removeEventListener('click', onClick)
  }, [])
  const done = async (news: string): Promise<void> => {
    await onChange()
    go({ type: 'list', news })
  }
  if (step.type === 'import')
    return (
      <Import sheets={step.sheets} zone={association.zone} isFirst={isEmpty} onDone={done} onCancel={back} />
    )
  if (step.type === 'edit')
    return (
      <MemberForm {...step} hasProvider={association.provider !== undefined} onDone={done} onCancel={back} />
    )
  if (step.type === 'choose' || isEmpty)
    return (
      <Chooser onRead={(sheets) => go({ type: 'import', sheets })}>
        <button
          type="button"
          onClick={isEmpty ? () => go({ type: 'edit', member: null, hasWeights: false }) : back}
        >
          {t(isEmpty ? 'addOne' : 'cancel')}
        </button>
      </Chooser>
    )
  return (
    <section class="stack">
      <h2>{t('title')}</h2>
      <p role="status">
        {step.news && <strong>{step.news} </strong>}
        {t('counts', { members: association.invited, entitled: association.entitled })}{' '}
        {association.members > association.invited &&
          t('others', { count: association.members - association.invited })}
      </p>
      <Twins onDone={done} />
      <GroupLinks />
      <MemberList
        key={association.invited}
        today={todayIn(association.zone)}
        onEdit={(member, hasWeights) => go({ type: 'edit', member, hasWeights })}
      >
        <button type="button" onClick={() => go({ type: 'choose' })}>
          {t('importList')}
        </button>
      </MemberList>
      {children}
    </section>
  )
}
