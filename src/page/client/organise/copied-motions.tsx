import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { CarriedMotion } from '../../../association/data.ts'
import { Tick } from '../forms/choice-fields.tsx'
import { call, useLoaded } from './api.ts'
import { Fault } from './controls.tsx'
import { t } from './texts.ts'

type CopiedMotions = Readonly<{ ticks: JSX.Element; readLeftOut: () => Promise<number[]> }>

/** Asks which of the carried motions come again. What needed a special majority, such as a change of the rules, seldom does. */
export function useCopiedMotions(copyOf: number | null): CopiedMotions {
  const [ticked, tick] = useState<Readonly<Record<string, boolean>>>({})
  const read = async (): Promise<{ of: number | null; motions: CarriedMotion[] }> => ({
    of: copyOf,
    motions: copyOf === null ? [] : await call('GET', `/meetings/${copyOf}/carried`),
  })
  const { data, fault } = useLoaded(`carried ${copyOf}`, read)
  const loaded = data?.of === copyOf ? data : null
  const isTicked = ({ id, wasSpecial }: CarriedMotion): boolean => ticked[`${copyOf} ${id}`] ?? !wasSpecial
  const ticks = loaded?.motions.length ? (
    <fieldset>
      <legend>{t('copy.motions')}</legend>
      {loaded.motions.map((one) => (
        <Tick
          key={one.id}
          label={<bdi>{`${one.label} ${one.title}`}</bdi>}
          value={isTicked(one)}
          onChange={(isOn) => tick({ ...ticked, [`${copyOf} ${one.id}`]: isOn })}
        />
      ))}
    </fieldset>
  ) : (
    <Fault>{fault}</Fault>
  )
  // The form can be sent before the list has come.
  const readLeftOut = async (): Promise<number[]> =>
    (loaded ?? (await read())).motions.filter((one) => !isTicked(one)).map(({ id }) => id)
  return { ticks, readLeftOut }
}
