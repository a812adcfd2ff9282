import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { MeetingSummary } from '../../../../association/data.ts'
import type { DeskData, LongTerms } from '../../../../meeting/long/data.ts'
import { List } from '../../forms/choice-fields.tsx'
import { Asking, timeOf, useLoaded, Visit } from '../hooks.ts'
import { askDesk } from './desk.ts'
import { withTerm } from './edited.ts'
import { timesIn } from './incidents.tsx'
import { t } from './texts.ts'
import { phaseHas } from '../../../../meeting/voting/phase-kinds.ts'
import { termKinds } from '../../../../meeting/voting/term-kinds.ts'

type Props = { desk: DeskData; reload: () => Promise<void> }

export function HoldField({
  terms,
  onChange,
}: {
  terms: LongTerms
  onChange: (terms: LongTerms) => void
}): JSX.Element {
  return (
    <List
      id="terms-hold"
      label={t('announce.term')}
      isWrapped
      value={String(terms.holdDays ?? 0)}
      options={Array.from({ length: termKinds.holdDays.limits.max + 1 }, (_, days) => [
        String(days),
        t('announce.days', { days }),
      ])}
      onChange={(days) => onChange(withTerm(terms, 'holdDays', Number(days) || undefined))}
    />
  )
}

/** Puts the vote on the agenda of a coming meeting. */
export function Report({ desk, reload }: Props): JSX.Element {
  const { meeting, reports, title, terms, phase } = desk
  const [chosen, choose] = useState('')
  const coming = (useLoaded('/meetings').data ?? []).filter(
    ({ id, state, until }) => state === 'pending' && !until && reports.every((one) => one.meeting !== id),
  )
  const at = coming.find(({ id }) => String(id) === chosen) ?? coming.at(-1)
  return (
    <Asking
      label={t('report')}
      title={t('report')}
      yes={t('report.yes')}
      isHarmless
      isIncomplete={!at}
      onYes={async () =>
        at &&
        (await askDesk(meeting, 'report', { meeting: at.id, title: t('report.item', { title }) }).then(
          reload,
        ))
      }
    >
      {at && (
        <List
          id="report-at"
          label={t('report.at')}
          value={String(at.id)}
          options={coming.map((one) => [String(one.id), `${one.title}, ${timeOf(one)}`])}
          onChange={choose}
        />
      )}
      <p>
        {t(at ? 'report.about' : 'report.none')}{' '}
        {at &&
          terms.holdDays &&
          !phaseHas(phase, 'isFinished') &&
          t('report.lastDay', { days: terms.holdDays })}
      </p>
    </Asking>
  )
}

export function PlannedReports({ desk: { reports } }: { desk: DeskData }): JSX.Element {
  return (
    <>
      {reports.map((one) => (
        <a key={one.meeting} href={`#meeting/${one.meeting}`} dir="auto">
          {t('report.planned', one)}
        </a>
      ))}
    </>
  )
}

/** A result that members cannot see yet. */
export function Held({ meeting, desk, reload }: Props & { meeting: MeetingSummary }): JSX.Element {
  return (
    <section class="card stack">
      <h3>{t('announce.held')}</h3>
      <p>{t('announce.until', { until: timesIn(desk).time(desk.heldUntil ?? desk.now) })}</p>
      <div class="row">
        <Asking
          label={t('announce')}
          title={t('announce')}
          yes={t('announce')}
          isHarmless
          onYes={() => askDesk(desk.meeting, 'announce', {}).then(reload)}
        >
          <p>{t('announce.about')}</p>
        </Asking>
        <Visit meeting={meeting} to="minutes">
          {t('announce.draft')}
        </Visit>
        <Report desk={desk} reload={reload} />
      </div>
    </section>
  )
}
