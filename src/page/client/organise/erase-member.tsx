import type { JSX } from 'preact'
import { call } from './api.ts'
import { Asking } from './controls.tsx'
import { useRole } from './role.ts'
import { t } from './texts.ts'

type Props = { member: { id: number; name: string }; onDone: (news: string) => unknown }

/** For a member who has left. */
export function EraseMember({ member: { id, name }, onDone }: Props): JSX.Element | null {
  if (useRole() !== 'administrator') return null
  const erase = async (): Promise<void> => {
    await call('DELETE', `/members/${id}`)
    await onDone(t('erase.done', { name }))
  }
  return (
    <Asking label={t('erase.member')} title={t('erase.title', { name })} yes={t('erase.yes')} onYes={erase}>
      <p>{t('erase.memberAbout')}</p>
    </Asking>
  )
}
