import type { JSX } from 'preact'
import type { DeskData } from '../../../../meeting/long/data.ts'
import { Warnings } from '../../ballot/warnings.tsx'
import { callWithPass, Fault, useLoaded } from '../hooks.ts'
import { t } from './texts.ts'

/** The notes that members get with the result. Questions that have the same notes share them. */
export function ResultNotes({ desk: { meeting, incidents } }: { desk: DeskData }): JSX.Element {
  const { data, fault } = useLoaded(`notes ${incidents.length}`, () =>
    callWithPass(meeting, 'minutes.warnings'),
  )
  const noted = (data ?? []).map((one) => ({ ...one, key: JSON.stringify([one.remark, one.warnings]) }))
  return (
    <>
      <Fault>{fault}</Fault>
      {Array.from(new Map(noted.map((one) => [one.key, one])), ([key, { warnings, remark }]) => (
        <div key={key}>
          <p class="hint" dir="auto">
            {t('result.notes', {
              questions: noted
                .filter((one) => one.key === key)
                .map(({ name }) => name)
                .join(' · '),
            })}
          </p>
          <Warnings warnings={warnings} remark={remark} />
        </div>
      ))}
    </>
  )
}
