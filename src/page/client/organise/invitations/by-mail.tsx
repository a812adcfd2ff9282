import type { ComponentChildren, JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { MailServerData } from '../../../../association/mail/data.ts'
import { type Action, call, useAction } from '../api.ts'
import { Fault } from '../controls.tsx'
import { warningOf } from './period.tsx'
import { type ListProps, SendButton } from './send-button.tsx'
import { ServerForm } from './server-form.tsx'
import { t, troubleText } from './texts.ts'
import { Pace } from './pace.tsx'

type Props = ListProps & {
  /** Is told when the form for the mail server opens and closes. */
  onSettingUp?: (isOpen: boolean) => void
}

export function ByMail({ onSettingUp, ...props }: Props): JSX.Element {
  const { server, isOver, isVote } = props.list
  const [isSettingUp, setSettingUp] = useState(false)
  const [tested, setTested] = useState<string | null>(null)
  const setUp = (): void => setSettingUp(true)
  const card = useRef<HTMLElement>(null)
  // The form is longer than a phone's window, both when it comes and when it goes.
  useLayoutEffect(() => {
    if (isSettingUp || tested !== null) card.current?.scrollIntoView({ block: 'nearest' })
  }, [isSettingUp])
  useLayoutEffect(() => onSettingUp?.(isSettingUp), [isSettingUp])
  return (
    <section class="card stack" ref={card}>
      <div class="spread">
        <h3>{t(isOver ? 'report' : 'byMail')}</h3>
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
            <button type="button" class={isOver ? '' : 'main'} onClick={setUp}>
              {t('byMail.setUp')}
            </button>
          </div>
          <p class="hint">
            {t(isOver ? 'report.about' : isVote ? 'vote.needsServer' : 'byMail.needsServer')}
          </p>
        </>
      )}
    </section>
  )
}

type MailingProps = ListProps & { server: MailServerData; tested: string | null; onSetUp: () => void }

function Mailing({ server, tested, onSetUp, ...props }: MailingProps): JSX.Element {
  const { list } = props
  const { sent, reported, waiting } = list.counts
  const action = useAction(t)
  const done = list.isOver ? reported : sent
  const news = [
    done > 0 && t(list.isOver ? 'report.sent' : 'byMail.sent', { n: done }),
    waiting > 0 && t(server.trouble ? 'byMail.held' : 'byMail.waiting', { n: waiting }),
    waiting > 0 && !server.trouble && t('byMail.goesOn'),
    done + waiting === 0 && tested !== null && t('server.works', { to: tested }),
  ].filter(Boolean)
  return (
    <>
      {news.length > 0 && <p role="status">{news.join(' ')}</p>}
      <Fault>{action.fault ?? (server.trouble && troubleText(server.trouble, server))}</Fault>
      {waiting > 0 && <Pace list={list} of="waiting" />}
      {list.isOver ? (
        <Reporting {...props} action={action} />
      ) : (
        <Inviting {...props} action={action} sender={server.sender} />
      )}
      {(server.trouble !== null || waiting > 0) && (
        <div class="spread">
          {server.trouble && (
            <button type="button" class="link" onClick={onSetUp}>
              {t('byMail.change')}
            </button>
          )}
          {waiting > 0 && <StopSending {...props} action={action} />}
        </div>
      )}
    </>
  )
}

function Inviting({ sender, ...props }: ListProps & { action: Action; sender: string }): JSX.Element {
  const { counts, mailsOnly, isVote } = props.list
  const { unmailed } = counts
  const words = isVote ? 'vote' : 'byMail'
  return (
    <>
      <div class="row">
        <SendButtons {...props} isMain />
      </div>
      <p class="hint">
        {t(`${words}.from`, { sender })}{' '}
        {unmailed > 0 && t(mailsOnly ? `${words}.unreached` : 'byMail.unmailed', { n: unmailed })}
      </p>
    </>
  )
}

function SendButtons({ isMain, ...props }: ListProps & { action: Action; isMain: boolean }): JSX.Element {
  const { counts, convening, isVote } = props.list
  const { toInvite, toRemind, toUpdate, refused } = counts
  const words = isVote ? 'vote' : 'byMail'
  const warning = !isVote && convening && warningOf(convening)
  const late = warning && <p class="caution">{warning}</p>
  return (
    <>
      {toUpdate > 0 && (
        <SendButton {...props} whom="toUpdate" label={t('byMail.update', { n: toUpdate })} isMain={isMain}>
          {late}
        </SendButton>
      )}
      {toInvite > 0 && (
        <SendButton
          {...props}
          whom="toInvite"
          label={t(toInvite > refused ? 'byMail.send' : 'byMail.retry', { n: toInvite })}
          isMain={isMain && toInvite > refused && toUpdate === 0}
        >
          {late}
        </SendButton>
      )}
      {toRemind > 0 && (
        <SendButton {...props} whom="toRemind" label={t('byMail.remind', { n: toRemind })}>
          <p>{t(`${words}.remindAbout`)}</p>
        </SendButton>
      )}
    </>
  )
}

function StopSending({ path, onChange, action }: ListProps & { action: Action }): JSX.Element {
  return (
    <button type="button" onClick={() => action.run(() => call('DELETE', `${path}/mails`).then(onChange))}>
      {t('byMail.stop')}
    </button>
  )
}

type ProgressProps = ListProps & { meeting: number; isMain: boolean; children: ComponentChildren }

/** A vote's mails in one row, for its overview. Its invitations have the rest. */
export function MailProgress({ meeting, isMain, children, ...props }: ProgressProps): JSX.Element {
  const { server, counts, mailsOnly } = props.list
  const { sent, waiting, unmailed } = counts
  const action = useAction(t)
  const news = [
    sent > 0 && t('byMail.sent', { n: sent }),
    waiting > 0 && t(server?.trouble ? 'byMail.held' : 'byMail.waiting', { n: waiting }),
    mailsOnly && unmailed > 0 && t('vote.unreached', { n: unmailed }),
  ].filter(Boolean)
  return (
    <>
      <Fault>{action.fault ?? (server?.trouble ? troubleText(server.trouble, server) : null)}</Fault>
      <div class="spread">
        <div>
          <p role="status">{news.join(' ')}</p>
          {children}
        </div>
        <div class="row">
          {server && <SendButtons {...props} action={action} isMain={isMain} />}
          {waiting > 0 && <StopSending {...props} action={action} />}
          {(!server || server.trouble) && (
            <a href={`#vote/${meeting}/invitations`}>{t(server ? 'byMail.change' : 'byMail.setUp')}</a>
          )}
        </div>
      </div>
      {waiting > 0 && <Pace list={props.list} of="waiting" />}
    </>
  )
}

function Reporting(props: ListProps & { action: Action }): JSX.Element {
  const { toReport, unreported, refused } = props.list.counts
  const asksAtOnce = location.hash.endsWith('/send')
  // Otherwise a later edit would bring the question up again.
  useLayoutEffect(() => {
    if (asksAtOnce) history.replaceState(history.state, '', location.hash.replace(/\/send$/, ''))
  }, [])
  return (
    <>
      <div class="row">
        {toReport > 0 && (
          <SendButton
            {...props}
            whom="toReport"
            isMain
            asksAtOnce={asksAtOnce}
            label={t('report.send', { n: toReport })}
          />
        )}
      </div>
      <p class="hint">
        {t('report.about')} {unreported > 0 && t('report.unreached', { n: unreported })}{' '}
        {refused > 0 && t('report.refused', { n: refused })}
      </p>
    </>
  )
}
