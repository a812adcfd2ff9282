import type { ComponentChildren, JSX } from 'preact'
import type { Stage, TellerData } from '../../../meeting/long/secret/data.ts'
import { readersTag } from '../kit/language.ts'
import type { TellerClient } from './client.ts'
import { SetupCode } from './review.tsx'
import { t } from './texts.ts'
import { lastMoment } from '../../../secretariat/last-moment.ts'

type Props = { client: TellerClient; data: TellerData; children: ComponentChildren }

const headings = {
  keys: 'others',
  ready: 'ready',
  voting: 'voting',
  tallying: 'server',
  shuffling: 'others',
  decrypting: 'others',
  finishing: 'server',
  done: 'done',
  abandoned: 'abandoned',
} as const satisfies Record<Stage, string>

function nextOf({ stage, until, tellers, index }: TellerData, goesOn: boolean): string {
  const done = tellers[index - 1]?.done ?? []
  if (stage === 'ready' || stage === 'voting' || (stage === 'keys' && done.includes('setup'))) {
    const when = new Date(lastMoment(until)).toLocaleString(readersTag(), {
      dateStyle: 'long',
      timeStyle: 'short',
    })
    return t('next.count', { when })
  }
  if (stage === 'keys' && done.includes('key') && tellers.every(({ turn }) => !turn)) return t('next.setup')
  if (
    stage === 'keys' ||
    stage === 'shuffling' ||
    stage === 'tallying' ||
    (stage === 'decrypting' && !done.includes('decryption'))
  )
    return t(goesOn ? 'next.itself' : 'next.later')
  return stage === 'decrypting' || stage === 'finishing' ? t('next.nothing') : t('next.over')
}

/** Where the election stands, for a teller who has nothing to do now. */
export function Waiting({ client, data, children }: Props): JSX.Element {
  const { stage, tellers } = data
  const heading = headings[stage]
  const signed = client.signed.setup
  const isBeforeCount = stage === 'keys' || stage === 'ready' || stage === 'voting'
  return (
    <section key={stage}>
      <h2>{t(`wait.${heading}`)}</h2>
      <p>{nextOf(data, client.goesOn)}</p>
      {signed && signed === data.setupCode && <SetupCode code={signed} />}
      {signed && signed === data.setupCode && isBeforeCount && <p>{t('setup.compare')}</p>}
      {signed && signed !== data.setupCode && data.setupCode && stage !== 'keys' && (
        <p class="problem">{t('setup.other', { known: signed, code: data.setupCode })}</p>
      )}
      {signed && !data.setupCode && stage !== 'keys' && stage !== 'abandoned' && (
        <p class="problem">{t('fault.setup')}</p>
      )}
      {heading === 'others' && (
        <ul class="tellers">
          {tellers.map(({ id, name, turn }) => (
            <li key={id}>
              <bdi>{name}</bdi>
              <span class={turn ? 'pill' : 'pill on'}>{t(turn ? 'teller.due' : 'teller.done')}</span>
            </li>
          ))}
        </ul>
      )}
      {(stage === 'voting' || stage === 'done') && (
        <a class="onward" href={`${client.link}/vote`}>
          {t(`open.${stage}`)}
        </a>
      )}
      {children}
    </section>
  )
}
