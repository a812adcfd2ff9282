import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import { type InvitationList, isOnlyHere } from '../../../../association/invitations/data.ts'
import { AskDialog } from '../../kit/dialog.tsx'
import { type Action, call } from '../api.ts'
import { Preview, type Whom } from './preview.tsx'
import { t } from './texts.ts'
import { Pace } from './pace.tsx'

/** `url` is the address with which links begin. */
export type ListProps = { path: string; url: string; list: InvitationList; onChange: () => Promise<void> }

type Props = ListProps & {
  whom: Whom
  label: string
  isMain?: boolean
  action: Action
  /** What has to be done before the mails can go. */
  before?: () => Promise<void>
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
  action,
  before,
  children,
}: Props): JSX.Element {
  const [isAsking, setAsking] = useState(false)
  const [insists, insist] = useState(false)
  const send = (): void =>
    action.run(async () => {
      await before?.()
      await call('POST', `${path}/mails`, { whom, insists })
      await onChange()
    })
  const asks = typeof whom === 'string' || isOnlyHere(url)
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
          isIncomplete={before !== undefined && isOnlyHere(url) && !insists}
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
