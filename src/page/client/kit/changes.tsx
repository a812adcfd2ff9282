import type { JSX } from 'preact'
import { useMemo } from 'preact/hooks'
import './changes.css'
import { piecesOf } from './edits.ts'

/** A text with what was struck and what was added marked, word by word. */
export function Changes({ before, after }: { before: string; after: string }): JSX.Element {
  const pieces = useMemo(() => piecesOf(before, after), [before, after])
  return (
    <span class="changes" dir="auto">
      {pieces.map(({ kept, struck, added }, at) => (
        <span key={at}>
          {kept}
          {struck !== '' && <del>{struck}</del>}
          {added !== '' && <ins>{added}</ins>}
        </span>
      ))}
    </span>
  )
}
