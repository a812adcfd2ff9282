import { Fragment, type JSX } from 'preact'
import { useCallback, useRef, useState } from 'preact/hooks'
import { useFollowing } from '../kit/follow.ts'
import { Speech, SpeechOff } from '../kit/icons.tsx'
import { useKept } from '../kit/kept.ts'
import { readersTag } from '../kit/language.ts'
import { memo } from '../kit/memo.ts'
import type { Vault } from '../kit/vault.ts'
import { Announcer } from './announcer.tsx'
import { writeExactly } from './exact-json.ts'
import { createSearch, type Row } from './feed.ts'
import { madeAt, summaryOf } from './summary.ts'
import { t } from './texts.ts'

const clock = new Intl.DateTimeFormat(readersTag(), { timeStyle: 'medium' })
const moment = new Intl.DateTimeFormat(readersTag(), { dateStyle: 'full', timeStyle: 'long' })

type FeedProps = {
  rows: readonly Row[]
  vault: Vault
  /** The text for the message count and rate. */
  counted: string
  /** The text shown while there are no messages. */
  silence: string
  /** Filters by one topic. The function's identity must be stable. */
  onFilter: (topic: string) => void
}

/**
 * A table of the newest messages. It freezes while paused or scrolled up. Reaching for a message pauses it, so that the
 * row does not move away.
 */
export function FeedView({ rows, vault, counted, silence, onFilter }: FeedProps): JSX.Element {
  const { box, content, isAtEnd, scrolled, toEnd } = useFollowing(0)
  const [find] = useState(createSearch)
  const [search, setSearch] = useState('')
  const [isPaused, setPaused] = useState(false)
  const [isRead, setRead] = useKept(vault, 'read aloud', true)
  const held = useRef(rows)
  if (isAtEnd && !isPaused) held.current = rows
  const waiting = (rows.at(-1)?.number ?? 0) - (held.current.at(-1)?.number ?? 0)
  const shown = find(held.current, search)
  return (
    <>
      <div class="tools">
        <input
          type="search"
          aria-label={t('search')}
          placeholder={t('search')}
          value={search}
          onInput={({ currentTarget }) => setSearch(currentTarget.value)}
        />
        <button type="button" onClick={() => setPaused(!isPaused)}>
          {isPaused ? t('goOn') : t('pause')}
        </button>
        <button
          type="button"
          class="bare"
          aria-pressed={isRead}
          aria-label={t('readAloud')}
          title={t('readAloud')}
          onClick={() => setRead(!isRead)}
        >
          {isRead ? <Speech /> : <SpeechOff />}
        </button>
        <p class="count">{isPaused ? t('paused', { waiting }) : counted}</p>
      </div>
      <div class="scroll">
        <div
          class="log"
          role="log"
          // The announcer reads out new messages instead, and can be silenced.
          aria-live="off"
          aria-label={t('messages')}
          // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- what scrolls must be reached by keyboard
          tabIndex={0}
          ref={box}
          onScroll={scrolled}
        >
          <div ref={content}>
            {shown.length > 0 ? (
              <Table rows={shown} onRead={() => setPaused(true)} onFilter={onFilter} />
            ) : (
              <p class="hint">{search.trim() === '' ? silence : t('nothingFound')}</p>
            )}
          </div>
        </div>
        {!isAtEnd && !isPaused && (
          <button
            type="button"
            class="to-end"
            onClick={() => {
              toEnd()
              box.current?.focus({ preventScroll: true })
            }}
          >
            {waiting > 0 ? t('newOnes', { count: waiting }) : t('toEnd')} ↓
          </button>
        )}
      </div>
      <Announcer rows={rows} isWanted={isRead && !isPaused} />
    </>
  )
}

const steps: Readonly<Record<string, number>> = { ArrowUp: -1, ArrowDown: 1, Home: -Infinity, End: Infinity }

/** Moves the focus between messages. */
function walk(event: KeyboardEvent, from: HTMLElement): void {
  const step = steps[event.key]
  if (step === undefined) return
  event.preventDefault()
  const all = Array.from(from.closest('table')?.querySelectorAll<HTMLElement>('.open') ?? [])
  all[Math.max(0, Math.min(all.length - 1, all.indexOf(from) + step))]?.focus()
}

type TableProps = { rows: readonly Row[]; onRead: () => void; onFilter: (topic: string) => void }

function Table({ rows, onRead, onFilter }: TableProps): JSX.Element {
  const [opened, setOpened] = useState<ReadonlySet<number>>(new Set())
  const [reached, setReached] = useState(0)
  // Only one row is a tab stop, and arrow keys reach the others: nobody wants to tab through five hundred.
  const isThere = rows.some(({ number }) => number === reached)
  const stop = isThere ? reached : rows.findLast(({ type }) => type === 'message')?.number
  const reach = useCallback((number: number) => {
    setReached(number)
    onRead()
  }, [])
  const toggle = useCallback((number: number) => {
    setOpened((before) => {
      const next = new Set(before)
      if (!next.delete(number)) next.add(number)
      return next
    })
    // Not every browser focuses a clicked element.
    reach(number)
  }, [])
  return (
    <table>
      <thead>
        <tr>
          <th scope="col">{t('time')}</th>
          <th scope="col">{t('topic')}</th>
          <th scope="col">{t('message')}</th>
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <RowView
            key={row.number}
            row={row}
            isOpen={opened.has(row.number)}
            isStop={row.number === stop}
            onToggle={toggle}
            onReach={reach}
            onFilter={onFilter}
          />
        ))}
      </tbody>
    </table>
  )
}

type RowProps = {
  row: Row
  isOpen: boolean
  isStop: boolean
  onToggle: (number: number) => void
  onReach: (number: number) => void
  onFilter: (topic: string) => void
}

const RowView = memo(({ row, isOpen, isStop, onToggle, onReach, onFilter }: RowProps) => {
  if (row.type === 'gap')
    return (
      <tr class="gap">
        <td colSpan={3}>{t('gap')}</td>
      </tr>
    )
  const { topic, body } = row.message
  const at = new Date(madeAt(body) ?? row.at)
  return (
    <>
      <tr>
        <td class="time">
          <time dateTime={at.toISOString()} title={moment.format(at)}>
            {clock.format(at)}
          </time>
        </td>
        <td>
          <button
            type="button"
            class="open"
            aria-expanded={isOpen}
            tabIndex={isStop ? 0 : -1}
            onFocus={() => onReach(row.number)}
            onClick={() => onToggle(row.number)}
            onKeyDown={(event) => walk(event, event.currentTarget)}
          >
            <Topic topic={topic} />
          </button>
        </td>
        <td class="summary" dir="auto">
          {summaryOf(body)}
        </td>
      </tr>
      {isOpen && (
        <tr class="opened">
          <td colSpan={3}>
            <pre>{writeExactly(body, 2)}</pre>
            <button type="button" onClick={() => onFilter(topic)}>
              {t('onlyThis')}
            </button>
          </td>
        </tr>
      )}
    </>
  )
})

/** A topic may wrap after each of its dots. */
const Topic = ({ topic }: { topic: string }): JSX.Element => (
  <>
    {topic.split(/(?<=\.)/).map((word, index) => (
      <Fragment key={index}>
        {word}
        <wbr />
      </Fragment>
    ))}
  </>
)
