import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { DeskElection, Teller } from '../../../../meeting/long/secret/data.ts'
import { call, Fault, SecretField, useAction } from '../hooks.ts'
import { timesIn } from './incidents.tsx'
import { WithReason } from './with-reason.tsx'
import type { VoteProps } from './overview.tsx'
import { t } from './texts.ts'
import { phaseHas } from '../../../../meeting/voting/phase-kinds.ts'

type Props = VoteProps & { secret: DeskElection }

function standOf({ turn, done }: Teller, { stage }: DeskElection): 'turn' | 'waits' | 'holds' | 'done' {
  if (turn !== null) return 'turn'
  if (done.includes('decryption')) return 'done'
  return stage === 'ready' || stage === 'voting' ? 'holds' : 'waits'
}

/** Who holds the key of a secret vote, and whose turn it is. */
export function Tellers(props: Props): JSX.Element {
  const { meeting, desk, secret } = props
  const { stage, tellers, threshold, isWeighed } = secret
  const isAhead = stage === 'keys' || stage === 'ready'
  const isAwaited = stage === 'shuffling' || stage === 'decrypting'
  return (
    <section class="card stack">
      <h3>{t(tellers.length > 0 ? 'tellers' : 'keys')}</h3>
      {isWeighed && isAhead && <p class="caution">{t('secret.weighed')}</p>}
      {tellers.length === 0 ? (
        <p>
          {t('keys.server')}. {t('keys.server.about')}
        </p>
      ) : (
        <>
          <p role="status">
            {t('tellers.stage', { stage, n: threshold })}{' '}
            {phaseHas(desk.phase, 'isHidden') && t('tellers.draft')}
          </p>
          <Deadline {...props} />
          <ul class="rows">
            {tellers.map((teller) => (
              <TellerRow key={teller.id} {...props} teller={teller} />
            ))}
          </ul>
          {(isAhead || isAwaited) && (
            <div class="row">
              {isAhead ? (
                <a class="button" href={`#vote/${meeting.id}/tellers`}>
                  {t('tellers.replace')}
                </a>
              ) : (
                desk.actions.includes('abandon') && (
                  <WithReason meeting={meeting.id} how="abandon" reload={props.reload} />
                )
              )}
            </div>
          )}
          {isAhead && (
            <p class="hint">
              {t('tellers.replaceAbout')} {secret.isSigned && t('tellers.sign')}
            </p>
          )}
          {!secret.isSigned && <p class="hint">{t('tellers.unsigned')}</p>}
        </>
      )}
    </section>
  )
}

const dayMs = 86_400_000

/** By when the tellers are to act, and whether the times leave them room to sign. */
function Deadline({ desk, secret: { due, tellers, isSigned, setupCode } }: Props): JSX.Element {
  const [{ now, opens }, last] = [desk, desk.acceptUntil]
  const isTight = last !== null && Date.parse(opens) - Date.parse(last) < dayMs
  const isLate = due !== null && Date.parse(due) < Date.parse(now)
  const names = t.list(tellers.flatMap(({ name, turn }) => (turn ? [name] : [])))
  return (
    <>
      {due && names && (
        <p class={isLate ? 'caution' : 'hint'}>
          {t(isLate ? 'tellers.late' : 'tellers.due', { when: timesIn(desk).time(due), names })}
        </p>
      )}
      {isSigned && !setupCode && isTight && <p class="caution">{t('tellers.gap')}</p>}
    </>
  )
}

function TellerRow({ association, meeting, secret, teller }: Props & { teller: Teller }): JSX.Element {
  const { id: member, name } = teller
  const action = useAction()
  const [link, setLink] = useState<string | null>(null)
  const show = async (): Promise<void> => {
    const own = await call('POST', `/meetings/${meeting.id}/invitations/link`, { member })
    const key = own.link.slice(own.link.lastIndexOf('/') + 1)
    setLink(`${association.url}/meeting/${meeting.id}/${key}/teller`)
  }
  const stand = standOf(teller, secret)
  return (
    <li class="stack">
      <div class="spread">
        <p>
          <bdi>{name}</bdi>{' '}
          <span class={stand === 'holds' || stand === 'done' ? 'pill on' : 'pill'}>
            {t('teller.stand', { stand })}
          </span>
        </p>
        {!association.mailsOnly && link === null && (
          <button type="button" aria-label={t('teller.showOf', { name })} onClick={() => action.run(show)}>
            {t('teller.show')}
          </button>
        )}
      </div>
      <Fault>{action.fault}</Fault>
      {link !== null && (
        <SecretField label={t('teller.link', { name })} hint={t('teller.linkAbout')} value={link} isLink />
      )}
    </li>
  )
}
