import type { ComponentProps, JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { State } from '../../live/state.ts'
import type { Action, Actions } from './actions.ts'
import { ActionButton, type Change } from './buttons.tsx'
import { t } from '../../forms/terms/texts.ts'
import type { Command } from '../../live/protocol.ts'
import { useIsJustShown } from './just-shown.ts'

/** A vote can end by itself just before the chair presses "End and count", and the press must not skip its result. */
const holdMs = 600

const deciding: ReadonlySet<Command['type']> = new Set([
  'adopt',
  'accept',
  'confirmcount',
  'endpoll',
  'abortpoll',
  'finish',
])

const decidesUnasked = (action: Action | undefined): boolean =>
  !action?.ask && action?.give?.some(({ type }) => deciding.has(type)) === true

type MainProps = { state: State; actions: Actions; onChange: Change }

/** The main button, and those with it. */
export function MainButtons({ state, actions: { main, beside, apart }, onChange }: MainProps): JSX.Element {
  const poll = state.poll?.id ?? null
  const [last, setLast] = useState(poll)
  useEffect(() => {
    if (poll !== null) return setLast(poll)
    const timer = setTimeout(() => setLast(null), holdMs)
    return () => clearTimeout(timer)
  }, [poll])
  const isNew = useIsJustShown(main.says)
  const isUncovered = useIsJustShown(null)
  const common = (action: Action): ComponentProps<typeof ActionButton> => ({
    ...{ state, onChange, action },
    look: action === main ? 'big main' : 'big',
    isHeld:
      (poll === null && last !== null) || (action === apart ? isUncovered : isNew && decidesUnasked(action)),
  })
  return (
    <>
      {apart && <ActionButton key="apart" {...common(apart)} look="desk-apart" />}
      {beside && <ActionButton key="beside" {...common(beside)} />}
      <ActionButton key="main" {...common(main)} />
    </>
  )
}

export const tabs = ['now', 'agenda', 'talk'] as const
export type Tab = (typeof tabs)[number]

type TabsProps = { shown: Tab; state: State; onShow: (tab: Tab) => void }

/** On a narrow screen the columns are tabs. */
export function Tabs({ shown, state: { floor, unseen }, onShow }: TabsProps): JSX.Element {
  const go = (by: number): void => {
    const next = tabs.at((tabs.indexOf(shown) + by) % tabs.length) ?? shown
    onShow(next)
    document.getElementById(`desk-tab-${next}`)?.focus()
  }
  const waiting = floor?.waiting ?? 0
  const isUrgent = floor?.queue.some(({ kind }) => kind === 'order')
  const talk = isUrgent
    ? t('tab.order')
    : waiting > 0
      ? t('tab.waiting', { n: waiting })
      : t('tab.talk', { n: unseen })
  return (
    <div class="desk-tabs" role="tablist" aria-label={t('tab.all')}>
      {tabs.map((tab) => (
        <button
          key={tab}
          id={`desk-tab-${tab}`}
          type="button"
          role="tab"
          class={tab === 'talk' && isUrgent ? 'urgent' : ''}
          aria-selected={tab === shown}
          aria-controls={`desk-${tab}`}
          tabIndex={tab === shown ? 0 : -1}
          onClick={() => onShow(tab)}
          onKeyDown={({ key }) => {
            if (key === 'ArrowRight') go(1)
            if (key === 'ArrowLeft') go(-1)
          }}
        >
          {tab === 'talk' ? talk : t(`tab.${tab}`)}
        </button>
      ))}
    </div>
  )
}
