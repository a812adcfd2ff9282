import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import { type InvitationList, isOnlyHere, type Mailing } from '../../../../association/invitations/data.ts'
import { AskDialog } from '../../kit/dialog.tsx'
import { type Action, call } from '../api.ts'
import { Form } from '../controls.tsx'
import type { InvitationsPath } from '../routes.ts'
import { Preview, type Whom } from './preview.tsx'
import { t } from './texts.ts'
import { Pace } from './pace.tsx'

/** `url` is the address with which links begin. */
export type ListProps = {
  path: InvitationsPath
  url: string
  list: InvitationList
  onChange: () => Promise<void>
}

type Props = ListProps & {
  whom: Whom
  label: string
  isMain?: boolean
  /** Set if a button on another page has led here. */
  asksAtOnce?: boolean
  action: Action
  children?: ComponentChildren
}

/** Shows the mail, and asks once. The link of a single member goes without that, if it can be opened elsewhere. */
export function SendButton({
  path,
  url,
  list,
  onChange,
  whom,
  label,
  isMain,
  asksAtOnce = false,
  action,
  children,
}: Props): JSX.Element {
  const [isAsking, setAsking] = useState(asksAtOnce)
  const [insists, insist] = useState(false)
  const send = (): void =>
    action.run(async () => {
      await call('POST', `${path}/mails`, { whom, insists })
      await onChange()
    })
  const asks = typeof whom === 'string' || whom.isMinutes === true || isOnlyHere(url)
  return (
    <>
      <button
        type="button"
        class={isMain ? 'main' : ''}
        aria-disabled={action.isBusy}
        aria-busy={action.isBusy}
        onClick={() => (asks ? setAsking(!action.isBusy) : send())}
      >
        {label}
      </button>
      {isAsking && (
        <AskDialog
          title={label}
          yes={t('send.yes')}
          no={t('cancel')}
          isHarmless
          onYes={send}
          onClose={() => setAsking(false)}
        >
          {children}
          {typeof whom === 'string' && <Pace list={list} of={whom} />}
          <Preview path={path} whom={whom} />
          {isOnlyHere(url) && (
            <label class="choice caution">
              <input
                type="checkbox"
                checked={insists}
                onChange={(event) => insist(event.currentTarget.checked)}
              />
              {t('send.insist')}
            </label>
          )}
        </AskDialog>
      )}
    </>
  )
}

/** `before` has to be done before the mails can go. */
type FormProps = Props & { whom: Mailing; before: () => Promise<void>; beside: ComponentChildren }

/** Shows the mail on the page itself, so its button asks nothing more. */
export function SendForm(props: FormProps): JSX.Element {
  const { path, url, list, onChange, whom, label, action, before, beside, children } = props
  const send = async (): Promise<void> => {
    await before()
    await call('POST', `${path}/mails`, { whom, insists: isOnlyHere(url) })
    await onChange()
  }
  return (
    <Form action={action} submit={label} onSubmit={send} beside={beside} isPinned>
      {isOnlyHere(url) && (
        <label class="choice caution">
          <input type="checkbox" required />
          {t('send.insist')}
        </label>
      )}
      <Pace list={list} of={whom} />
      <Preview path={path} whom={whom} />
      {children}
    </Form>
  )
}
