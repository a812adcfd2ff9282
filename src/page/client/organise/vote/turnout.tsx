import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { sum } from '../../../../counting/decimal.ts'
import { inShares, millionths } from '../../../../counting/shares.ts'
import type { DeskData, Voter } from '../../../../meeting/long/data.ts'
import { Gauge } from '../../ballot/gauge.tsx'
import { t } from './texts.ts'

const atFirst = 20

const sharesOf = (voters: readonly Voter[]): string =>
  t.number(inShares(sum(voters.map(({ weight }) => millionths(weight)))))

function Missing({ voters }: { voters: readonly Voter[] }): JSX.Element | null {
  const [showsAll, showAll] = useState(false)
  const shown = showsAll ? voters : voters.slice(0, atFirst)
  return voters.length === 0 ? null : (
    <p>
      {t('turnout.missing')} {shown.map(({ id, name }, at) => [at > 0 && ', ', <bdi key={id}>{name}</bdi>])}{' '}
      {shown.length < voters.length && (
        <button type="button" class="link" onClick={() => showAll(true)}>
          {t('turnout.more', { n: voters.length - shown.length })}
        </button>
      )}
    </p>
  )
}

/** How many have voted and who has not, and what an organiser can do about it. */
export function Turnout({ desk }: { desk: DeskData }): JSX.Element {
  const { voters, phase, meeting, secret } = desk
  const voted = voters.filter(({ answered }) => answered > 0)
  const isWeighed = voters.some(({ weight }) => weight !== voters[0]?.weight)
  const ways = [
    ...(secret ? [] : (['paper'] as const)),
    ...(phase === 'open' ? (['add', 'extend'] as const) : []),
  ]
  return (
    <section class="card stack">
      <h3 aria-live="polite">{t('turnout', { n: voted.length, of: voters.length })}</h3>
      <Gauge value={voted.length} of={voters.length} />
      {isWeighed && (
        <p class="hint">{t('turnout.shares', { shares: sharesOf(voted), of: sharesOf(voters) })}</p>
      )}
      <Missing voters={voters.filter(({ answered }) => answered === 0)} />
      {ways.length > 0 && (
        <div class="row">
          {ways.map((way) => (
            <a key={way} class="button" href={`#vote/${meeting}/${way}`}>
              {t(way)}
            </a>
          ))}
        </div>
      )}
    </section>
  )
}
