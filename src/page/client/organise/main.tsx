import { type JSX, render } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { keepFocus } from '../kit/focus.ts'
import { Header } from '../kit/header.tsx'
import { replaceAddress } from '../kit/tab.ts'
import { send, signedOut, useAction, useLoaded } from './api.ts'
import { Fault } from './controls.tsx'
import { Office, Sections } from './office.tsx'
import { OwnRole } from './role.ts'
import { sessionAddress, SignIn } from './sign-in.tsx'
import { t } from './texts.ts'
import { AskDialog } from '../kit/dialog.tsx'
import { HelpLink } from '../kit/help.tsx'
import { helpFor } from './help-topics.ts'

/** The fragment is a link's secret, whole or cut off, or names a section. */
const isSecret = (fragment: string): boolean => /^[\w-]{20,}$/.test(fragment)

function App(): JSX.Element {
  const [fragment, setFragment] = useState(location.hash.slice(1))
  const [isSignedOut, setSignedOut] = useState(false)
  useEffect(() => {
    addEventListener('hashchange', () => {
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
  const [isAsking, setAsking] = useState(false)
  const [hasMainNeed, setMainNeed] = useState(false)
  const leaving = useAction()
  const leave = async (): Promise<void> => {
    await send('DELETE', sessionAddress)
    dispatchEvent(new Event(signedOut))
  }
  const tools = data && (
    <>
      <HelpLink to={helpFor(place)} />
      {data.entitled > 0 && (
        <a class={place === 'home' && !hasMainNeed ? 'button main' : 'button'} href="#kinds">
          {t('new')}
        </a>
      )}
      <button
        type="button"
        class="link"
        onClick={() =>
          (data.organiser.email && data.sender) || data.hasAccount ? leaving.run(leave) : setAsking(true)
        }
      >
        {t('signOut')}
      </button>
    </>
  )
  return (
    <>
      <div class="sidebar">
        <Header title={data?.name || t('title')} tools={tools} />
        {data && <Sections association={data} place={place} />}
      </div>
      {isAsking && (
        <AskDialog
          title={t('signOut')}
          yes={t('signOut.yes')}
          no={t('cancel')}
          onYes={() => leaving.run(leave)}
          onClose={() => setAsking(false)}
        >
          <p>{t('signOut.about')}</p>
        </AskDialog>
      )}
      <Fault>{leaving.fault ?? fault}</Fault>
      {!data && fault === null && <p class="loading">{t('loading')}</p>}
      {data && (
        <OwnRole.Provider value={data.role}>
          <Office place={place} association={data} onChange={reload} onMainNeed={setMainNeed} />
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
