import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { MeetingData } from '../../../association/data.ts'
import { LimitedInput } from '../kit/limited.tsx'
import { call, useAction } from './api.ts'
import { Asking, Field, Form } from './controls.tsx'
import { t } from './texts.ts'

type Props = { meeting: MeetingData; onChange: () => Promise<void> }

const nobody = { name: '', email: '', isChair: false }

export function Guests({ meeting, onChange }: Props): JSX.Element {
  const { id, state, guests, chairs } = meeting
  const action = useAction()
  const [guest, setGuest] = useState(nobody)
  const change = (some: Partial<typeof guest>): void => setGuest((known) => ({ ...known, ...some }))
  const path = `/meetings/${id}/guests` as const
  const add = async (): Promise<void> => {
    await call('POST', path, guest)
    setGuest(nobody)
    await onChange()
  }
  return (
    <section class="stack">
      <h3>{t('guests')}</h3>
      {guests.length === 0 ? (
        <p>{t('guests.about')}</p>
      ) : (
        <>
          <ul class="rows">
            {guests.map(({ id, name, email }) => (
              <li key={id} class="spread">
                <p>
                  <bdi>{chairs.some((one) => one.id === id) ? t('guests.chairing', { name }) : name}</bdi>{' '}
                  <span class="hint">{email}</span>
                </p>
                {state === 'pending' && (
                  <Asking
                    label={t('remove')}
                    title={t('remove.title', { name })}
                    yes={t('remove')}
                    onYes={() => call('DELETE', `${path}/${id}`).then(onChange)}
                  >
                    <p>{t('guests.removing')}</p>
                  </Asking>
                )}
              </li>
            ))}
          </ul>
          <p>
            <a class="link" href={`#meeting/${id}/invitations`}>
              {t('guests.links')}
            </a>
          </p>
        </>
      )}
      {state !== 'over' && (
        <Form action={action} submit={t('guests.add')} onSubmit={add}>
          <div class="pair">
            <Field label={t('guests.name')}>
              <LimitedInput
                required
                limit={200}
                value={guest.name}
                onInput={({ currentTarget }) => change({ name: currentTarget.value })}
              />
            </Field>
            <Field label={t('guests.email')}>
              <LimitedInput
                type="email"
                limit={254}
                value={guest.email}
                onInput={({ currentTarget }) => change({ email: currentTarget.value })}
              />
            </Field>
          </div>
          <label class="choice">
            <input
              type="checkbox"
              checked={guest.isChair}
              onChange={() => change({ isChair: !guest.isChair })}
            />
            {t('guests.chair')}
          </label>
        </Form>
      )}
    </section>
  )
}
