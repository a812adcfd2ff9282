import type { JSX } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import type { Person } from '../../../../association/data.ts'
import { type KeyPlan, majorityAmong, usualTellers } from '../../../../meeting/long/secret/data.ts'
import { Field, PeopleField } from '../hooks.ts'
import { tellersKeys, usualKeys } from './edited.ts'
import { t } from './texts.ts'

type Props = {
  /** Whether the form was opened for these fields. */
  isFirst: boolean
  keys: KeyPlan
  people: readonly Person[]
  onChange: (keys: KeyPlan) => void
}

/** Who holds the key of a secret vote. */
export function KeyFields({ isFirst, keys, people, onChange }: Props): JSX.Element {
  const fields = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (isFirst) fields.current?.querySelector<HTMLElement>('[type=search]')?.focus()
  }, [])
  return (
    <div class="stack" ref={fields}>
      <Field label={t('keys')} hint={t(`keys.${keys.holders}.about`)}>
        <select
          value={keys.holders}
          onChange={({ currentTarget }) =>
            onChange(currentTarget.value === 'server' ? usualKeys : tellersKeys)
          }
        >
          <option value="server">{t('keys.server')}</option>
          <option value="tellers">{t('keys.tellers')}</option>
        </select>
      </Field>
      {keys.holders === 'tellers' && (
        <>
          <PeopleField
            label={t('keys.choose')}
            people={people}
            chosen={keys.tellers}
            onChange={(tellers) => onChange({ ...keys, tellers: [...tellers] })}
          />
          <Field label={t('keys.needed')}>
            <select
              value={keys.threshold}
              onChange={({ currentTarget }) => onChange({ ...keys, threshold: Number(currentTarget.value) })}
            >
              {Array.from(
                { length: Math.max(keys.tellers.length - 1, keys.threshold, usualTellers.threshold) },
                (_, at) => (
                  <option
                    key={at}
                    value={at + 1}
                    disabled={at + 1 < majorityAmong(Math.max(keys.tellers.length, usualTellers.count))}
                  >
                    {t('keys.any', { n: at + 1 })}
                  </option>
                ),
              )}
            </select>
          </Field>
          {keys.threshold < majorityAmong(keys.tellers.length) && <p class="caution">{t('keys.minority')}</p>}
        </>
      )}
    </div>
  )
}
