import type { JSX } from 'preact'
import { useFollowing } from '../kit/follow.ts'
import { readersTag } from '../kit/language.ts'
import type { News } from './client.ts'
import { t } from './texts.ts'

const clock = new Intl.DateTimeFormat(readersTag(), { timeStyle: 'medium' })
const moment = new Intl.DateTimeFormat(readersTag(), { dateStyle: 'full', timeStyle: 'long' })

/** Lists the events since the page was opened. The newest comes last and is announced to screen readers. */
export function NewsView({ news }: { news: readonly News[] }): JSX.Element {
  const { box, content, scrolled } = useFollowing(0)
  return (
    <section class="happened" aria-labelledby="news">
      <h2 id="news">{t('news')}</h2>
      <div
        class="news"
        role="log"
        aria-labelledby="news"
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- what scrolls must be reached by keyboard
        tabIndex={0}
        ref={box}
        onScroll={scrolled}
      >
        <div ref={content}>
          {news.length === 0 && <p class="hint">{t('noNews')}</p>}
          {news.map((one) => (
            <p key={one.number} dir="auto">
              <time dateTime={new Date(one.at).toISOString()} title={moment.format(one.at)}>
                {clock.format(one.at)}
              </time>{' '}
              {wordsFor(one)}
            </p>
          ))}
        </div>
      </div>
    </section>
  )
}

function wordsFor(news: News): string {
  switch (news.type) {
    case 'came':
      return t('came', { user: news.user })
    case 'gone':
      return t('gone', { user: news.user })
    case 'sent':
      return t('sent', { user: news.user, tabs: t('tabs', { n: news.tabs }) })
    case 'linked':
      return t('linked', { name: news.name })
    case 'unlinked':
      return t('unlinked', { name: news.name })
    case 'event':
      return [news.name, ...news.values.map((value) => JSON.stringify(value))].join(' ')
  }
}
