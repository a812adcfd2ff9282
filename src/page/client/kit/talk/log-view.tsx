import type { ComponentChildren, FunctionComponent, JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import { wallNow } from '../clock.ts'
import { useFollowing } from '../follow.ts'
import { linked } from '../linked.tsx'
import { memo } from '../memo.ts'
import { useDrawn } from './drawn.ts'
import { runsOf } from './log.ts'
import type { Chunk, Log, LogLine } from './log.ts'
import { t } from './texts.ts'

/** A page's formatters for its log. The object's identity must be stable. */
export type LogWords = {
  /** The language tag for formatting dates. */
  language: string
  /** Returns a line's detailed time: as received, or with its zone. */
  timeOf: (line: LogLine) => string
  /** Renders a system line. */
  SystemText: FunctionComponent<{ line: LogLine }>
  /** Summarizes a run of similar lines. */
  inShort: (lines: readonly LogLine[]) => string
}

type LogViewProps = {
  log: Log
  words: LogWords
  seen: number | null
  unseen: number
  /** The sender whose lines are the reader's own. */
  you: LogLine['from'] | null
  /** The number of lines the reader has sent here. Sending one scrolls to the end. */
  said: number
  /** Whether the history is known, so that an empty log really is empty. */
  isKnown: boolean
  /** Whether lines before the start of the log have yet to arrive. */
  hasEarlier?: boolean
  /** Called with whether the user is looking at the end. */
  onLook: (looking: boolean) => void
  /** Called while the reader scrolls through earlier lines. */
  onBrowse?: () => void
  children: ComponentChildren
}

/** Renders the log in chunks, which the browser need not lay out until they scroll into view. */
export function LogView(props: LogViewProps): JSX.Element {
  const { log, words, seen, unseen, you, said, isKnown, hasEarlier, onLook, onBrowse, children } = props
  const { language } = words
  const lookAgain = (): void =>
    onLook(follows() && document.visibilityState === 'visible' && document.hasFocus())
  const { box, content, isAtEnd, follows, scrolled, toEnd } = useFollowing(said, lookAgain)
  const { chunks, showEarlier } = useDrawn(log, isAtEnd, content)
  useEffect(() => {
    for (const event of ['focus', 'blur']) window.addEventListener(event, lookAgain)
    document.addEventListener('visibilitychange', lookAgain)
    return () => {
      for (const event of ['focus', 'blur']) window.removeEventListener(event, lookAgain)
      document.removeEventListener('visibilitychange', lookAgain)
    }
  }, [])

  const today = format(wallNow(), language, wholeDay)
  const markIn =
    seen !== null && seen < log.last
      ? chunks.find(({ lines }) => (lines.at(-1)?.id ?? 0) > seen)?.key
      : undefined
  return (
    <div class="scroll">
      <div
        class="log"
        role="log"
        // New lines are announced separately. A live region here would read out the whole history.
        aria-live="off"
        aria-label={t('log')}
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- what scrolls must be reached by keyboard
        tabIndex={0}
        ref={box}
        onScroll={() => {
          scrolled()
          if (!follows()) onBrowse?.()
        }}
      >
        <div ref={content}>
          {log.count === 0 && isKnown && <p class="empty">{t('empty')}</p>}
          {hasEarlier && !showEarlier && <p class="empty">{t('earlierMissing')}</p>}
          {showEarlier && (
            <button type="button" class="earlier" onClick={showEarlier}>
              {t('earlier')}
            </button>
          )}
          {chunks.map((chunk) => (
            <ChunkView
              key={chunk.key}
              chunk={chunk}
              words={words}
              markAfter={chunk.key === markIn ? seen : null}
              you={you}
              today={today}
              isFirst={chunk === chunks[0]}
              isPast={chunk.key < (log.chunks.at(-2)?.key ?? 0)}
            />
          ))}
          {children}
        </div>
      </div>
      {!isAtEnd && (
        <button
          type="button"
          class="to-end"
          onClick={() => {
            toEnd()
            box.current?.focus({ preventScroll: true })
          }}
        >
          {t('toEnd', { n: unseen })} ↓
        </button>
      )}
    </div>
  )
}

type ChunkProps = {
  chunk: Chunk
  words: LogWords
  markAfter: number | null
  you: LogLine['from'] | null
  /** The first rendered line gets a day heading, even if that day began earlier. */
  isFirst: boolean
  isPast: boolean
  /** The current day, because day headings change at midnight. */
  today: string
}

const ChunkView = memo(function ChunkView(props: ChunkProps): JSX.Element {
  const { chunk, words, markAfter, you, isFirst, isPast, today } = props
  const marked = markAfter === null ? undefined : chunk.lines.find(({ id }) => id > markAfter)
  return (
    <div class={isPast ? 'chunk past' : 'chunk'} style={{ '--lines': chunk.lines.length }}>
      {/* The list is flat, because Preact creates a component for each nested list and lines are cheap to render. */}
      {runsOf(chunk.lines, marked).flatMap((run) => {
        const [first] = run.lines
        const newDay = first?.newDay === true || (isFirst && first === chunk.lines[0])
        // Headings go above the run, which would otherwise hide them when collapsed.
        const heading = first && (newDay || first === marked) && (
          <Heading
            key={`above ${first.id}`}
            line={{ ...first, newDay }}
            words={words}
            isMarked={first === marked}
            today={today}
          />
        )
        const lines = run.lines.map((line) => (
          <LineView
            key={line.id}
            line={line}
            words={words}
            isNamed={line.named || (line === chunk.lines[0] && line.kind === 'said')}
            isOwn={line.from === you}
          />
        ))
        if (!run.isFolded) return heading ? [heading, ...lines] : lines
        return [
          heading,
          <Run key={first?.id} lines={run.lines} words={words}>
            {lines}
          </Run>,
        ]
      })}
    </div>
  )
})

type RunProps = { lines: readonly LogLine[]; words: LogWords; children: ComponentChildren }

/** Shows a run of similar lines as one expandable summary. */
function Run({ lines, words, children }: RunProps): JSX.Element {
  return (
    <details class="run">
      <summary>
        {timeView(lines[0]?.at ?? 0)}
        <span dir="auto">{words.inShort(lines)}</span>
      </summary>
      {children}
    </details>
  )
}

type HeadingProps = { line: LogLine; words: LogWords; isMarked: boolean; today: string }

/** The heading above the first line of a day or the first unread line. */
function Heading({ line: { at, newDay }, words, isMarked, today }: HeadingProps): JSX.Element {
  return (
    <>
      {newDay && !Number.isNaN(at) && (
        <h3 class="day">
          <span>{dayText(at, today, words)}</span>
        </h3>
      )}
      {isMarked && (
        <p class="new">
          <span>{t('newLines')}</span>
        </p>
      )}
    </>
  )
}

type LineProps = { line: LogLine; words: LogWords; isNamed: boolean; isOwn: boolean }

const LineView = memo(function LineView({ line, words, isNamed, isOwn }: LineProps): JSX.Element {
  const { at, kind, name, color, text } = line
  const { timeOf, SystemText } = words
  return (
    <div class={`line is-${kind}${isNamed ? ' named' : ''}${isOwn ? ' own' : ''}`}>
      {timeView(at, timeOf(line))}
      <div class="body">
        {kind === 'said' && (
          <p class={isNamed ? `name ${colorClass(color)}` : 'hidden'}>
            <bdi>{name}</bdi>
            {isNamed ? '' : ': '}
          </p>
        )}
        {kind === 'said' ? (
          <p class="text" dir="auto">
            {linked(text)}
          </p>
        ) : (
          <SystemText line={line} />
        )}
      </div>
    </div>
  )
})

/** Hours and minutes in the reader's zone, with the same width in every language, as in the record. */
const clockOf = (at: Date): string =>
  [at.getHours(), at.getMinutes()].map((part) => String(part).padStart(2, '0')).join(':')

/** Shows a line's time, allowing for one that the browser cannot represent. */
function timeView(at: number, title?: string): JSX.Element {
  const isKnown = !Number.isNaN(at)
  return (
    <time {...(isKnown ? { dateTime: new Date(at).toISOString() } : {})} title={title}>
      {isKnown ? clockOf(new Date(at)) : ''}
    </time>
  )
}

const colors = new Set(Array.from({ length: 10 }, (_, digit) => String(digit)))

/** Returns the class for a person's color. Only a digit ever becomes part of it. */
export const colorClass = (color: string): string => (colors.has(color) ? `c${color}` : 'c0')

const formats = new Map<string, Intl.DateTimeFormat>()

function format(at: number, language: string, options: Intl.DateTimeFormatOptions): string {
  const key = `${language} ${JSON.stringify(options)}`
  let found = formats.get(key)
  if (!found) formats.set(key, (found = new Intl.DateTimeFormat(language, options)))
  return found.format(at)
}

const wholeDay: Intl.DateTimeFormatOptions = {
  weekday: 'long',
  day: 'numeric',
  month: 'long',
  year: 'numeric',
}

function dayText(at: number, today: string, { language }: LogWords): string {
  const day = format(at, language, wholeDay)
  if (day === today) return `${t('today')}, ${day}`
  const isYesterday = day === format(wallNow() - 86_400_000, language, wholeDay)
  return isYesterday ? `${t('yesterday')}, ${day}` : day
}
