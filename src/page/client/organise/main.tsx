import { type JSX, render } from 'preact'
import { useEffect, useMemo, useState } from 'preact/hooks'
import { keepFocus } from '../kit/focus.ts'
import { Header } from '../kit/header.tsx'
import { Bars } from '../kit/icons.tsx'
import { replaceAddress } from '../kit/tab.ts'
import { signedOut, useAction, useLoaded } from './api.ts'
import { Fault } from './controls.tsx'
import { MoreMenu } from './more-menu.tsx'
import { Office, Sections } from './office.tsx'
import { OwnRole } from './role.ts'
import { SignIn } from './sign-in.tsx'
import { t } from './texts.ts'
import { HelpLink } from '../kit/help.tsx'
import { helpFor } from './help-topics.ts'
import { openOwnDrafts, OwnDrafts } from './drafts.ts'
import { followSections } from './navigation.ts'
import { signOut } from './sign-out.tsx'

/** The fragment is a link's secret, whole or cut off, or names a section. */
const isSecret = (fragment: string): boolean => /^[\w-]{20,}$/.test(fragment)

function App(): JSX.Element {
  const [fragment, setFragment] = useState(location.hash.slice(1))
  const [isSignedOut, setSignedOut] = useState(false)
  useEffect(() => {
    followSections(() => {
      setFragment(location.hash.slice(1))
      scrollTo(0, 0)
    })
    addEventListener(signedOut, () => setSignedOut(true))
  }, [])
  if (!isSecret(fragment) && !isSignedOut) return <SignedIn place={fragment} />
  const enter = (): void => {
    replaceAddress(location.pathname)
    setFragment('')
    setSignedOut(false)
  }
  return (
    <>
      <Header title={t('title')} tools={<HelpLink to="organiser/starting" />} />
      <SignIn key={fragment} link={isSecret(fragment) ? fragment : null} onDone={enter} />
    </>
  )
}

function SignedIn({ place }: { place: string }): JSX.Element {
  const { data, fault, reload } = useLoaded('/association')
  const drafts = useMemo(() => data && openOwnDrafts(data.organiser.id), [data?.organiser.id])
  const [hasMainNeed, setMainNeed] = useState(false)
  const leaving = useAction()
  const isNewMain = ['home', 'meetings'].includes(place) && !hasMainNeed
  const menuLabel = (
    <>
      <Bars />
      <span class="hidden">{t('menu')}</span>
    </>
  )
  const tools = data && drafts && (
    <>
      {data.entitled > 0 && (
        <a class={isNewMain ? 'button main' : 'button'} href="#kinds">
          {t('new')}
        </a>
      )}
      <MoreMenu label={menuLabel}>
        <HelpLink to={helpFor(place)} />
        <button type="button" class="link" onClick={() => leaving.run(() => signOut(data, drafts))}>
          {t('signOut')}
        </button>
      </MoreMenu>
    </>
  )
  return (
    <>
      <div class="sidebar">
        <Header title={data?.name || t('title')} tools={tools} />
        {data && <Sections association={data} place={place} />}
      </div>
      <Fault>{leaving.fault ?? fault}</Fault>
      {!data && fault === null && <p class="loading">{t('loading')}</p>}
      {data && drafts && (
        <OwnRole.Provider value={data.role}>
          <OwnDrafts.Provider value={drafts}>
            <Office place={place} association={data} onChange={reload} onMainNeed={setMainNeed} />
          </OwnDrafts.Provider>
        </OwnRole.Provider>
      )}
    </>
  )
}

keepFocus()
document.documentElement.lang = t.language
document.title = t('title')
const page = document.getElementById('page')
if (page) render(<App />, page)
