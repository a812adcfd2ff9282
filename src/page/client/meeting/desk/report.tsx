import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { t } from '../../forms/terms/texts.ts'
import { AskDialog } from '../../kit/dialog.tsx'
import { documentMs, request } from '../../kit/request.ts'
import { reportAddress } from '../../live/addresses.ts'
import type { Item } from '../../live/assembly/items.ts'
import { useTools, withKey } from '../../live/hooks.ts'
import { withBase } from '../../../../hub/base-stamps.ts'

/** Announces the long vote that an item reports, and shows its result to the meeting as the item's text. */
export function ReportButton({ item, look }: { item: Item; look: string }): JSX.Element {
  const { client } = useTools()
  const [isBusy, setBusy] = useState(false)
  const [fault, setFault] = useState<string | null>(null)
  const report = async (): Promise<void> => {
    setBusy(true)
    const post = {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'accept-language': t.language },
    }
    const { code, text } = (await request(withKey(reportAddress), post, documentMs)
      .then((answer) => answer.json())
      .catch(() => ({ code: '' }))) as { code?: string; text: string }
    if (code === undefined)
      client.give({ type: 'item', item: item.id, ...withBase({ text: `${item.text}\n\n${text}` }, item) })
    setFault(code ?? null)
    setBusy(false)
  }
  return (
    <>
      <button
        type="button"
        class={look}
        aria-busy={isBusy}
        onClick={({ detail }) => !isBusy && detail < 2 && void report()}
      >
        <span>{t('do.report')}</span>
      </button>
      {fault !== null && (
        <AskDialog
          title={t('do.report')}
          yes={t('report.again')}
          no={t('do.back')}
          isHarmless
          onYes={() => void report()}
          onClose={() => setFault(null)}
        >
          <p>{t('report.fault', { fault })}</p>
        </AskDialog>
      )}
    </>
  )
}
