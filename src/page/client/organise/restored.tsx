import type { JSX } from 'preact'
import type { UpkeepData } from '../../../association/data.ts'
import { call, useAction } from './api.ts'
import { Asking, Fault } from './controls.tsx'
import { t } from './texts.ts'
import { momentOf } from './when.ts'

type Props = NonNullable<UpkeepData['restored']> & { url: string; reload: () => Promise<void> }

/** Asks whether a restored server is the real one, and then reminds of what the restore has undone. */
export function Restored({ since, isCopy, url, reload }: Props): JSX.Element {
  const { run, fault } = useAction()
  const when = momentOf(since)
  return (
    <section class="card stack">
      <h3>{t(isCopy ? 'copy' : 'restored')}</h3>
      <p class="caution">{t(isCopy ? 'copy.about' : 'restored.about', { when })}</p>
      <div class="row">
        {isCopy ? (
          <Asking
            label={t('copy.real')}
            title={t('copy.title')}
            yes={t('copy.real')}
            onYes={() => call('POST', '/upkeep/real').then(reload)}
          >
            <p>{t('copy.follows', { when, url })}</p>
          </Asking>
        ) : (
          <button type="button" onClick={() => run(() => call('DELETE', '/upkeep/restored').then(reload))}>
            {t('restored.done')}
          </button>
        )}
        <Fault>{fault}</Fault>
      </div>
    </section>
  )
}
