import type { JSX } from 'preact'
import { t } from '../../proceedings/texts.ts'

export type Tab = 'now' | 'agenda' | 'talk' | 'people' | 'hall'

type TabsProps = {
  tabs: readonly Tab[]
  shown: Tab
  unread: number
  isToVote: boolean
  onShow: (tab: Tab) => void
}

export function Tabs({ tabs, shown, unread, isToVote, onShow }: TabsProps): JSX.Element {
  const go = (index: number): void => {
    const next = tabs.at(index % tabs.length) ?? shown
    onShow(next)
    document.getElementById(`tab-${next}`)?.focus()
  }
  return (
    <nav class="member-tabs" aria-label={t('tabs')}>
      <div role="tablist">
        {tabs.map((tab, index) => (
          <button
            key={tab}
            id={`tab-${tab}`}
            type="button"
            role="tab"
            aria-selected={tab === shown}
            aria-controls={`panel-${tab}`}
            tabIndex={tab === shown ? 0 : -1}
            onClick={() => onShow(tab)}
            onKeyDown={({ key }) => {
              const to = { ArrowRight: index + 1, ArrowLeft: index - 1, Home: 0, End: -1 }[key]
              if (to !== undefined) go(to)
            }}
          >
            {t(tab === 'now' && isToVote ? 'tab.vote' : `tab.${tab}`)}{' '}
            {tab === 'talk' && unread > 0 && <span class="count">{t.number(unread)}</span>}
          </button>
        ))}
      </div>
    </nav>
  )
}
