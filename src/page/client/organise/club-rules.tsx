import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { maxPaperMegabytes } from '../../../association/data.ts'
import { addressOf, call, useAction, useLoaded } from './api.ts'
import { Asking, Fault, Field, Form } from './controls.tsx'
import { PaperChooser, requirePaperSize } from './papers.tsx'
import { useRole } from './role.ts'
import { t } from './texts.ts'
import { dayOf } from './when.ts'

/** The one file with the association's rules. */
export function ClubRules(): JSX.Element | null {
  const { data, fault, reload } = useLoaded('/club-rules')
  const [chosen, choose] = useState<File | null>(null)
  const mayEdit = useRole() !== 'groupOrganiser'
  const rules = data?.rules
  if (!rules && !mayEdit) return null
  return (
    <section class="card stack">
      <h3>{t('clubRules')}</h3>
      <Fault>{fault}</Fault>
      {rules && (
        <p>
          <a href={addressOf('/club-rules.pdf')} download="">
            {t('clubRules.file', { day: dayOf(rules.day) })}
          </a>
        </p>
      )}
      {mayEdit && <p class="hint">{t('clubRules.about', { megabytes: maxPaperMegabytes })}</p>}
      {chosen && <DateForm file={chosen} onDone={() => reload().then(() => choose(null))} />}
      {mayEdit && !chosen && (
        <div class="row">
          <PaperChooser
            isSingle
            look=""
            label={t(rules ? 'clubRules.replace' : 'clubRules.add')}
            onChoose={([file = null]) => choose(file)}
          />
          {rules && (
            <Asking
              label={t('remove')}
              title={t('remove.title', { name: rules.name })}
              yes={t('remove')}
              onYes={() => call('DELETE', '/club-rules').then(reload)}
            >
              <p>{t('clubRules.removing')}</p>
            </Asking>
          )}
        </div>
      )}
    </section>
  )
}

function DateForm({ file, onDone }: { file: File; onDone: () => Promise<void> }): JSX.Element {
  const [day, setDay] = useState('')
  const store = async (): Promise<void> => {
    requirePaperSize(file)
    await call(
      'PUT',
      `/club-rules?${new URLSearchParams({ name: file.name.slice(-200), day }).toString()}`,
      file,
    )
    await onDone()
  }
  const cancel = (
    <button type="button" onClick={() => void onDone()}>
      {t('cancel')}
    </button>
  )
  return (
    <Form action={useAction()} submit={t('clubRules.store')} onSubmit={store} beside={cancel}>
      <Field label={t('clubRules.day')} hint={file.name}>
        <input
          required
          type="date"
          min="1900-01-01"
          max="2999-12-31"
          value={day}
          onInput={({ currentTarget }) => setDay(currentTarget.value)}
        />
      </Field>
    </Form>
  )
}
