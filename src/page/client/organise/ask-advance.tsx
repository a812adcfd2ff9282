import { askInDialog } from '../kit/ask.tsx'
import { t } from './texts.ts'

/** Asks whether to make a change that concerns votes in advance. */
export function askAboutAdvance(values: Readonly<Record<string, string | number>>): Promise<boolean> {
  return askInDialog({
    title: t('advance.ask'),
    yes: t('advance.goAhead'),
    no: t('cancel'),
    children: <p>{t('advance.affected', values)}</p>,
  })
}
