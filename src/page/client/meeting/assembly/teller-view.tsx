import type { JSX } from 'preact'
import type { Poll } from '../protocol.ts'
import type { State } from '../state.ts'
import { type TellerStanding, useTeller } from './teller.ts'
import { words } from './words.ts'

const { seal } = words.secret

/** The names of those whose keys open a sealed urn. */
export const tellersOf = ({ tellers = [] }: Poll): string => words.list(tellers.map(({ name }) => name))

/** Shows the countersigning tellers who are still awaited: they have not provided a key, or not signed all papers. */
export function AwaitedView({ poll }: { poll: Poll }): JSX.Element | null {
  const { signers = [], tellers = [], phase } = poll
  const awaited = signers.filter(({ member }) => {
    const { unsigned = 1 } = tellers.find((one) => one.member === member) ?? {}
    return unsigned > 0
  })
  if (phase !== 'papers' || awaited.length === 0) return null
  return <p class="hint">{seal.awaited(words.list(awaited.map(({ name }) => name)))}</p>
}

/** Shows the tellers who can open a sealed urn, and instructions for a teller. */
export function TellerView({ state, poll }: { state: State; poll: Poll }): JSX.Element {
  const standing = useTeller(state, poll)
  const { phase, tellers = [], signers } = poll
  return (
    <>
      <p class="hint">{tellers.length === 0 ? seal.none : seal.by(tellersOf(poll))}</p>
      {signers && <p class="hint">{seal.signedBy(words.list(signers.map(({ name }) => name)))}</p>}
      <AwaitedView poll={poll} />
      {standing?.key === 'unnamed' && <p class="hint">{seal.unnamed}</p>}
      <p role="status">
        {standing?.key === 'named' && (phase === 'closed' ? seal.opening : seal.kept)}
        {standing?.key === 'none' && seal.noKey}
      </p>
      {standing?.signed && <SignedView signed={standing.signed} />}
    </>
  )
}

/** Lists the members whose papers this page countersigned, so that the teller can check that they are present. */
function SignedView({ signed }: { signed: Exclude<TellerStanding['signed'], null> }): JSX.Element {
  const { names, twice } = signed
  return (
    <>
      {twice !== null && <p role="alert">{seal.twice(twice)}</p>}
      <details>
        <summary>{seal.signed(names.length)}</summary>
        <p class="hint">{seal.signedMore}</p>
        <ul>
          {names.map((name, n) => (
            <li key={n} dir="auto">
              {name}
            </li>
          ))}
        </ul>
      </details>
    </>
  )
}
