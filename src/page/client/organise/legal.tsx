import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { type LegalKind, legalKinds, maxLegalText } from '../../../association/data.ts'
import { helpWords } from '../kit/help.tsx'
import { LimitedArea } from '../kit/limited.tsx'
import { call, useAction, useLoaded } from './api.ts'
import { Fault, Field, Form } from './controls.tsx'
import { goTo } from './section.ts'
import { t } from './texts.ts'
import { reconcile, useSeen } from '../kit/reconcile.tsx'
import { withBase } from '../../../hub/base-stamps.ts'

/** The form for the privacy notice and the imprint. */
export function LegalForm(): JSX.Element {
  const { data, fault } = useLoaded('/legal')
  const [typed, setTyped] = useState<Partial<Record<LegalKind, string>>>({})
  const action = useAction()
  const seen = useSeen(data, typed)
  if (!data) return <Fault>{fault}</Fault>
  const texts = { ...data, ...typed }
  const save = async (): Promise<void> => {
    const stored = await call('GET', '/legal')
    const merged = await reconcile(seen, texts, stored)
    if (!merged) return
    await call('PUT', '/legal', withBase(merged, stored))
    goTo('settings')
  }
  return (
    <Form action={action} submit={t('save')} onSubmit={save}>
      <h2>{t('legal')}</h2>
      <p>{t('legal.about')}</p>
      {legalKinds.map((kind) => (
        <Field key={kind} label={helpWords(kind)}>
          <LimitedArea
            rows={5}
            limit={maxLegalText}
            value={texts[kind]}
            onInput={({ currentTarget }) => setTyped({ ...typed, [kind]: currentTarget.value })}
          />
        </Field>
      ))}
    </Form>
  )
}
