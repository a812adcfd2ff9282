import type { JSX } from 'preact'
import { useMemo } from 'preact/hooks'
import english from '../../../texts/en/vote.json' with { type: 'json' }
import './style/changes.css'
import { Contained } from './contained.tsx'
import { piecesOf } from '../../../meeting/parts/agenda/standing/edits.ts'
import { catalogue } from './texts.ts'

const t = catalogue(english)

type ChangesProps = { before: string; after: string }

/** A text with what was struck and what was added marked, word by word. */
export const Changes = (props: ChangesProps): JSX.Element => (
  <Contained instead={props.after} until={props.after}>
    <Marked {...props} />
  </Contained>
)

function Marked({ before, after }: ChangesProps): JSX.Element {
  const pieces = useMemo(() => piecesOf(before, after), [before, after])
  return (
    <span class="changes" dir="auto">
      {pieces.map(({ kept, struck, added }, at) => (
        <span key={at}>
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
      ))}
    </span>
  )
}
