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

export function Names({ lead, names }: { lead: string; names: readonly string[] }): JSX.Element | null {
  const [showsAll, showAll] = useState(false)
  const shown = showsAll ? names : names.slice(0, atFirst)
  return names.length === 0 ? null : (
    <p>
      {lead} {shown.map((name, at) => [at > 0 && ', ', <bdi key={at}>{name}</bdi>])}{' '}
      {shown.length < names.length && (
        <button type="button" class="link" onClick={() => showAll(true)}>
          {t('turnout.more', { n: names.length - shown.length })}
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
      <Names
        lead={t('turnout.missing')}
        names={voters.filter(({ answered }) => answered === 0).map(({ name }) => name)}
      />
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
