import type { JSX } from 'preact'
import { useLayoutEffect } from 'preact/hooks'
import { type Need, needKinds, placeOf, valuesOf } from '../../../association/home/data.ts'
import type { MailServerData, Trouble } from '../../../association/mail/data.ts'
import { importNoticeKinds } from '../../../association/members/data.ts'
import english from '../../../texts/en/needs.json' with { type: 'json' }
import { catalogue } from '../kit/texts.ts'
import { call, inNewTab, useAction, useLoaded } from './api.ts'
import { Asking, Fault } from './controls.tsx'
import { troubleText } from './invitations/texts.ts'
import { Download } from './upkeep.tsx'
import { momentOf } from './when.ts'
import type { Overview } from '../../../association/data.ts'
import { dueLettersAddress } from './invitations/on-paper.tsx'
import { HelpLink } from '../kit/help.tsx'
import { needHelp } from './help-topics.ts'
import { usePutOff } from './put-off.ts'

const t = catalogue(english)

/** `onMainNeed` is told whether an entry has the page's main button. */
type NeedsProps = {
  isHome: boolean
  place: string
  association: Overview
  onMainNeed: (hasOne: boolean) => void
}

/** Other sections than the first show only what concerns the whole server. */
export function Needs({ isHome, place, association, onMainNeed }: NeedsProps): JSX.Element {
  // Each place asks again, as a form may have stored something that needs a look, such as a time.
  const { data, fault, reload } = useLoaded(`needs at ${place}`, () => call('GET', '/needs'))
  const { isPutOff, putOff } = usePutOff(association.organiser.id)
  const needs = data?.filter(({ kind }) => (isHome || needKinds[kind].isEverywhere) && !isPutOff(kind)) ?? []
  const main = needs.findLast(({ kind }) => kind === 'unsentMinutes')
  useLayoutEffect(() => onMainNeed(main !== undefined), [main])
  if (needs.length === 0) return <Fault>{isHome ? fault : null}</Fault>
  return (
    <section class="home" aria-label={t('title')}>
      <h2>{t('title')}</h2>
      <ul class="card rows entries needs">
        {needs.map((need) => (
          <Entry
            key={`${need.kind} ${need.meeting}`}
            need={need}
            isMain={need === main}
            association={association}
            reload={reload}
            onPutOff={() => putOff(need.kind)}
          />
        ))}
      </ul>
    </section>
  )
}

function Entry({
  need,
  isMain,
  association: { url, language },
  reload,
  onPutOff,
}: {
  need: Need
  isMain: boolean
  association: Overview
  reload: () => Promise<void>
  onPutOff: () => void
}): JSX.Element {
  const { kind, meeting } = need
  const { run, isBusy, fault } = useAction(t)
  const [values, place, key] = [valuesOf(need, momentOf), placeOf(need), `${kind}.do`]
  const label = t.has(key) ? t(key) : t('review')
  const acting = (words: string, act: () => Promise<void>): JSX.Element => (
    <button type="button" aria-busy={isBusy} onClick={() => run(() => act().then(reload))}>
      {words}
    </button>
  )
  const cause =
    kind === 'mailStuck'
      ? troubleText(values as Trouble, values as Pick<MailServerData, 'host' | 'port' | 'sender'>)
      : ''
  const importNotice = importNoticeKinds.find((one) => one === kind)
  const isReplaceable = kind === 'tellers' && values['step'] !== 0
  return (
    <li>
      <div>
        <b>{t(kind, values)}</b>
        <p class="hint">
          {t(`${kind}.about`, { cause, ...values })} <HelpLink to={needHelp[kind]} />
        </p>
        {values['reason'] && (
          <details class="hint">
            <summary>{label}</summary>
            <p lang="en">{values['reason']}</p>
          </details>
        )}
        <Fault>{fault}</Fault>
      </div>
      {place && (
        <a class={isMain ? 'button main' : 'button'} href={`#${place}${isReplaceable ? '/tellers' : ''}`}>
          {isReplaceable ? t('replace') : label}
        </a>
      )}
      {kind === 'letters' && meeting !== undefined && (
        <a class="button" {...inNewTab} href={dueLettersAddress(meeting, language)}>
          {label}
        </a>
      )}
      {values['mail'] === 'old' &&
        meeting !== undefined &&
        acting(t('remind'), () => call('POST', `/meetings/${meeting}/tellers/reminder`))}
      {kind === 'activity' &&
        acting(t('activity.seen'), () => call('PUT', '/activity/seen', { entry: Number(values['entry']) }))}
      {importNotice && acting(t('activity.seen'), () => call('PUT', '/import/seen', { kind: importNotice }))}
      {(kind === 'reworded' || kind === 'reread') &&
        meeting !== undefined &&
        acting(t('activity.seen'), () => call('DELETE', `/meetings/${meeting}/rewording`))}
      {kind === 'organiserLeft' &&
        acting(t('organiserLeft.stays'), () =>
          call('PUT', `/organisers/${Number(values['organiser'])}/stays`),
        )}
      {kind === 'keyLost' && acting(label, () => call('POST', '/upkeep/key'))}
      {kind === 'undeletable' &&
        acting(label, () =>
          call('PUT', '/upkeep/deleted', { place: values['place'] === 'offsite' ? 'offsite' : 'local' }),
        )}
      {kind === 'restored' && acting(label, () => call('DELETE', '/upkeep/restored'))}
      {['backups', 'offsite', 'noCopy'].includes(kind) && <Download onMade={reload} />}
      {needKinds[kind].canWait && (
        <button type="button" class="link" onClick={onPutOff}>
          {t('putOff')}
        </button>
      )}
      {kind === 'copy' && (
        <Asking
          label={label}
          title={t('copy.title')}
          yes={label}
          onYes={() => call('POST', '/upkeep/real').then(reload)}
        >
          <p>{t('copy.follows', { ...values, url })}</p>
        </Asking>
      )}
    </li>
  )
}
