import { Fragment, type JSX } from 'preact'
import { asWorded, withOnly } from '../../../../meeting/parts/agenda/standing/amended.ts'
import {
  hasNumbers,
  type NumberedText,
  numbersOf,
} from '../../../../meeting/parts/agenda/standing/paragraphs.ts'
import { placeOf } from '../../../../meeting/parts/agenda/standing/passages.ts'
import type { PlacedChange } from '../../../../meeting/parts/agenda/standing/placing.ts'
import { onSameParagraph } from '../../../../meeting/parts/agenda/standing/same-paragraph.ts'
import { besideCarried, carriedAmendments } from '../../../../meeting/parts/agenda/standing/wording.ts'
import { t as ballotTexts } from '../../ballot/texts.ts'
import { rowsFor, Text } from '../../forms/terms/fields.tsx'
import { t } from '../../forms/terms/texts.ts'
import type { State } from '../../live/state.ts'
import type { Change } from './buttons.tsx'
import { Heading, Wording } from './heading.tsx'
import type { Phase } from './phase.ts'

type OvertakenProps = Extract<Phase, { type: 'overtaken' }> & { state: State; onChange: Change }

const labelOf = (clash: PlacedChange, motion: NumberedText): string =>
  hasNumbers(motion)
    ? `${ballotTexts('place', placeOf(clash, numbersOf(motion)))} · ${t('overtaken.field')}`
    : t('overtaken.field')

/**
 * An amendment whose paragraph has changed, for the chair to word against the present text, or to let fall.
 * No wording is proposed: only a person knows which of the carried words the mover wants to keep.
 */
export function OvertakenStep({ state, onChange, ...phase }: OvertakenProps): JSX.Element {
  const { item, motion, present, clashes, fields, text } = phase
  const all = carriedAmendments(state.agenda, motion)
  const carried = item.numbers ? onSameParagraph(all, item) : all
  function write(place: number, typed: string): void {
    const edited = fields.map((words, n) => (n === place ? typed : words))
    const worded = asWorded(present, besideCarried(state.agenda, motion, item), edited)
    onChange({ rewording: { present, fields: edited, text: worded } })
  }
  return (
    <>
      <Heading over={[t('item.label', { label: item.label }), item.mover]} title={t('overtaken.title')} />
      <p>{t('overtaken.why', { n: carried.length, labels: t.list(carried.map(({ label }) => label)) })}</p>
      {motion.amended ? (
        <Wording item={item} />
      ) : (
        clashes.map((clash, n) => (
          <Fragment key={n}>
            <Wording item={{ ...item, text: withOnly(item, clash.asMoved) }} />
            <Text
              id={`overtaken-text-${n}`}
              label={labelOf(clash, motion)}
              rows={rowsFor(fields[n] ?? '')}
              value={fields[n] ?? ''}
              onWrite={(typed) => write(n, typed)}
            />
          </Fragment>
        ))
      )}
      {text !== present && !motion.amended && (
        <Wording item={{ text, original: present, numbers: motion.numbers }} />
      )}
    </>
  )
}
