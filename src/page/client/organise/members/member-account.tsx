import type { JSX } from 'preact'
import { call, useAction, useLoaded } from '../api.ts'
import { Asking, Fault } from '../controls.tsx'
import { t } from './texts.ts'

/** The account that signs in as a member, and one that was turned away. */
export function MemberAccount({ id }: { id: number }): JSX.Element {
  const { data, fault, reload } = useLoaded(`/members/${id}/binding`)
  const dismissal = useAction(t)
  const { binding, lockout } = data ?? {}
  return (
    <>
      {binding && (
        <div class="row">
          <span>
            {t(binding.holds ? 'binding' : 'binding.lapsed', { account: binding.account, way: binding.way })}
          </span>
          <Asking
            label={t('binding.end')}
            title={binding.account}
            yes={t('binding.end')}
            onYes={() => call('DELETE', `/members/${id}/binding`).then(reload)}
          >
            <p>{t('binding.endAbout')}</p>
          </Asking>
        </div>
      )}
      {lockout && (
        <p>
          <strong>{t('lockout', lockout)}</strong> {t('lockout.about', lockout)}{' '}
          <button
            type="button"
            class="link"
            aria-busy={dismissal.isBusy}
            onClick={() => dismissal.run(() => call('DELETE', `/members/${id}/lockout`).then(reload))}
          >
            {t('lockout.dismiss')}
          </button>
        </p>
      )}
      <Fault>{fault ?? dismissal.fault}</Fault>
    </>
  )
}
