import type { JSX } from 'preact'
import { Link } from '../../ballot/step.tsx'
import { useGive } from '../../live/send.ts'
import type { State } from '../../live/state.ts'
import { t } from '../../proceedings/texts.ts'

/** Lets a voter demand a count of what was declared under this item. `shown` is the poll whose result is on the page. */
export function DemandLinks({ state, shown }: { state: State; shown?: number }): JSX.Element | null {
  const give = useGive(state)
  const { declarations, you, isGuest, isVoteless, mandates } = state
  if (!you || declarations.length === 0) return null
  if ((isGuest || isVoteless) && !mandates.some(({ holder }) => holder === you.id)) return null
  return (
    <p class="step-links">
      {declarations.map(({ poll, question, demandedBy }) => {
        const isDone = demandedBy.includes(you.id)
        const act = t(isDone ? 'demand.done' : 'demand.count')
        const says = poll === shown ? act : t('demand.of', { act, question })
        return isDone ? (
          <span key={poll} role="status">
            {says}
          </span>
        ) : (
          <Link key={poll} onPress={() => give({ type: 'demandcount', poll })?.()}>
            {says}
          </Link>
        )
      })}
    </p>
  )
}
