import type { JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import type { TellerData } from '../../../meeting/long/secret/data.ts'
import { brand } from '../kit/brand.tsx'
import { Header } from '../kit/header.tsx'
import type { TellerClient } from './client.ts'
import { t } from './texts.ts'
import { Turns } from './turns.tsx'
import { HelpLink } from '../kit/help.tsx'

const isCounting = ({ stage }: TellerData): boolean =>
  ['tallying', 'shuffling', 'decrypting', 'finishing'].includes(stage)

/** The page on which a teller of a secret vote over days helps to make the key, and to count. */
export function TellerPage({ client }: { client: TellerClient }): JSX.Element {
  const { trouble } = client
  // Only such a page can encrypt the tellers' messages.
  const obstacle = isSecureContext ? (trouble === 'away' ? null : trouble) : 'insecure'
  const data = obstacle ? null : client.data
  const title = data?.title ?? t('title')
  useEffect(() => void (document.title = title), [title])
  return (
    <>
      <Header title={title}>
        {data && !brand && data.association !== '' && <bdi class="association">{data.association}</bdi>}
        {data && <bdi>{data.tellers[data.index - 1]?.name}</bdi>}
        <HelpLink to="organiser/tellers" />
      </Header>
      <main>
        <p class="notice" role="status">
          {trouble === 'away' && t('away')}
        </p>
        {data && !data.isSigned && (data.turn || data.stage !== 'done') && (
          <p class="problem">{t('unsigned')}</p>
        )}
        {data && isCounting(data) && client.signed.tally && !client.toSign && (
          <p class="hint">{t('tally.signedHere')}</p>
        )}
        {data?.isKeyLost ? (
          <p>{t('keyLost')}</p>
        ) : data ? (
          <Turns client={client} data={data} />
        ) : (
          <p>{t(obstacle ?? 'loading')}</p>
        )}
      </main>
    </>
  )
}
