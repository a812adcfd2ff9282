import type { JSX } from 'preact'
import { areCompeting } from '../../../../meeting/parts/agenda/standing/clashes.ts'
import { changedLinesIn } from '../../../../meeting/parts/agenda/standing/passages.ts'
import { carriedAmendments } from '../../../../meeting/parts/agenda/standing/wording.ts'
import { rowsFor, Text } from '../../forms/terms/fields.tsx'
import { t } from '../../forms/terms/texts.ts'
import type { State } from '../../live/state.ts'
import type { Change } from './buttons.tsx'
import { Heading, Wording } from './heading.tsx'
import type { Phase } from './phase.ts'

type OvertakenProps = Extract<Phase, { type: 'overtaken' }> & { state: State; onChange: Change }

/** An amendment whose words have changed, for the chair to word against the present text, or to let fall. */
export function OvertakenStep({ state, onChange, ...phase }: OvertakenProps): JSX.Element {
  const { item, motion, present, proposed, text } = phase
  const carried = carriedAmendments(state.agenda, motion).filter((one) => areCompeting(one, item))
  const { from, to } = changedLinesIn(present, proposed)
  const [before, after] = [proposed.slice(0, from), proposed.slice(to)]
  const words = text.slice(before.length, text.length - after.length)
  return (
    <>
      <Heading over={[t('item.label', { label: item.label }), item.mover]} title={t('overtaken.title')} />
      <p>{t('overtaken.why', { n: carried.length, labels: t.list(carried.map(({ label }) => label)) })}</p>
      {text === present ? <p>{t('overtaken.same')}</p> : <Wording item={{ text, original: present }} />}
      <details>
        <summary>{t('overtaken.change')}</summary>
        <Text
          id="overtaken-text"
          label={t('amending.text')}
          rows={rowsFor(words)}
          value={words}
          onWrite={(typed) => onChange({ wording: before + typed + after })}
        />
      </details>
      <h3>{t('overtaken.asMoved')}</h3>
      <Wording item={item} />
    </>
  )
}
