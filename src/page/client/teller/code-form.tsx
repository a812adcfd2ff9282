import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import { readTellerCode, tellerCodeLength } from '../../../belenios/teller-code.ts'
import { bareCode } from '../../../edge/tokens/typed-code.ts'
import { t } from './texts.ts'

type Props = {
  /** The words on its button. */
  action: string
  /** Returns why a code without a typo is not taken, or null once it is. */
  take: (code: string) => string | null
  children?: ComponentChildren
}

function typoIn(typed: string): string {
  const { length } = bareCode(typed)
  return length === tellerCodeLength ? t('code.typo') : t('code.length', { n: length, of: tellerCodeLength })
}

/** Asks for a teller's code. */
export function CodeForm({ action, take, children }: Props): JSX.Element {
  const [typed, setTyped] = useState('')
  const [fault, setFault] = useState<string | null>(null)
  function submit(event: Event): void {
    event.preventDefault()
    const code = readTellerCode(typed)
    setFault(code === null ? typoIn(typed) : take(code))
  }
  return (
    <form onSubmit={submit}>
      <label for="code">{t('code.label')}</label>
      <textarea
        id="code"
        rows={2}
        value={typed}
        autocomplete="off"
        autocapitalize="characters"
        autocorrect="off"
        spellcheck={false}
        enterkeyhint="go"
        aria-invalid={fault !== null}
        aria-describedby="code-fault"
        onInput={({ currentTarget }) => {
          setTyped(currentTarget.value)
          setFault(null)
        }}
        onKeyDown={(event) => event.key === 'Enter' && submit(event)}
      />
      <p id="code-fault" class="fault" role="alert">
        {fault}
      </p>
      <button class="main">{action}</button>
      {children}
    </form>
  )
}
