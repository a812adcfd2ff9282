import type { JSX } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import { useTools } from '../hooks.ts'
import { isUnderWay } from '../state.ts'
import type { State } from '../state.ts'
import { PersonField } from './person-field.tsx'
import { words } from './words.ts'

/** Shows the proxies that the user has given and holds. */
export function ProxiesView({ state }: { state: State }): JSX.Element | null {
  const { client } = useTools()
  const [holder, choose] = useState<number | null>(null)
  const { assembly, mandates, you, people, present, here, phase } = state
  // In a large meeting the page knows only some of the people.
  const known = useMemo(
    () => new Map([...(present?.people ?? []).map((one) => [one.id, one] as const), ...people]),
    [present, people],
  )
  const held = mandates.filter((mandate) => mandate.holder === you?.id)
  const given = mandates.find(({ principal }) => principal === you?.id)
  if (!you || !assembly) return null
  const { allowed, until } = assembly.rules.mandates
  const canGive = allowed && (until === 'end' || assembly.forecast)
  const canSend = phase.type === 'in' && !isUnderWay(state, 'delegate')
  const give = (to: number | null): void => {
    if (canSend) client.give({ type: 'delegate', holder: to })
  }
  if (held.length === 0 && !given && !canGive) return null
  return (
    <section class="proxies" aria-labelledby="proxies-title">
      <h3 id="proxies-title">{words.proxies}</h3>
      {held.length > 0 && (
        <>
          <p>{words.youHold}</p>
          <ul>
            {held.map(({ principal, principalName, counts }) => (
              <li key={principal}>
                <bdi>{principalName}</bdi> <span class="hint">{counts ? words.counts : words.rests}</span>
              </li>
            ))}
          </ul>
        </>
      )}
      {given ? (
        <>
          <p dir="auto">{words.yours(given.holderName)}</p>
          <button type="button" aria-disabled={!canSend} onClick={() => give(null)}>
            {words.takeBack}
          </button>
        </>
      ) : (
        canGive && (
          <details>
            <summary>{words.giveIt}</summary>
            <form
              class="person-form"
              onSubmit={(event) => {
                event.preventDefault()
                if (holder !== null) give(holder)
              }}
            >
              <p class="hint">{words.giveMore}</p>
              <PersonField
                id="proxy-holder"
                label={words.giveTo}
                people={known}
                onSearch={here > 0 ? (name) => client.askPresent(name) : null}
                but={[you.id]}
                chosen={holder}
                onChoose={choose}
              />
              <button aria-disabled={!canSend || holder === null}>{words.give}</button>
            </form>
          </details>
        )
      )}
    </section>
  )
}
