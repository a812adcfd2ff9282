import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Header } from '../kit/header.tsx'
import { hasHandle } from '../kit/key.ts'
import { t } from './texts.ts'

/** As a saved file, the page has to be told where the vote is. Any of the teller's links to it will do. */
export function LinkForm({ onLink }: { onLink: (link: string) => void }): JSX.Element {
  const [typed, setTyped] = useState('')
  const [isBad, setBad] = useState(false)
  function submit(event: Event): void {
    event.preventDefault()
    const [, base, own] =
      /^(https?:\/\/\S+?)\/(?:meeting|join)(\/\d+\/[\w-]{54})(?![\w-])/.exec(typed.trim()) ?? []
    if (base && !hasHandle(typed)) onLink(`${base}/meeting${own}`)
    else setBad(true)
  }
  return (
    <>
      <Header title={t('title')} />
      <main>
        <form onSubmit={submit}>
          <p>{t('saved')}</p>
          <label for="link">{t('saved.link')}</label>
          <input
            id="link"
            autocomplete="off"
            onInput={({ currentTarget }) => setTyped(currentTarget.value)}
          />
          <p class="fault" role="alert">
            {isBad && t('saved.bad')}
          </p>
          <button class="main">{t('saved.open')}</button>
        </form>
      </main>
    </>
  )
}
