import type { ComponentChildren, JSX } from 'preact'
import { useMemo } from 'preact/hooks'
import english from '../../../texts/en/vote.json' with { type: 'json' }
import './style/changes.css'
import { Contained } from './contained.tsx'
import type { Piece } from '../../../meeting/parts/agenda/standing/edits.ts'
import {
  paragraphsOf,
  passagesOf,
  type Place,
  placesAsMoved,
  placeValues,
} from '../../../meeting/parts/agenda/standing/passages.ts'
import { catalogue } from './texts.ts'

const t = catalogue(english)

/** `context` is the number of characters that stay around a change in a long paragraph. `own` is the amendment as it was moved. */
type ChangesProps = {
  before: string
  after: string
  context?: number | undefined
  own?: Parameters<typeof placesAsMoved>[1] | undefined
}

/** The passages that differ, with what was struck and what was added marked, word by word. */
export const Changes = (props: ChangesProps): JSX.Element => (
  <Contained instead={props.after} until={props.after}>
    <Passages {...props} />
  </Contained>
)

/** The place that the motion book has comes first. */
function placeText(now: Place, moved: Place): string {
  const place = t('place', placeValues(moved))
  return moved.from === now.from && moved.to === now.to
    ? place
    : `${place} ${t('place.now', placeValues(now))}`
}

function Passages({ before, after, context, own }: ChangesProps): JSX.Element {
  const passages = useMemo(() => passagesOf(before, after, context), [before, after, context])
  const moved = useMemo(() => (own ? placesAsMoved(passages, own) : []), [passages, own?.original, own?.text])
  return (
    <span class="changes" dir="auto">
      {passages.map(({ place, pieces }, at) => (
        <span key={at} class={place ? 'passage' : undefined}>
          {place && <small>{placeText(place, moved[at] ?? place)} </small>}
          {pieces.map((piece, n) => (
            <Marked key={n} {...piece} />
          ))}
        </span>
      ))}
    </span>
  )
}

const Marked = ({ kept, struck, added }: Piece): JSX.Element => (
  <span>
    {kept}
    {struck !== '' && (
      <del data-said={t('change.struck')} data-end={t('change.end')}>
        {struck}
      </del>
    )}
    {added !== '' && (
      <ins data-said={t('change.added')} data-end={t('change.end')}>
        {added}
      </ins>
    )}
  </span>
)

type NumberedProps = { text: string; each?: (paragraph: string, index: number) => ComponentChildren }

/** A long motion. Its numbers are drawn by the style, so that they are not copied with it. */
export const Numbered = ({ text, each = (paragraph) => paragraph }: NumberedProps): JSX.Element => (
  <>
    {paragraphsOf(text).map((paragraph, n) => (
      <span key={n} class="numbered" data-number={n + 1} dir="auto">
        {each(paragraph, n)}
      </span>
    ))}
  </>
)
