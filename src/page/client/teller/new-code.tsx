import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { newTellerCode } from '../../../belenios/teller-code.ts'
import { codeText } from '../../../edge/tokens/typed-code.ts'
import type { TellerData } from '../../../meeting/long/secret/data.ts'
import { keepInTab, keptInTab } from '../kit/tab.ts'
import { CodeForm } from './code-form.tsx'
import { t } from './texts.ts'

/**
 * A code that has been shown and is not yet confirmed. The tab keeps it: a phone may load the page again while its owner prints, and the
 * printed code must stay the right one.
 */
export function useNewCode({
  meeting,
  index,
  tellers,
}: TellerData): [code: string | null, make: () => void, drop: () => void] {
  const name = `teller.${meeting}.${tellers[index - 1]?.id}`
  const [code, setCode] = useState(() => keptInTab(name))
  function keep(next: string | null): void {
    keepInTab(name, next)
    setCode(next)
  }
  return [code, () => keep(newTellerCode()), () => keep(null)]
}

type Props = { data: TellerData; code: string; onTyped: () => void; onCancel: (() => void) | null }

/** Shows a new code to print or save, and has it typed back. */
export function NewCode({ data, code, onTyped, onCancel }: Props): JSX.Element {
  const [isKept, setKept] = useState(false)
  function take(typed: string): string | null {
    if (typed !== code) return t('code.notNew')
    onTyped()
    return null
  }
  if (isKept)
    return (
      <section key="typed">
        <h2>{t('back')}</h2>
        <p>{t('back.more')}</p>
        <CodeForm action={t('back.confirm')} take={take}>
          <button type="button" class="link" onClick={() => setKept(false)}>
            {t('back.show')}
          </button>
        </CodeForm>
      </section>
    )
  const name = data.tellers[data.index - 1]?.name ?? ''
  const text = [data.association, data.title, name, '', t('keep'), codeText(code), '', t('keep.more')].join(
    '\r\n',
  )
  return (
    <section key="shown">
      <h2>{t('keep')}</h2>
      <p class="code" translate={false}>
        {codeText(code).replace(/^(.{20})/, '$1\n')}
      </p>
      <p>{t('keep.more')}</p>
      <div class="row">
        {'print' in window && (
          <button type="button" onClick={() => window.print()}>
            {t('keep.print')}
          </button>
        )}
        <button type="button" onClick={() => save(`${t('keep.file')}-${data.meeting}.txt`, text)}>
          {t('keep.save')}
        </button>
      </div>
      <button type="button" class="main" onClick={() => setKept(true)}>
        {t('keep.done')}
      </button>
      {onCancel && (
        <button type="button" class="link" onClick={onCancel}>
          {t('keep.cancel')}
        </button>
      )}
    </section>
  )
}

function save(download: string, text: string): void {
  const href = URL.createObjectURL(new Blob([`\ufeff${text}\r\n`], { type: 'text/plain;charset=utf-8' }))
  Object.assign(document.createElement('a'), { href, download }).click()
}
