import type { JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import { useTools } from '../../live/hooks.ts'
import type { State } from '../../live/state.ts'
import type { Phase } from './phase.ts'
import { t } from '../../forms/terms/texts.ts'

const askEveryMs = 2000
const fewNames = 8

/** Whether members need their pages now or in a moment. Once a ballot box is open, a page put away tells of a ballot cast. */
export const isCalling = (phase: Phase): boolean =>
  phase.type === 'review'
    ? !phase.review.terms.manner
    : phase.type === 'voting' && !phase.poll.manner && (phase.poll.phase ?? 'papers') === 'papers'

/** Names those who would not notice a vote, so that the chair can call them. */
export function Asleep({ state: { asleep } }: { state: State }): JSX.Element | null {
  const { client } = useTools()
  useEffect(() => {
    client.askAsleep()
    const timer = setInterval(() => client.askAsleep(), askEveryMs)
    return () => clearInterval(timer)
  }, [])
  if (!asleep || asleep.count === 0) return null
  const names = asleep.people.slice(0, fewNames).map(({ name }) => name)
  if (asleep.count > names.length) names.push(t('voting.others', { n: asleep.count - names.length }))
  return (
    <p class="desk-warning" dir="auto">
      {t('asleep', { names: t.list(names) })}
    </p>
  )
}
