import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { maxPaperMegabytes } from '../../../association/data.ts'
import { todayIn } from '../../../association/list/dates.ts'
import { addressOf, call, useAction, useLoaded } from './api.ts'
import { Asking, Fault, Field, Form } from './controls.tsx'
import { PaperChooser, requirePaperSize } from './papers.tsx'
import { useRole } from './role.ts'
import { saveChanges } from './save-changes.ts'
import { t } from './texts.ts'
import { dayOf } from './when.ts'

type RulesFile = Readonly<{ name: string; day: string }> | null

/** Puts `next` in the place of `seen`. `send` gets the stamp of what is replaced. */
const replaceRules = (
  seen: RulesFile,
  next: RulesFile,
  send: (base: string) => Promise<unknown>,
): Promise<unknown> =>
  saveChanges({
    seen: { rules: seen },
    values: { rules: next },
    describe: ({ rules }) => ({
      rules: [t('clubRules'), rules && `${t('clubRules.file', { day: dayOf(rules.day) })} (${rules.name})`],
    }),
    send: ({ base }) => send(String(base['rules'])),
  })

/** The one file with the association's rules. */
export function ClubRules(): JSX.Element | null {
  const { data, fault, reload } = useLoaded('/club-rules')
  const [chosen, choose] = useState<File | null>(null)
  const mayEdit = useRole() !== 'groupOrganiser'
  const rules = data?.rules ?? null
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
      {chosen && <DateForm file={chosen} rules={rules} onDone={() => reload().then(() => choose(null))} />}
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
              key={rules.id}
              label={t('remove')}
              title={t('remove.title', { name: rules.name })}
              yes={t('remove')}
              onYes={() =>
                replaceRules(rules, null, (base) => call('DELETE', `/club-rules?base=${base}`)).then(reload)
              }
            >
              <p>{t('clubRules.removing')}</p>
            </Asking>
          )}
        </div>
      )}
    </section>
  )
}

type FormProps = { file: File; rules: RulesFile; onDone: () => Promise<void> }

function DateForm({ file, rules, onDone }: FormProps): JSX.Element {
  const [day, setDay] = useState('')
  // The page loads the rules anew when its tab returns, and a colleague's file must not count as seen.
  const [seen] = useState(rules)
  const store = async (): Promise<void> => {
    requirePaperSize(file)
    const next = { name: file.name.slice(-200), day }
    await replaceRules(seen, next, (base) =>
      call('PUT', `/club-rules?${new URLSearchParams({ ...next, base }).toString()}`, file),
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
          max={todayIn(null)}
          value={day}
          onInput={({ currentTarget }) => setDay(currentTarget.value)}
        />
      </Field>
    </Form>
  )
}
