import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { DeskData } from '../../../../meeting/long/data.ts'
import { BoxAhead } from '../../forms/box-ahead.tsx'
import { Refused } from '../api.ts'
import { common, Field, Form, useAction } from '../hooks.ts'
import { askDesk } from './desk.ts'
import { t } from './texts.ts'
import { eveningAfter, instantOf, wallTimeOf } from './times.ts'

export function Extension({ desk, onDone }: { desk: DeskData; onDone: () => Promise<void> }): JSX.Element {
  const { meeting, zone, now } = desk
  const action = useAction()
  const [until, set] = useState(() => eveningAfter(wallTimeOf(now > desk.until ? now : desk.until, zone), 3))
  async function extend(): Promise<void> {
    // The server would take it for a repeated request.
    if (until === wallTimeOf(desk.until, zone)) throw new Refused('notLater')
    await askDesk(meeting, 'extension', { until: instantOf(until, zone) })
    await onDone()
  }
  const back = (
    <a class="button" href={`#vote/${meeting}`}>
      {common('cancel')}
    </a>
  )
  return (
    <Form action={action} submit={t('extend')} onSubmit={extend} beside={back}>
      <Field label={t('extend.until')} hint={t('extend.about')}>
        <input
          required
          type="datetime-local"
          max="2999-12-31T23:59"
          value={until}
          onInput={({ currentTarget }) => set(currentTarget.value)}
        />
      </Field>
      {desk.terms.showsTotals && <BoxAhead lead="always.extended" />}
      {/* The backup may be older than the slips. */}
      {desk.terms.byPost && desk.holds.some(({ type }) => type === 'restored') && (
        <label class="choice">
          <input type="checkbox" required />
          {t('extend.envelopes')}
        </label>
      )}
    </Form>
  )
}
