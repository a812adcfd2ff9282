import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { call, useLoaded } from './api.ts'
import { Fault } from './controls.tsx'
import { meetingsUpTo } from './open-items.tsx'
import { t } from './texts.ts'
import { timeOf } from './when.ts'
import type { Who } from './who-field.tsx'

type Plan = Who & Readonly<{ copyOf: number | null; when: string }>

/** A copy lacks the items that approved earlier minutes. In their place this offers the body's unapproved ones, ticked if there were such items. */
export function useCopiedApprovals({ copyOf, when, group, members }: Plan): {
  ticks: JSX.Element
  approves: number[]
} {
  const [ticked, tick] = useState<Readonly<Record<number, boolean>>>({})
  const { data, fault } = useLoaded(`approvals ${copyOf}`, async () => {
    const source = copyOf === null ? null : await call('GET', `/meetings/${copyOf}`)
    const unapproved = source ? await call('GET', '/unapproved') : []
    return { source, unapproved }
  })
  const { source, unapproved = [] } = data ?? {}
  const hasSameList = String(members?.toSorted((one, other) => one - other)) === String(source?.members)
  // All who are invited can read the minutes, so those of another body are not offered.
  const ofBody = unapproved.filter((one) =>
    group ? one.group === group : members ? one.id === copyOf && hasSameList : one.isForAll,
  )
  const offered = source?.id === copyOf ? meetingsUpTo(when, ofBody) : []
  const didApprove = source?.agenda.some(({ approves }) => approves) === true
  const isTicked = (id: number): boolean => ticked[id] ?? didApprove
  const ticks =
    offered.length === 0 ? (
      <Fault>{fault}</Fault>
    ) : (
      <fieldset>
        <legend>{t('approval')}</legend>
        {offered.map((one) => (
          <label key={one.id} class="choice">
            <input
              type="checkbox"
              checked={isTicked(one.id)}
              onChange={() => tick({ ...ticked, [one.id]: !isTicked(one.id) })}
            />
            <bdi>{`${one.title}, ${timeOf(one, 'long')}`}</bdi>
          </label>
        ))}
        <p class="hint">{t('approval.about')}</p>
      </fieldset>
    )
  return { ticks, approves: offered.map(({ id }) => id).filter(isTicked) }
}
