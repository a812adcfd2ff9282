import type { JSX } from 'preact'
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks'
import english from '../../../../texts/en/unsaved.json' with { type: 'json' }
import { catalogue } from '../../kit/texts.ts'
import { readForms, readUnsavedTexts, type StoredNotes, type UnsavedText } from './read.ts'
import type { Drafts } from '../../kit/drafts/store.ts'
import { useDraftList } from '../../kit/drafts/use-draft.ts'
import { isOfPreparation } from './form-names.ts'

const t = catalogue(english)

type UnsavedProps = {
  drafts: Drafts
  headings: Readonly<Record<number, string>>
  agenda?: StoredNotes
  /** Leaves out what the desk and the table show in their own fields. */
  canStillSave?: boolean
}

/** Shows drafts whose forms have gone, so that their words can be copied. */
export function UnsavedTexts({
  drafts,
  headings,
  agenda = [],
  canStillSave,
}: UnsavedProps): JSX.Element | null {
  const id = useId()
  const list = useDraftList(drafts)
  const texts = canStillSave
    ? readForms(drafts, list).filter(({ kind }) => isOfPreparation(kind))
    : readUnsavedTexts(drafts, agenda)
  const isShown = texts.length > 0
  const isDeleted = ({ item }: UnsavedText): boolean =>
    canStillSave === true && item !== null && !(item in headings)
  useLayoutEffect(() => {
    if (isShown && !canStillSave) scrollTo(0, 0)
  }, [isShown])
  if (!isShown) return null
  return (
    <section class={canStillSave ? 'unsaved inset' : 'unsaved'} aria-labelledby={id}>
      <div role="alert">
        <h2 id={id}>{t('title')}</h2>
        <p>{canStillSave ? t(texts.every(isDeleted) ? 'aboutDeleted' : 'aboutLeft') : t('about')}</p>
      </div>
      {texts.map((unsaved) => (
        <CopyableText
          key={`${unsaved.form} ${unsaved.item}`}
          unsaved={unsaved}
          heading={isDeleted(unsaved) ? t('deleted') : headings[unsaved.item ?? 0]}
        />
      ))}
    </section>
  )
}

type CopyableProps = { unsaved: UnsavedText; heading: string | undefined }

function CopyableText({ unsaved: { kind, text, discard }, heading }: CopyableProps): JSX.Element {
  const field = useRef<HTMLTextAreaElement>(null)
  const [copied, setCopied] = useState<'copied' | 'notCopied' | null>(null)
  const id = useId()
  async function copy(): Promise<void> {
    try {
      await navigator.clipboard.writeText(text)
      setCopied('copied')
    } catch {
      field.current?.select()
      setCopied('notCopied')
    }
  }
  return (
    <div>
      <label for={id}>{heading ? t('under', { kind: t(`kind.${kind}`), heading }) : t(`kind.${kind}`)}</label>
      <textarea ref={field} id={id} rows={kind === 'notes' ? 3 : 2} dir="auto" readOnly value={text} />
      <p class="unsaved-buttons">
        <button type="button" onClick={() => void copy()}>
          {t('copy')}
        </button>
        <span role="status">{copied && t(copied)}</span>
        {/* The next text's button may be in the same place by the second click of a double click. */}
        <button type="button" class="link" onClick={({ detail }) => detail < 2 && discard()}>
          {t('discard')}
        </button>
      </p>
    </div>
  )
}
