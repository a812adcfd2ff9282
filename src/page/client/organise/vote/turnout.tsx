import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import { type DeskData, mayEndEarly, needsWholePeriod } from '../../../../meeting/long/data.ts'
import { phaseHas } from '../../../../meeting/voting/phase-kinds.ts'
import { Gauge } from '../../ballot/gauge.tsx'
import { Asking } from '../hooks.ts'
import { askDesk } from './desk.ts'
import { t } from './texts.ts'

const atFirst = 8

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

function earlyEndText({ terms, questions, incidents }: DeskData): string {
  if (needsWholePeriod(questions, incidents)) return t('turnout.wholePeriod')
  const term = t(terms.endsWhenDecided ? 'said.endsWhenDecided' : 'said.endsWhenAllVoted')
  const lastPaper = incidents.filter((one) => one.type === 'paper').at(-1)
  return lastPaper?.defersEnd ? `${term} ${t('mayDecide')}` : term
}

export function CountNow({ desk, reload }: { desk: DeskData; reload: () => Promise<void> }): JSX.Element {
  const { meeting, voters, turnout } = desk
  return (
    <div class="row">
      <Asking
        label={t('count')}
        title={t('count')}
        yes={t('count')}
        isHarmless
        onYes={() => askDesk(meeting, 'end', {}).then(reload)}
      >
        <p>{t('end.about', { n: voters.filter(({ onPaper }) => onPaper.length > 0).length })}</p>
      </Asking>
      {turnout.missing.length > 0 && <p>{t('end.decided')}</p>}
    </div>
  )
}

/** How many have voted and who has not. */
export function Turnout({ desk, children }: { desk: DeskData; children?: ComponentChildren }): JSX.Element {
  const { voters, turnout, terms, meeting, actions } = desk
  const { shares } = turnout
  const { leastBallots = 0 } = terms
  const missing = new Set(turnout.missing)
  return (
    <section class="card stack close turnout">
      <div class="spread">
        <h3 aria-live="polite">{t('turnout', { n: turnout.voted, of: turnout.voters })}</h3>
        <Gauge value={turnout.voted} of={turnout.voters} />
      </div>
      {children}
      {terms.byPost && phaseHas(desk.phase, 'takesAnswers') && (
        <p>
          {t('turnout.envelopes')}
          {turnout.voted < leastBallots &&
            ` ${t('said.leastOnline', { n: leastBallots })} ${t('onlyOnline')}`}
        </p>
      )}
      {mayEndEarly(terms) &&
        !desk.mayEnd &&
        phaseHas(desk.phase, 'takesAnswers') &&
        desk.holds.length === 0 && <p class="hint">{earlyEndText(desk)}</p>}
      {shares && (
        <p class="hint">
          {t('turnout.shares', { shares: t.number(shares.voted), of: t.number(shares.voters) })}
        </p>
      )}
      <Names
        lead={t('turnout.missing')}
        names={voters.filter(({ id }) => missing.has(id)).map(({ name }) => name)}
      />
      {(terms.paperDays || desk.phase === 'collecting') && actions.includes('paper') && (
        <a class="link" href={`#vote/${meeting}/paper`}>
          {t('paper')}
        </a>
      )}
    </section>
  )
}
