import { DroppedAdvanceBox } from '../forms/box-ahead.tsx'
import { askInDialog } from '../kit/ask.tsx'
import { t } from './texts.ts'

/** Asks whether to make a change that concerns votes in advance. A change of the members has its own box. */
export function askAboutAdvance(
  values: Readonly<Record<string, string | number>>,
  isOfMeeting: boolean,
): Promise<boolean> {
  return askInDialog({
    title: t('advance.ask'),
    yes: t('advance.goAhead'),
    no: t('cancel'),
    children: (
      <>
        <p>{t('advance.affected', values)}</p>
        {isOfMeeting && <DroppedAdvanceBox lapsing={values['lapsing']} />}
      </>
    ),
  })
}
