import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { documentMs, request } from '../../kit/request.ts'
import { useMeetingPath } from './meeting-path.ts'
import type { Rules } from '../../live/assembly/protocol.ts'
import { t } from '../rules/texts.ts'
import { untimelyDays } from '../rules/rules.ts'

/** The meeting's scheduled date, in the association's time zone, is only in the record; no frame has it. */
async function readDate(path: string): Promise<string> {
  const answer = await request(`${path}/record.json`, {}, documentMs)
  const { meeting } = (await answer.json()) as { meeting: { scheduled: string } }
  return meeting.scheduled.slice(0, 10)
}

const retryMs = 10_000

/** Warns the chair if a reconvened meeting is too early or too late. */
export function Untimely({ rules }: { rules: Rules }): JSX.Element | null {
  const path = useMeetingPath()
  const [date, setDate] = useState<string | null>(null)
  const isWanted = rules.call === 2 && date === null
  useEffect(() => {
    if (!isWanted) return
    const read = (): void => void readDate(path).then(setDate, () => undefined)
    read()
    const timer = setInterval(read, retryMs)
    return () => clearInterval(timer)
  }, [isWanted, path])
  const days = date === null ? null : untimelyDays(rules, date)
  const [min = 0, max = 0] = rules.secondCall?.days ?? []
  return days === null ? null : (
    <p class="alarm" role="alert">
      {t('again.untimely', { days, min, max })}
    </p>
  )
}
