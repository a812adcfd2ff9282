import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import {
  Asking,
  ByMail,
  call,
  common,
  Fault,
  Form,
  goTo,
  LettersDue,
  MailProgress,
  SendForm,
  useAction,
  useList,
  Visit,
  useHasWordingDraft,
  WordingForm,
} from '../hooks.ts'
import { changeNotice } from './change-notice.ts'
import { askDesk } from './desk.ts'
import { editedOf } from './edited.ts'
import type { VoteProps } from './overview.tsx'
import { t } from './texts.ts'
import { wallTimeOf } from './times.ts'
import { timesIn } from './incidents.tsx'
import { phaseHas, wasSent } from '../../../../meeting/voting/phase-kinds.ts'

/** Releases a draft and invites its members; from then on, their mails. */
export function Sending({ association, meeting, desk, reload, onChange }: VoteProps): JSX.Element {
  const { id } = meeting
  const path = `/meetings/${id}/invitations` as const
  const { data: list, fault, reload: reloadList } = useList(path)
  const action = useAction()
  const [isWriting, setWriting] = useState(useHasWordingDraft(path))
  const [isSettingUp, setSettingUp] = useState(false)
  if (!list) return <Fault>{fault}</Fault>
  const mails = { path, url: association.url, list, onChange: reloadList }
  const { provider } = association
  const announcement = provider && (
    <p>{t('send.announce', { provider: provider.label, url: association.url })}</p>
  )
  // Those who sign in are not among the unsent.
  const needsNoMail = provider !== undefined && list.server === null && list.counts.unsent === 0
  const lettersDue = list.server && !list.mailsOnly ? list.counts.toPrint : 0
  const letters = !list.mailsOnly &&
    lettersDue === 0 &&
    list.counts.unsent > (list.server ? list.counts.toInvite : 0) && (
      <a href={`#vote/${id}/invitations`}>{t('send.letters')}</a>
    )
  if (!phaseHas(desk.phase, 'isHidden'))
    return (
      <>
        <Fault>{action.fault}</Fault>
        {!phaseHas(desk.phase, 'isFinished') && announcement}
        {lettersDue > 0 && <LettersDue meeting={id} language={association.language} count={lettersDue} />}
        {needsNoMail ? (
          letters
        ) : (
          <MailProgress {...mails} meeting={id} isMain={desk.holds.length === 0}>
            {letters}
          </MailProgress>
        )}
      </>
    )
  const edited = editedOf(meeting, desk)
  const release = async (): Promise<void> => {
    // The draft may be days old, and the invitation names the time of the opening.
    const stored = editedOf(await call('GET', `/meetings/${id}`), desk)
    if (stored.when === null) await changeNotice(id, { when: wallTimeOf(desk.now, stored.zone) })
    await askDesk(id, 'release', {})
  }
  const sent = async (): Promise<void> => {
    await Promise.all([reloadList(), reload(), onChange()])
  }
  const byLetter = async (): Promise<void> => {
    await release()
    await sent()
    goTo(`vote/${id}/invitations`)
  }
  const { toInvite } = list.counts
  const isAgain = wasSent(desk) && list.counts.sent > 0
  // The settings are stored before they are tested.
  const hasServer = list.server !== null && !isSettingUp
  const canMail = hasServer && (isAgain || toInvite > 0)
  const risk = !association.hasOffsite && <p class="hint">{common('offsite.none')}</p>
  const consequence =
    edited.when === null
      ? t(desk.secret?.stage === 'keys' ? 'send.afterKeys' : 'send.opensNow')
      : t('send.opensLater', { when: timesIn(desk).time(desk.opens) })
  const change = (
    <a class="link" href={`#vote/${id}/change`}>
      {common('meeting.change')}
    </a>
  )
  const others = (
    <div class="row links">
      <Visit meeting={meeting} to="vote" isLink>
        {t('preview')}
      </Visit>
      {!canMail && change}
      <button type="button" class="link" onClick={() => setWriting(true)}>
        {t('send.wording')}
      </button>
      {!list.mailsOnly && (
        <Asking
          label={t('send.byLetter')}
          title={t('send.byLetter')}
          yes={t('send.release')}
          isHarmless
          isLink
          onYes={byLetter}
        >
          <p>{consequence}</p>
          {risk}
        </Asking>
      )}
    </div>
  )
  return (
    <>
      {!hasServer && !needsNoMail && <ByMail {...mails} onSettingUp={setSettingUp} />}
      <section class="card stack">
        <h3>{t('send')}</h3>
        <p>
          {t(wasSent(desk) ? 'send.unopened' : 'send.about')} {consequence}
        </p>
        {desk.standsUnchecked && <p class="caution">{t('send.unchecked')}</p>}
        {list.counts.unsent > meeting.invited && <p class="hint">{t('send.officers')}</p>}
        {isWriting ? (
          <WordingForm {...mails} onDone={() => setWriting(false)} />
        ) : canMail ? (
          <SendForm
            {...mails}
            onChange={sent}
            whom={isAgain ? 'toUpdate' : 'toInvite'}
            label={isAgain ? t('send.again') : t('send.mail', { n: toInvite })}
            action={action}
            before={release}
            beside={change}
          >
            {risk}
            {others}
          </SendForm>
        ) : provider ? (
          <Form action={action} submit={t('send.bySignIn')} onSubmit={() => release().then(sent)}>
            {announcement}
            {risk}
            {others}
          </Form>
        ) : (
          others
        )}
      </section>
    </>
  )
}
