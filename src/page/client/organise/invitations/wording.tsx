import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { addressOf, call, inNewTab, useAction } from '../api.ts'
import { Field, Form } from '../controls.tsx'
import { Period } from './period.tsx'
import { Preview } from './preview.tsx'
import type { ListProps } from './send-button.tsx'
import { t } from './texts.ts'
import { saveChanges } from '../save-changes.ts'
import { useDraft } from '../../kit/drafts/use-draft.ts'
import { useOwnDrafts } from '../drafts.ts'

export type Wording = ListProps['list']['wording']

const parts = ['opening', 'closing', 'signature'] as const

const wordingFormName = (path: string): string => `wording ${path}`

/** The form then opens by itself, so that no invitation goes out without those words unnoticed. */
export const useHasWordingDraft = (path: string): boolean =>
  useOwnDrafts().read(wordingFormName(path)) !== null

/** What the invitation says, and by when it has to go. */
export function Contents(props: ListProps): JSX.Element {
  const { path, list } = props
  const [shown, show] = useState<'form' | 'mail' | null>(useHasWordingDraft(path) ? 'form' : null)
  const isOwn = parts.some((part) => list.wording[part] !== '')
  return (
    <section class="card stack">
      <h3>{t('wording')}</h3>
      {list.convening && !list.isVote && <Period convening={list.convening} />}
      {shown === 'form' ? (
        <WordingForm {...props} onDone={(isSaved) => show(isSaved ? 'mail' : null)} />
      ) : (
        <div class="row links">
          <button type="button" class="link" onClick={() => show('form')}>
            {t(isOwn ? 'wording.change' : 'wording.write')}
          </button>
          <button
            type="button"
            class="link"
            aria-expanded={shown === 'mail'}
            onClick={() => show(shown ? null : 'mail')}
          >
            {t('preview')}
          </button>
          {list.allowsProxies && (
            <a class="link" {...inNewTab} href={addressOf(`${path}/proxy-form`)}>
              {t('proxy.print')}
            </a>
          )}
        </div>
      )}
      {shown === 'mail' && <Preview path={path} whom="toInvite" />}
    </section>
  )
}

type FieldProps = { part: keyof Wording; value: string; onChange: (text: string) => void }

/** The server refuses what is too long. A field with a greatest length would cut a pasted text off without a word. */
export const WordingField = ({ part, value, onChange }: FieldProps): JSX.Element => (
  <Field label={t(`wording.${part}`)}>
    <textarea
      dir="auto"
      rows={part === 'opening' ? 5 : 3}
      value={value}
      onInput={(event) => onChange(event.currentTarget.value)}
    />
  </Field>
)

export function WordingForm({
  path,
  list,
  onChange,
  onDone,
}: ListProps & { onDone: (isSaved: boolean) => void }): JSX.Element {
  const draft = useDraft(useOwnDrafts(), wordingFormName(path), list.wording, (typed) => Object.values(typed))
  const { values: wording } = draft
  const action = useAction(t)
  const save = async (): Promise<void> => {
    await saveChanges({
      seen: draft.seen,
      values: wording,
      describe: ({ opening, closing, signature }) => ({
        opening: [t('wording.opening'), opening],
        closing: [t('wording.closing'), closing],
        signature: [t('wording.signature'), signature],
      }),
      send: (changes) => call('PUT', `${path}/wording`, changes),
    })
    draft.end()
    await onChange()
    onDone(true)
  }
  const cancel = (
    <button
      type="button"
      onClick={() => {
        draft.discard()
        onDone(false)
      }}
    >
      {t('cancel')}
    </button>
  )
  return (
    <Form action={action} submit={t('wording.save')} onSubmit={save} beside={cancel} draft={draft}>
      <p class="hint">{t('wording.about')}</p>
      {parts.map((part) => (
        <WordingField
          key={part}
          part={part}
          value={wording[part]}
          onChange={(text) => draft.change({ [part]: text })}
        />
      ))}
    </Form>
  )
}
