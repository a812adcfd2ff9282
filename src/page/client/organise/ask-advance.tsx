import { render } from 'preact'
import { AskDialog } from '../kit/dialog.tsx'
import { t } from './texts.ts'

/** Asks whether to make a change that concerns votes in advance. */
export function askAboutAdvance(values: Readonly<Record<string, string | number>>): Promise<boolean> {
  const place = document.body.appendChild(document.createElement('div'))
  return new Promise((resolve) => {
    const close = (): void => {
      resolve(false)
      render(null, place)
      place.remove()
    }
    render(
      <AskDialog
        title={t('advance.ask')}
        yes={t('advance.goAhead')}
        no={t('cancel')}
        onYes={() => resolve(true)}
        onClose={close}
      >
        <p>{t('advance.affected', values)}</p>
      </AskDialog>,
      place,
    )
  })
}
