import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { dayText } from '../../kit/day-text.ts'
import { read } from '../../kit/request.ts'
import { t } from '../rules/texts.ts'
import { useMeetingPath } from './meeting-path.ts'

async function readDay(path: string): Promise<string | null> {
  const { day = null } = (await (await read(`${path}/club-rules.json`)).json()) as { day?: string | null }
  return day
}

/** Leads to the association's own rules, if it has stored them. */
export function ClubRulesLink(): JSX.Element | null {
  const path = useMeetingPath()
  const [day, setDay] = useState<string | null>(null)
  useEffect(() => void readDay(path).then(setDay, () => undefined), [path])
  return day === null ? null : (
    <a href={`${path}/club-rules.pdf`} download="">
      {t('clubRules', { day: dayText(day, t.language) })}
    </a>
  )
}
