import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { steadyNow } from '../kit/clock.ts'
import { t as ofTalk } from '../kit/talk/texts.ts'
import { useTools } from './hooks.ts'
import { noticesOf } from './notices.ts'
import type { LogLine } from '../kit/talk/log.ts'
import type { Poll, Result } from './protocol.ts'
import { ballotKey, secondsLeft } from './results.ts'
import { t } from './texts.ts'
import { inWords } from './translated.ts'
import { resultSentence, wordsOf } from './words.ts'
import type { Item } from './assembly/items.ts'

/** Lines are announced at most once per `pauseMs`. Above `maxLines`, only their count is announced. */
const pauseMs = 1000
const maxLines = 3
const maxCharacters = 300
const keptMs = 8000

type Said = { key: number; text: string }

type AnnouncerProps = {
  readsLines: boolean
  /** How an assembly's pages word things. `spokenResult` returns null for a result that rules did not decide. */
  wording:
    | {
        spokenAnswers: (poll: Poll) => string
        spokenResult: (result: Result, agenda: readonly Item[]) => string | null
      }
    | null
    | undefined
}

/**
 * Announces to screen readers what others see: polls immediately, everything else after the current sentence. The log
 * itself is silent, as its history would be read out line by line.
 */
export function Announcer({ readsLines, wording }: AnnouncerProps): JSX.Element {
  const { client } = useTools()
  const [urgent, setUrgent] = useState<Said[]>([])
  const [calm, setCalm] = useState<Said[]>([])
  const count = useRef(0)
  const reads = useRef(readsLines)
  reads.current = readsLines
  const words = useRef(wording)
  words.current = wording
  useEffect(() => {
    let lines: LogLine[] = []
    let isKeyTold = false
    let toldBox = 0
    let timer: ReturnType<typeof setTimeout> | undefined
    let warned = { poll: 0, at: Infinity }
    const tell = (set: typeof setCalm, text: string): void => {
      const said = { key: ++count.current, text }
      set((all) => [...all, said])
      setTimeout(() => set((all) => all.filter((one) => one !== said)), keptMs)
    }
    const tellLines = (): void => {
      timer = undefined
      if (lines.length > maxLines) tell(setCalm, t('tell.lines', { n: lines.length }))
      else
        for (const line of lines)
          tell(
            setCalm,
            (line.name === '' ? inWords(line) : `${line.name}: ${line.text}`).slice(0, maxCharacters),
          )
      lines = []
    }
    client.watch((state, before) => {
      for (const notice of noticesOf(before, state))
        switch (notice.type) {
          case 'pollBegan':
            tell(
              setUrgent,
              t('tell.poll', {
                question: notice.poll.question,
                answers: words.current?.spokenAnswers(notice.poll) ?? t.list(notice.poll.answers),
              }),
            )
            if (!isKeyTold) tell(setCalm, t('ballotKey', { key: ballotKey }))
            isKeyTold = true
            break
          case 'pollEnded':
            tell(
              setCalm,
              t('tell.result', {
                question: notice.result.question,
                sentence:
                  words.current?.spokenResult(notice.result, state.agenda) ?? resultSentence(notice.result),
              }),
            )
            break
          case 'trouble':
            tell(setCalm, `${ofTalk('notSaidYet')}: ${wordsOf(notice.entry.command, state)}`)
            break
          case 'lines':
            if (!reads.current) break
            lines.push(...notice.lines)
            timer ??= setTimeout(tellLines, pauseMs)
            break
        }
      // The box may have opened while the page was away, so this does not compare with the state before.
      const { poll, votes } = state
      if (poll?.phase !== 'urn' || poll.id === toldBox || votes?.poll !== poll.id) return
      toldBox = poll.id
      if (votes.votes.some((vote) => vote.state === 'drawn')) tell(setUrgent, t('tell.box'))
    })
    const clock = setInterval(() => {
      const { poll, pollEndsAt, vote } = client.state
      if (!poll || vote?.poll === poll.id) return
      if (warned.poll !== poll.id) warned = { poll: poll.id, at: Infinity }
      const left = secondsLeft(pollEndsAt, steadyNow())
      const mark = [10, 30, 60].find((mark) => left <= mark)
      if (mark === undefined || mark >= warned.at || left === 0) return
      // A latecomer has only just been told about the poll.
      if (warned.at !== Infinity || left > mark - 2)
        tell(
          setCalm,
          left >= 60 ? t('minutesLeft', { n: Math.round(left / 60) }) : t('secondsLeft', { n: left }),
        )
      warned.at = mark
    }, 1000)
    return () => clearInterval(clock)
  }, [])
  return (
    <div class="hidden">
      <div role="alert">
        {urgent.map(({ key, text }) => (
          <p key={key}>{text}</p>
        ))}
      </div>
      <div aria-live="polite">
        {calm.map(({ key, text }) => (
          <p key={key}>{text}</p>
        ))}
      </div>
    </div>
  )
}
