import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { recordAddress } from '../addresses.ts'
import { Alarm } from './alarm.tsx'
import type { Rules } from './protocol.ts'
import { secondCallWarning } from './sentences.ts'
import { words } from './words.ts'

/** The meeting's scheduled date, in the association's time zone, is only in the record; no frame has it. */
async function readDate(): Promise<string> {
  const answer = await fetch(`${recordAddress}.json`)
  const { meeting } = (await answer.json()) as { meeting: { scheduled: string } }
  return meeting.scheduled.slice(0, 10)
}

const retryMs = 10_000

/** Warns the chair if a second call is too early or too late. */
export function SecondCallWarning({ rules }: { rules: Rules }): JSX.Element | null {
  const [date, setDate] = useState<string | null>(null)
  useEffect(() => {
    if (date !== null) return
    const read = (): void => void readDate().then(setDate, () => undefined)
    read()
    const timer = setInterval(read, retryMs)
    return () => clearInterval(timer)
  }, [date])
  const warning = date && secondCallWarning(rules, date, words)
  return warning ? <Alarm text={warning} /> : null
}
