import type { JSX } from 'preact'
import { useMemo } from 'preact/hooks'
import english from '../../../texts/en/vote.json' with { type: 'json' }
import './style/changes.css'
import './style/numbered.css'
import { changeTexts } from './change-texts.ts'
import { Contained } from './contained.tsx'
import type { Piece } from '../../../meeting/parts/agenda/standing/edits.ts'
import {
  oldAndNew,
  type Passage,
  passagesOf,
  type PresentMotion,
} from '../../../meeting/parts/agenda/standing/passages.ts'
import { catalogue } from './texts.ts'

const t = catalogue(english)

/**
 * `numbers` are those of `before`, and `present` is the text into which the change would go. `context` is the number of
 * characters that stay around a change in a long paragraph.
 */
type ChangesProps = {
  before: string
  after: string
  numbers?: string | undefined
  present?: PresentMotion | undefined
  context?: number | undefined
}

/** The passages that differ, with what was struck and what was added marked, word by word. */
export const Changes = (props: ChangesProps): JSX.Element => (
  <Contained instead={props.after} until={props.after}>
    <Passages {...props} />
  </Contained>
)

function Passages({ before, after, numbers, present, context }: ChangesProps): JSX.Element {
  const passages = useMemo(
    () => passagesOf({ original: before, text: after, numbers }, context, present),
    [before, after, numbers, context, present?.text, present?.numbers],
  )
  return (
    <span class="changes" dir="auto">
      {passages.map((passage, at) => (
        <MarkedPassage key={at} {...passage} />
      ))}
    </span>
  )
}

const MarkedPassage = ({ place, follows, pieces }: Passage): JSX.Element => (
  <span class={place ? 'passage' : undefined}>
    {place && <small>{t('place', place)} </small>}
    {follows && (
      <span class="numbered" data-number={follows.number}>
        {follows.words}{' '}
      </span>
    )}
    {pieces.map((piece, n) => (
      <Marked key={n} {...piece} />
    ))}
  </span>
)

type OldAndNewProps = { motion: { text: string; presentWording?: string } | undefined; isFolded?: boolean }

/** How a motion differs from the words that it would replace. */
export const OldAndNew = ({ motion, isFolded }: OldAndNewProps): JSX.Element | null =>
  motion?.presentWording && motion.text !== '' ? (
    <details class="old-and-new" open={!isFolded}>
      <summary>{changeTexts('oldAndNew')}</summary>
      <p class="step-text">
        <MarkedWhole before={motion.presentWording} after={motion.text} />
      </p>
    </details>
  ) : null

export function MarkedWhole({ before, after }: { before: string; after: string }): JSX.Element {
  const passage = useMemo(() => oldAndNew(before, after), [before, after])
  return (
    <span class="changes" dir="auto">
      <MarkedPassage {...passage} />
    </span>
  )
}

const Marked = ({ kept, struck, added }: Piece): JSX.Element => (
  <span>
    {kept}
    {struck !== '' && (
      <del data-said={changeTexts('change.struck')} data-end={changeTexts('change.end')}>
        {struck}
      </del>
    )}
    {added !== '' && (
      <ins data-said={changeTexts('change.added')} data-end={changeTexts('change.end')}>
        {added}
      </ins>
    )}
  </span>
)
