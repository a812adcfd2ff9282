import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import type { Row } from './feed.ts'
import { summaryOf } from './summary.ts'
import { t } from './texts.ts'

/** Messages are collected for `gatherMs` before being announced. Above `maxRead`, only their count is announced. */
const gatherMs = 3000
const maxRead = 3

/** Announces new rows to screen readers while `isWanted` is set. */
export function Announcer({ rows, isWanted }: { rows: readonly Row[]; isWanted: boolean }): JSX.Element {
  const [text, say] = useState('')
  const newest = useRef(rows)
  newest.current = rows
  useEffect(() => {
    if (!isWanted) return
    let told = newest.current.at(-1)?.number ?? 0
    const timer = setInterval(() => {
      const news = newest.current.filter(({ number }) => number > told)
      told = newest.current.at(-1)?.number ?? told
      if (news.length > 0) say(wordsFor(news))
    }, gatherMs)
    return () => clearInterval(timer)
  }, [isWanted])
  return (
    <div class="hidden" role="status">
      {text}
    </div>
  )
}

function wordsFor(news: readonly Row[]): string {
  if (news.length > maxRead) return t('newOnes', { count: news.length })
  return news
    .map((row) => (row.type === 'gap' ? t('gap') : `${row.message.topic}: ${summaryOf(row.message.body)}`))
    .join('\n')
}
