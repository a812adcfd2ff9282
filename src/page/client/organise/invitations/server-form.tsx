import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import {
  type MailServerData,
  maxPerHour,
  usualPerHour,
  usualPorts,
} from '../../../../association/mail/data.ts'
import { LimitedInput } from '../../kit/limited.tsx'
import { call, useAction } from '../api.ts'
import { Field, Form } from '../controls.tsx'
import { saveChanges, useFields } from '../save-changes.ts'
import { t, troubleText } from './texts.ts'

type Props = {
  server: MailServerData | null
  onSaved: () => Promise<void>
  /** The mail server has taken a test for this address. */
  onWorks: (to: string) => void
  /** Set beside other forms, where a button at the window's edge would seem to save them all. */
  isPlain?: boolean
  beside?: ComponentChildren
}

type Security = MailServerData['security']
const securities = Object.keys(usualPorts) as Security[]

/** These are saved together, so that nobody's password goes to a server that another has entered. */
const account = ['sender', 'host', 'port', 'username', 'security', 'password']

const fieldsOf = (server: MailServerData | null) => ({
  sender: server?.sender ?? '',
  host: server?.host ?? '',
  port: String(server?.port ?? usualPorts.starttls),
  username: server?.username ?? '',
  security: server?.security ?? 'starttls',
  perHour: String(server?.perHour ?? usualPerHour),
  perDay: String(server?.perDay ?? ''),
})

export function ServerForm({ server, onSaved, onWorks, isPlain = false, beside }: Props): JSX.Element {
  const form = useFields(fieldsOf(server))
  // The server gives neither back.
  const [own, setOwn] = useState({ password: '', to: '' })
  const typed = { ...form.values, ...own }
  const { security } = typed
  const [trouble, setTrouble] = useState(server?.trouble ? troubleText(server.trouble, server) : null)
  const action = useAction(t)
  const bound = (name: keyof typeof typed) => ({
    value: typed[name],
    autocapitalize: 'off' as const,
    spellcheck: false,
    onInput: ({ currentTarget: { value } }: { currentTarget: HTMLInputElement }) =>
      name in own ? setOwn((known) => ({ ...known, [name]: value })) : form.change({ [name]: value }),
  })
  const test = async (): Promise<void> => {
    setTrouble(null)
    const { to: other, ...fields } = typed
    // Providers name a server as smtp.example.org:465.
    const [, host = fields.host, port = fields.port] = /^([^:]+):(\d+)$/.exec(fields.host.trim()) ?? []
    const password = fields.security === 'none' ? '' : fields.password || null
    const given = { ...fields, host, password, port: Number(port), perHour: Number(fields.perHour) }
    // What is no number becomes 0, which is refused.
    const perDay =
      fields.perDay.trim() === '' ? null : /^\s*\d+\s*$/.test(fields.perDay) ? Number(fields.perDay) : 0
    await saveChanges({
      seen: server ? form.seen : {},
      values: { ...given, perDay },
      together: account,
      describe: (theirs) => ({
        sender: [t('server.sender'), theirs.sender],
        host: [t('server.host'), theirs.host],
        port: [t('server.port'), theirs.port],
        username: [t('server.username'), theirs.username],
        security: [t('server.security'), t('server.securityIs', { security: theirs.security })],
        password: [t('server.password'), t('server.kept')],
        perHour: [t('server.perHour'), theirs.perHour],
        perDay: [t('server.perDay'), theirs.perDay],
      }),
      send: (changes) => call('PUT', '/mail', changes),
    })
    const to = other || fields.sender
    const answer = await call('POST', '/mail/test', { to })
    await onSaved()
    form.end()
    if (answer.trouble) setTrouble(troubleText(answer.trouble, given))
    else onWorks(to)
  }
  return (
    <Form
      action={{ ...action, fault: action.fault ?? trouble }}
      submit={t(action.isBusy ? 'server.testing' : 'server.test')}
      onSubmit={test}
      isPlain={isPlain}
      beside={beside}
    >
      <div class="pair">
        <Field label={t('server.sender')}>
          <input type="email" required {...bound('sender')} />
        </Field>
        <Field label={t('server.password')}>
          <input
            type="password"
            autocomplete="new-password"
            disabled={security === 'none'}
            placeholder={server?.hasPassword ? t('server.kept') : ''}
            {...bound('password')}
          />
        </Field>
      </div>
      <div class="pair">
        <Field label={t('server.host')} hint={t('server.about')}>
          <input required placeholder="smtp.example.org" {...bound('host')} />
        </Field>
        <Field label={t('server.security')}>
          <select
            value={security}
            onChange={({ currentTarget }) => {
              const chosen = currentTarget.value as Security
              const port =
                Number(typed.port) === usualPorts[security] ? String(usualPorts[chosen]) : typed.port
              form.change({ port, security: chosen })
            }}
          >
            {securities.map((one) => (
              <option key={one} value={one}>
                {t('server.securityIs', { security: one })}
              </option>
            ))}
          </select>
        </Field>
      </div>
      <details class="columns">
        <summary>{t('server.more')}</summary>
        <div class="pair">
          <Field label={t('server.port')}>
            <input inputMode="numeric" {...bound('port')} />
          </Field>
          <Field label={t('server.username')}>
            <input autocomplete="off" {...bound('username')} />
          </Field>
          <Field label={t('server.perHour')} hint={t('server.perHourHint')}>
            <LimitedInput inputMode="numeric" limit={String(maxPerHour).length} {...bound('perHour')} />
          </Field>
          <Field label={t('server.perDay')} hint={t('server.perDayHint')}>
            <input inputMode="numeric" {...bound('perDay')} />
          </Field>
          <Field label={t('server.testTo')}>
            <input inputMode="email" {...bound('to')} />
          </Field>
        </div>
      </details>
    </Form>
  )
}
