import type { Overview } from '../../../association/data.ts'
import { shortened } from '../../../edge/text/shortened.ts'
import { isOnlyPlace } from '../forms/unsaved/desk-values.ts'
import { askInDialog } from '../kit/ask.tsx'
import type { Drafts } from '../kit/drafts/store.ts'
import { mayLeaveForms } from '../kit/leave-warning.ts'
import { send, signedOut } from './api.ts'
import { sessionAddress } from './sign-in.tsx'
import { t } from './texts.ts'

/** Asks if there are drafts, or no way back in but the link. */
async function maySignOut({ organiser, sender, hasAccount }: Overview, drafts: Drafts): Promise<boolean> {
  const needsLink = !(organiser.email && sender) && !hasAccount
  const unsaved = drafts.list().filter((draft) => !isOnlyPlace(draft))
  if (!needsLink && unsaved.length === 0) return true
  const children = (
    <>
      {unsaved.length > 0 && <p>{t('signOut.drafts', { n: unsaved.length })}</p>}
      {unsaved
        .filter(({ words }) => words !== '')
        .map(({ form, words }) => (
          <p key={form} class="caution" dir="auto">
            {shortened(words.replaceAll('\n', ' · '), 80)}
          </p>
        ))}
      {needsLink && <p>{t('signOut.about')}</p>}
    </>
  )
  const yes = t(unsaved.length > 0 ? 'signOut.discard' : 'signOut.yes')
  return await askInDialog({ title: t('signOut'), yes, no: t('cancel'), children })
}

/** Only this press ends the drafts. A session that ends by itself leaves them for the next sign-in. */
export async function signOut(association: Overview, drafts: Drafts): Promise<void> {
  if (!mayLeaveForms() || !(await maySignOut(association, drafts))) return
  await send('DELETE', sessionAddress)
  for (const { form } of drafts.list()) drafts.write(form, null)
  dispatchEvent(new Event(signedOut))
}
