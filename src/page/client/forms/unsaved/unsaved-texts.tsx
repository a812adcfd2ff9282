import type { JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import english from '../../../../texts/en/unsaved.json' with { type: 'json' }
import { catalogue } from '../../kit/texts.ts'
import type { Vault } from '../../kit/vault.ts'
import { headingsName } from './names.ts'
import { readUnsavedTexts, type StoredNotes, type UnsavedText } from './read.ts'

const t = catalogue(english)

/** Shows what was typed at the desk or the table and can no longer be saved, so that it can be copied into the minutes. */
export function UnsavedTexts({ vault, agenda }: { vault: Vault; agenda: StoredNotes }): JSX.Element | null {
  const [discarded, countDiscarded] = useState(0)
  const texts = readUnsavedTexts(vault, agenda)
  const headings = vault.read<Record<number, string>>(headingsName, {})
  const isShown = texts.length > 0
  useLayoutEffect(() => {
    if (isShown) scrollTo(0, 0)
  }, [isShown])
  if (!isShown) return null
  return (
    <section class="unsaved" aria-labelledby="unsaved-title">
      <div role="alert">
        <h2 id="unsaved-title">{t('title')}</h2>
        <p>{t('about')}</p>
      </div>
      {texts.map((unsaved) => (
        <CopyableText
          key={`${unsaved.kind} ${unsaved.item}`}
          unsaved={unsaved}
          heading={unsaved.item === null ? undefined : headings[unsaved.item]}
          onDiscard={() => {
            unsaved.discard()
            countDiscarded(discarded + 1)
          }}
        />
      ))}
    </section>
  )
}

type CopyableProps = { unsaved: UnsavedText; heading: string | undefined; onDiscard: () => void }

function CopyableText({ unsaved: { kind, item, text }, heading, onDiscard }: CopyableProps): JSX.Element {
  const field = useRef<HTMLTextAreaElement>(null)
  const [copied, setCopied] = useState<'copied' | 'notCopied' | null>(null)
  const id = `unsaved-${kind}-${item}`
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
        <button type="button" class="link" onClick={({ detail }) => detail < 2 && onDiscard()}>
          {t('discard')}
        </button>
      </p>
    </div>
  )
}
