import type { JSX } from 'preact'
import { wordingOf } from '../../../../meeting/parts/agenda/standing/wording.ts'
import { rowsFor, Text } from '../../forms/terms/fields.tsx'
import { t } from '../../forms/terms/texts.ts'
import type { Item } from '../../live/assembly/items.ts'
import type { State } from '../../live/state.ts'
import type { Change } from './buttons.tsx'
import type { Dividing } from './division.ts'
import { Heading, Warning } from './heading.tsx'
import { nameOf } from './order.ts'

type DividingProps = { state: State; item: Item; dividing: Dividing; onChange: Change }

/** The chair writes the motions that take a motion's place, each starting from its text. */
export function DividingStep({ state, item, dividing, onChange }: DividingProps): JSX.Element {
  const wording = wordingOf(item)
  const write = (at: number, typed: string): void =>
    onChange({ dividing: dividing.map((text, n) => (n === at ? typed : text)) })
  return (
    <>
      <Heading over={[nameOf(item)]} title={t('do.divide')} />
      {Boolean(state.assembly?.advanceVoters) && <Warning>{t('divide.advance')}</Warning>}
      <p class="hint">{t('divide.more')}</p>
      {dividing.map((text, at) => (
        <Text
          key={at}
          id={`dividing-${at}`}
          label={t('divide.text', { n: at + 1 })}
          rows={rowsFor(wording)}
          value={text}
          onWrite={(typed) => write(at, typed)}
        />
      ))}
      <p>
        <button type="button" class="link" onClick={() => onChange({ dividing: [...dividing, wording] })}>
          {t('divide.another')}
        </button>
      </p>
    </>
  )
}
