import type { JSX } from 'preact'
import type { UpkeepData } from '../../../association/data.ts'
import { wallNow } from '../kit/clock.ts'
import { call, useAction, useLoaded } from './api.ts'
import { Fault } from './controls.tsx'
import { t } from './texts.ts'
import { momentOf } from './when.ts'

export function Backup(): JSX.Element {
  const { data, reload } = useLoaded('/upkeep')
  return (
    <section class="card stack">
      <h3>{t('backup')}</h3>
      <p>{t('backup.about')}</p>
      {data && <p>{standingOf(data)}</p>}
      <Download onMade={reload} />
    </section>
  )
}

function standingOf({ backups, lastBackup, lastDownload, offsite }: UpkeepData): string {
  return [
    backups === 'off'
      ? t('backup.off')
      : lastBackup === null
        ? t('backup.soon')
        : t('backup.last', { when: momentOf(lastBackup) }),
    offsite?.last ? t('offsite.last', { when: momentOf(offsite.last) }) : t('backup.away'),
    lastDownload !== null && t('backup.downloaded', { when: momentOf(lastDownload) }),
  ]
    .filter(Boolean)
    .join(' ')
}

/** The file is saved only when all of it has arrived. */
export function Download({ onMade }: { onMade: () => Promise<unknown> }): JSX.Element {
  const { run, isBusy, fault } = useAction()
  const save = async (): Promise<void> => {
    const href = URL.createObjectURL(await call('POST', '/backup'))
    const download = `backup-${new Date(wallNow()).toISOString().slice(0, 10)}.plenum`
    Object.assign(document.createElement('a'), { href, download }).click()
    setTimeout(() => URL.revokeObjectURL(href), 60_000)
    await onMade()
  }
  return (
    <div class="row">
      <button type="button" aria-disabled={isBusy} aria-busy={isBusy} onClick={() => run(save)}>
        {t(isBusy ? 'busy' : 'backup.download')}
      </button>
      <Fault>{fault}</Fault>
    </div>
  )
}
