import type { JSX } from 'preact'
import {
  againstPresent,
  isOvertaken,
  placeToWord,
} from '../../../../meeting/parts/agenda/standing/clashes.ts'
import { isNumbered } from '../../../../meeting/parts/agenda/standing/passages.ts'
import { textToAmend, wordingOf } from '../../../../meeting/parts/agenda/standing/wording.ts'
import { maxWords } from '../../../../meeting/voting/words.ts'
import { Link } from '../../ballot/step.tsx'
import { Changes, Numbered } from '../../kit/changes.tsx'
import type { Item } from '../../live/assembly/items.ts'
import { useKept } from '../../live/hooks.ts'
import { nameOf } from '../../proceedings/items.tsx'
import { t } from '../../proceedings/texts.ts'
import { Field, type FormProps, Frame } from './form-frame.tsx'
import { s } from './sheet-texts.ts'

type Words = { original: string; text: string }

/**
 * `text` is the whole text. Its first `head` and last `tail` characters are not in the field.
 * `earlier` is what the member had written before a sentence of it was changed.
 */
type Draft = Words & { head?: number; tail?: number; reason?: string; earlier?: Words | undefined }

/** Another amendment may have been carried since the draft was begun. */
function draftNow(kept: Draft | null, start: string): Draft {
  if (!kept || kept.original === start) return kept ?? { original: start, text: start }
  const { original, text, reason = '', earlier } = kept
  const draft = { original: start, text: againstPresent(start, kept), reason, earlier }
  if (!isOvertaken(start, kept)) return draft
  const { from, to } = placeToWord(start, kept)
  return { ...draft, head: from, tail: draft.text.length - to, earlier: { original, text } }
}

function pickedIn(text: string, paragraph: number): Draft {
  const { 0: words = '', index = 0 } = Array.from(text.matchAll(/^.*\S.*$/gm))[paragraph] ?? {}
  return { original: text, text, head: index, tail: text.length - index - words.length }
}

export function AmendmentForm({ item, ...props }: FormProps & { item: Item }): JSX.Element {
  const [kept, keep] = useKept<Draft | null>(`amendment.${item.id}`, null)
  const original = wordingOf(item)
  const start = textToAmend(props.state.agenda, item)
  const frame = { ...props, over: nameOf(item), title: t('amend.title') }
  if (!kept && isNumbered(start))
    return (
      <Frame {...frame} label={s('amend.pick')} command={null}>
        <p class="step-text">
          <Numbered
            text={start}
            each={(paragraph, n) => (
              <>
                {paragraph}{' '}
                <Link onPress={() => keep(pickedIn(start, n))}>{s('amend.paragraph', { n: n + 1 })}</Link>
              </>
            )}
          />
        </p>
        <Link onPress={() => keep({ original: start, text: start })}>{s('amend.whole')}</Link>
      </Frame>
    )

  const draft = draftNow(kept, start)
  const { text, head = 0, tail = 0, reason = '', earlier } = draft
  const [before, after] = [text.slice(0, head), text.slice(text.length - tail)]
  const isChanged = [original, start].every((known) => known.trim() !== text.trim())
  const background = reason.trim() !== '' && { background: reason }
  return (
    <Frame
      {...frame}
      label={s(isChanged ? 'amend.send' : 'amend.first')}
      command={isChanged ? { type: 'amend', item: item.id, text, original, ...background } : null}
      onStored={() => keep(null)}
    >
      {earlier && (
        <>
          <p role="status">{s('amend.earlier')}</p>
          <p class="step-text" dir="auto">
            <Changes before={earlier.original} after={earlier.text} />
          </p>
        </>
      )}
      <Field
        label={s('amend.field')}
        value={text.slice(head, text.length - tail)}
        limit={maxWords - head - tail}
        rows={5}
        onWrite={(typed) => keep({ ...draft, text: before + typed + after })}
      />
      {!isChanged && isNumbered(start) && <Link onPress={() => keep(null)}>{s('amend.other')}</Link>}
      {isChanged && (
        <>
          <h3>{s('amend.preview')}</h3>
          <p class="step-text" dir="auto">
            <Changes before={original} after={text} />
          </p>
          <Field
            label={s('amend.reason')}
            value={reason}
            limit={maxWords}
            rows={2}
            onWrite={(typed) => keep({ ...draft, reason: typed })}
          />
          <p class="hint">{s('amend.more')}</p>
        </>
      )}
    </Frame>
  )
}
