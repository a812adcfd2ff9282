import type { JSX } from 'preact'
import { areCompeting, placeToWord } from '../../../../meeting/parts/agenda/standing/clashes.ts'
import { carriedAmendments } from '../../../../meeting/parts/agenda/standing/wording.ts'
import { rowsFor, Text } from '../../forms/terms/fields.tsx'
import { t } from '../../forms/terms/texts.ts'
import type { State } from '../../live/state.ts'
import type { Change } from './buttons.tsx'
import { Heading, Wording } from './heading.tsx'
import type { Phase } from './phase.ts'

type OvertakenProps = Extract<Phase, { type: 'overtaken' }> & { state: State; onChange: Change }

/**
 * An amendment whose words have changed, for the chair to word against the present text, or to let fall.
 * No wording is proposed for a changed sentence: only a person knows which of the carried words the mover wants to keep.
 */
export function OvertakenStep({ state, onChange, ...phase }: OvertakenProps): JSX.Element {
  const { item, motion, present, start, text } = phase
  const carried = carriedAmendments(state.agenda, motion).filter((one) => areCompeting(one, item))
  const { from, to } = placeToWord(present, item)
  const [before, after] = [start.slice(0, from), start.slice(to)]
  const words = text.slice(before.length, text.length - after.length)
  return (
    <>
      <Heading over={[t('item.label', { label: item.label }), item.mover]} title={t('overtaken.title')} />
      <p>{t('overtaken.why', { n: carried.length, labels: t.list(carried.map(({ label }) => label)) })}</p>
      <Wording item={item} />
      {!motion.amended && (
        <Text
          id="overtaken-text"
          label={t('amending.text')}
          rows={rowsFor(words)}
          value={words}
          onWrite={(typed) => onChange({ wording: before + typed + after })}
        />
      )}
      {text !== present && <Wording item={{ text, original: present }} />}
    </>
  )
}
