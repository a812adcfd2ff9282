import type { JSX } from 'preact'
import { type LegalKind, legalKinds, maxLegalText } from '../../../association/data.ts'
import { helpWords } from '../kit/help.tsx'
import { LimitedArea } from '../kit/limited.tsx'
import { call, useAction, useLoaded } from './api.ts'
import { Fault, Field, Form } from './controls.tsx'
import { goTo } from './section.ts'
import { t } from './texts.ts'
import { saveChanges } from './save-changes.ts'
import { useDraft } from '../kit/drafts/use-draft.ts'
import { useOwnDrafts } from './drafts.ts'

/** The form for the privacy notice and the imprint. */
export function LegalForm(): JSX.Element {
  const { data, fault } = useLoaded('/legal')
  return data ? <LegalFields known={data} /> : <Fault>{fault}</Fault>
}

function LegalFields({ known }: { known: Record<LegalKind, string> }): JSX.Element {
  const draft = useDraft(useOwnDrafts(), 'legal', known, (typed) => Object.values(typed))
  const { values: texts } = draft
  const action = useAction()
  const save = async (): Promise<void> => {
    await saveChanges({
      ...draft,
      describe: ({ privacy, imprint }) => ({
        privacy: [helpWords('privacy'), privacy],
        imprint: [helpWords('imprint'), imprint],
      }),
      send: (changes) => call('PUT', '/legal', changes),
    })
    draft.end()
    goTo('settings')
  }
  return (
    <Form action={action} submit={t('save')} onSubmit={save} draft={draft}>
      <h2>{t('legal')}</h2>
      <p>{t('legal.about')}</p>
      {legalKinds.map((kind) => (
        <Field key={kind} label={helpWords(kind)}>
          <LimitedArea
            rows={5}
            limit={maxLegalText}
            value={texts[kind]}
            onInput={({ currentTarget }) => draft.change({ [kind]: currentTarget.value })}
          />
        </Field>
      ))}
    </Form>
  )
}
