import type { JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import type { Assembly } from '../../live/assembly/protocol.ts'
import { mayCheckIn } from '../hall/duties.ts'
import { hallAddress } from '../../live/addresses.ts'
import { useTools } from '../../live/hooks.ts'
import { isChair, type State } from '../../live/state.ts'
import { Gauge, hasEarlierQuorum, sharesHere } from '../question/index.ts'
import { Heading, Warning } from './heading.tsx'
import { onlyPrepares } from '../../forms/prepare/who.ts'
import { hasCall } from './call.ts'
import { t } from '../../forms/terms/texts.ts'

/** This delay avoids one request a person when a hundred come at once. */
const askAgainMs = 500

type Props = { state: State; assembly: Assembly; onCheckIn: () => void }

/** Who is here, before the opening, until the first item, and in a break. */
export function ArrivalStep({ state, assembly, onCheckIn }: Props): JSX.Element {
  const {
    present,
    represented,
    advance = 0,
    advanceVoters = 0,
    entitled,
    needed,
    quorate,
    presentAlone,
    rules,
  } = assembly
  const isOpen = state.meeting?.state === 'open'
  const isAdjourned = state.sitting?.isAdjourned === true
  const here = present + (presentAlone ? 0 : represented) + advance
  const counts = { present, represented, absent: entitled - present - represented }
  return (
    <>
      <Heading
        over={[t('arrival.list', { n: entitled })]}
        title={t(isAdjourned ? 'arrival.adjourned' : isOpen ? 'arrival.open' : 'arrival.title')}
      />
      <ul class="desk-counts">
        {(['present', 'represented', 'absent'] as const).map((name) => (
          <li key={name}>
            <span class="huge">{t.number(counts[name])}</span> {t(`arrival.${name}`, { n: counts[name] })}
          </li>
        ))}
      </ul>
      <Gauge value={here} of={entitled} mark={needed || undefined} tone={quorate ? 'yes' : 'no'} />
      {rules.advance && (
        <p>
          {t('arrival.advance', { n: advanceVoters })}{' '}
          {advance > 0 && rules.quorum && t('arrival.advanceCount', { n: advance })}
        </p>
      )}
      {assembly.shares && <p>{sharesHere(assembly)}</p>}
      {hasEarlierQuorum(assembly) ? (
        <p>{t('arrival.earlier')}</p>
      ) : assembly.shares?.quorum && here >= needed ? (
        !quorate && <Warning>{t('quorum.missed')}</Warning>
      ) : quorate ? (
        <p>{needed === 0 ? t('arrival.noQuorumNeeded') : t('arrival.quorum', { here, needed })}</p>
      ) : (
        <Warning>{t('arrival.short', { here, needed })}</Warning>
      )}
      {!isOpen && <p>{t('arrival.fixed')}</p>}
      {(!isOpen || isAdjourned) && mayCheckIn(state) && (
        <p>
          <button type="button" onClick={onCheckIn}>
            {t('more.checkIn')}
          </button>
        </p>
      )}
      {hasCall(state) && !onlyPrepares(state) && (
        <p>
          <a class="link" href={hallAddress} target="_blank" rel="noopener">
            {t('share.screen')}
          </a>
          <br />
          <span class="hint">{t('share.about')}</span>
        </p>
      )}
      <p class="hint">{t(rules.latecomersVote ? 'arrival.late' : 'arrival.door')}</p>
      {isChair(state) && counts.absent > 0 && <Absent state={state} />}
    </>
  )
}

/** Those on the voting list who are neither here nor represented. */
function Absent({
  state: { absent, mandates, people, here, phase, hall },
}: {
  state: State
}): JSX.Element | null {
  const { client } = useTools()
  const isConnected = phase.type === 'in'
  useEffect(() => {
    if (!isConnected) return
    const timer = setTimeout(() => client.askAbsent(), absent ? askAgainMs : 0)
    return () => clearTimeout(timer)
  }, [people.size, here, hall.hall, isConnected])
  const represented = new Set(mandates.flatMap(({ principal, counts }) => (counts ? [principal] : [])))
  const names = (absent?.people ?? [])
    .filter(({ id, hasNoVote }) => !hasNoVote && !represented.has(id))
    .map(({ name }) => name)
  if (!absent || names.length === 0) return null
  return (
    <details>
      <summary>{t('arrival.who')}</summary>
      <p dir="auto">{absent.count > absent.people.length ? `${names.join(', ')}, …` : t.list(names)}</p>
    </details>
  )
}
