import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { readCode } from '../../../edge/tokens/typed-code.ts'
import { Header } from '../kit/header.tsx'
import { Alarm } from '../ballot/step.tsx'
import { codeLength } from '../live/booth-code.ts'
import { t } from './texts.ts'
import { HelpLink } from '../kit/help.tsx'

type SetUpProps = { isRefused: boolean; onCode: (code: string) => void }

/** Takes the code from an usher's page, which makes this device the booth. */
export function SetUp({ isRefused, onCode }: SetUpProps): JSX.Element {
  const [typed, type] = useState('')
  const [isMistyped, mistype] = useState(false)
  const send = (event: Event): void => {
    event.preventDefault()
    const code = readCode(typed, codeLength)
    if (code === null) mistype(true)
    else onCode(code)
  }
  return (
    <div class="booth">
      <Header title={t('booth')}>
        <HelpLink to="chair/hall#a-member-has-no-phone" />
      </Header>
      <main>
        <form class="step" onSubmit={send}>
          <p>{t('setUp.about')}</p>
          <label class="booth-code">
            <b>{t('setUp.code')}</b>
            <input
              value={typed}
              autocomplete="off"
              autocapitalize="characters"
              spellcheck={false}
              aria-invalid={isMistyped}
              onInput={({ currentTarget }) => type(currentTarget.value)}
            />
          </label>
          {(isMistyped || isRefused) && (
            <Alarm text={isMistyped ? t('setUp.mistyped', { n: codeLength }) : t('setUp.refused')} />
          )}
          <button type="submit" class="main big">
            {t('setUp.start')}
          </button>
        </form>
      </main>
    </div>
  )
}
