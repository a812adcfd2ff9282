import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { asAmended, asWorded, wordsAtClashes } from '../../../../meeting/parts/agenda/standing/amended.ts'
import { hasNumbers } from '../../../../meeting/parts/agenda/standing/paragraphs.ts'
import { numberedText } from '../../../../meeting/parts/agenda/standing/work-in.ts'
import { textToAmend, wordingOf } from '../../../../meeting/parts/agenda/standing/wording.ts'
import { maxWords } from '../../../../meeting/voting/words.ts'
import { Link } from '../../ballot/step.tsx'
import { Changes } from '../../kit/changes.tsx'
import { Numbered } from '../../kit/numbered.tsx'
import type { Item } from '../../live/assembly/items.ts'
import { useKept } from '../../live/hooks.ts'
import { nameOf, takesAmendments } from '../../proceedings/items.tsx'
import { t } from '../../proceedings/texts.ts'
import { Field, type FormProps, Frame } from './form-frame.tsx'
import { s } from './sheet-texts.ts'

type Words = { original: string; text: string }

/**
 * `text` is the whole text. Its first `head` and last `tail` characters are not in the field.
 * `earlier` is what the member had written before a paragraph of it was changed.
 */
type Draft = Words & { head?: number; tail?: number; reason?: string; earlier?: Words | undefined }

/** Another amendment may have been carried since the draft was begun. */
function draftNow(kept: Draft | null, start: string): Draft {
  if (!kept || kept.original === start) return kept ?? { original: start, text: start }
  const { original, text, reason = '', earlier } = kept
  const amended = asAmended(start, kept)
  if (amended !== null) return { original: start, text: amended, reason, earlier }
  // The field reaches from the first clash to the last. No stored text has this sign.
  const clashes = wordsAtClashes(start, kept)
  const marked = asWorded(
    start,
    kept,
    clashes.map(() => '\0'),
  )
  return {
    original: start,
    text: marked.split('\0').reduce((whole, part, n) => whole + (clashes[n - 1] ?? '') + part),
    head: marked.indexOf('\0'),
    tail: marked.length - marked.lastIndexOf('\0') - 1,
    reason,
    earlier: { original, text },
  }
}

function pickedIn(text: string, paragraph: number): Draft {
  const { 0: words = '', index = 0 } = Array.from(text.matchAll(/^.*\S.*$/gm))[paragraph] ?? {}
  return { original: text, text, head: index, tail: text.length - index - words.length }
}

/** The way to an amendment from outside the agenda. */
export function MotionPicker(props: FormProps): JSX.Element {
  const [picked, pick] = useState<number | null>(null)
  const motions = props.state.agenda.filter((one) => takesAmendments(one, props.state))
  const item = motions.length === 1 ? motions[0] : motions.find(({ id }) => id === picked)
  if (item) return <AmendmentForm key={item.id} {...props} item={item} />
  return (
    <Frame {...props} title={t('amend.title')} label={s('amend.motion')} command={null}>
      {motions.map((one) => (
        <button key={one.id} type="button" dir="auto" onClick={() => pick(one.id)}>
          {nameOf(one)}
        </button>
      ))}
    </Frame>
  )
}

export function AmendmentForm({ item, ...props }: FormProps & { item: Item }): JSX.Element {
  const [kept, keep] = useKept<Draft | null>(`amendment.${item.id}`, null)
  const original = wordingOf(item)
  const start = textToAmend(props.state.agenda, item)
  const frame = { ...props, over: nameOf(item), title: t('amend.title') }
  const numbered = numberedText([], item, start)
  if (!kept && hasNumbers(numbered))
    return (
      <Frame {...frame} label={s('amend.pick')} command={null}>
        <p class="step-text">
          <Numbered
            {...numbered}
            each={(paragraph, number, n) => (
              <>
                {paragraph}{' '}
                <Link onPress={() => keep(pickedIn(start, n))}>{s('amend.paragraph', { n: number })}</Link>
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
      command={
        isChanged
          ? { type: 'amend', item: item.id, text: asAmended(start, draft) ?? text, original, ...background }
          : null
      }
      onStored={() => keep(null)}
    >
      {earlier && (
        <>
          <p role="status">{s('amend.earlier')}</p>
          <p class="step-text" dir="auto">
            <Changes
              before={earlier.original}
              after={earlier.text}
              numbers={numberedText([], item, earlier.original).numbers}
            />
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
      {(isChanged || hasNumbers(numbered)) && (
        <Link onPress={() => keep(null)}>{s(isChanged ? 'amend.discard' : 'amend.other')}</Link>
      )}
      {isChanged && (
        <>
          <h3>{s('amend.preview')}</h3>
          <p class="step-text" dir="auto">
            <Changes before={original} after={text} numbers={item.numbers} />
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
