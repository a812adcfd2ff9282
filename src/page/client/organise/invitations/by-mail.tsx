import type { JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { InvitationList, MailServerData } from '../../../../association/invitations/data.ts'
import { AskDialog } from '../../kit/dialog.tsx'
import { call, useAction } from '../api.ts'
import { Fault } from '../controls.tsx'
import { ServerForm } from './server-form.tsx'
import { t, troubleText } from './texts.ts'

export type ListProps = { path: string; list: InvitationList; onChange: () => Promise<void> }

export function ByMail(props: ListProps): JSX.Element {
  const { server } = props.list
  const [isSettingUp, setSettingUp] = useState(false)
  const [tested, setTested] = useState<string | null>(null)
  const setUp = (): void => setSettingUp(true)
  const card = useRef<HTMLElement>(null)
  // The form is longer than a phone's window, both when it comes and when it goes.
  useLayoutEffect(() => {
    if (isSettingUp || tested !== null) card.current?.scrollIntoView({ block: 'nearest' })
  }, [isSettingUp])
  return (
    <section class="card stack" ref={card}>
      <div class="spread">
        <h3>{t('byMail')}</h3>
        {isSettingUp && (
          <button type="button" class="link" onClick={() => setSettingUp(false)}>
            {t('cancel')}
          </button>
        )}
      </div>
      {isSettingUp ? (
        <ServerForm
          server={server}
          onSaved={props.onChange}
          onWorks={(to) => {
            setTested(to)
            setSettingUp(false)
          }}
        />
      ) : server ? (
        <Mailing {...props} server={server} tested={tested} onSetUp={setUp} />
      ) : (
        <>
          <div class="row">
            <button type="button" class="main" onClick={setUp}>
              {t('byMail.setUp')}
            </button>
          </div>
          <p class="hint">{t('byMail.needsServer')}</p>
        </>
      )}
    </section>
  )
}

type MailingProps = ListProps & { server: MailServerData; tested: string | null; onSetUp: () => void }

function Mailing({ path, list, onChange, server, tested, onSetUp }: MailingProps): JSX.Element {
  const { sent, waiting, toInvite, toRemind, unmailed, refused } = list.counts
  const action = useAction(t)
  const [isAsking, setAsking] = useState(false)
  const ask = (method: string, body?: unknown): void =>
    action.run(() => call(method, `${path}/mails`, body).then(onChange))
  const minutes = Math.ceil((waiting * 60) / server.perHour)
  const news = [
    sent > 0 && t('byMail.sent', { n: sent }),
    waiting > 0 && t(server.trouble ? 'byMail.held' : 'byMail.waiting', { n: waiting, minutes }),
    sent + waiting === 0 && tested !== null && t('server.works', { to: tested }),
  ].filter(Boolean)
  return (
    <>
      {news.length > 0 && <p role="status">{news.join(' ')}</p>}
      <Fault>{action.fault ?? (server.trouble && troubleText(server.trouble, server))}</Fault>
      <div class="row">
        {toInvite > 0 && (
          <button
            type="button"
            class={toInvite > refused ? 'main' : ''}
            aria-disabled={action.isBusy}
            onClick={() => ask('POST', { whom: 'toInvite' })}
          >
            {t(toInvite > refused ? 'byMail.send' : 'byMail.retry', { n: toInvite })}
          </button>
        )}
        {toRemind > 0 && (
          <button type="button" onClick={() => setAsking(true)}>
            {t('byMail.remind', { n: toRemind })}
          </button>
        )}
      </div>
      <p class="hint">
        {t('byMail.from', { sender: server.sender })}{' '}
        {unmailed > 0 && t(list.mailsOnly ? 'byMail.unreached' : 'byMail.unmailed', { n: unmailed })}
      </p>
      <div class="spread">
        <button type="button" class="link" onClick={onSetUp}>
          {t('byMail.change')}
        </button>
        {waiting > 0 && (
          <button type="button" onClick={() => ask('DELETE')}>
            {t('byMail.stop')}
          </button>
        )}
      </div>
      {isAsking && (
        <AskDialog
          title={t('byMail.remind', { n: toRemind })}
          yes={t('byMail.remindYes')}
          no={t('cancel')}
          isHarmless
          onYes={() => ask('POST', { whom: 'toRemind' })}
          onClose={() => setAsking(false)}
        >
          <p>{t('byMail.remindAbout')}</p>
        </AskDialog>
      )}
    </>
  )
}
