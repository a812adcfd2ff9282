import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { type DeskPost, slipsToOpen } from '../../../../../meeting/long/secret/data.ts'
import { BoxAhead } from '../../../forms/box-ahead.tsx'
import { t as countText } from '../../../forms/count/texts.ts'
import { Form, PeopleField, useAction } from '../../hooks.ts'
import { askDesk } from '../desk.ts'
import { ReasonField } from '../reason-field.tsx'
import { t } from '../texts.ts'
import { type StepProps, useUnsent } from './step.ts'

/** Names those of these voters whose envelopes must not be mixed with the others. */
export function SetAside({ ticked }: { ticked: DeskPost['voters'] }): JSX.Element | null {
  const names = ticked.filter(({ hasVotedOnline }) => hasVotedOnline).map(({ name }) => name)
  return names.length === 0 ? null : (
    <p class="caution" dir="auto">
      {countText('post.setAside', { names: t.list(names) })}
    </p>
  )
}

/** Ticks off the slips, and says which envelopes stay closed. It sends only its own ticks, so two can share the pile. */
export function Slips({ desk: { meeting }, post, onDone }: StepProps): JSX.Element {
  const { voters, slips, entry } = post
  const action = useAction()
  const [marks, keep] = useUnsent<Record<number, boolean>>(meeting, 'slips')
  const [reason, setReason] = useState('')
  const stored = new Set(slips)
  const ticked = voters.filter(({ id }) => marks?.[id] ?? stored.has(id))
  const chosen = new Set(ticked.map(({ id }) => id))
  const add = [...chosen].filter((id) => !stored.has(id))
  const remove = voters.flatMap(({ id }) => (stored.has(id) && !chosen.has(id) ? id : []))
  const envelopes = slipsToOpen(ticked).length
  const needsReason = entry !== null && add.length + remove.length > 0
  const choose = (next: readonly number[]): void => {
    const wanted = new Set(next)
    const changed = voters.filter(({ id }) => wanted.has(id) !== chosen.has(id))
    keep({ ...marks, ...Object.fromEntries(changed.map(({ id }) => [id, wanted.has(id)])) })
  }
  const save = async (): Promise<void> => {
    await askDesk(meeting, 'slips', { add, remove, ...(needsReason && { reason }) })
    await onDone()
    keep(null)
  }
  const back = (
    <a class="button" href={`#vote/${meeting}`}>
      {t('back')}
    </a>
  )
  return (
    <Form action={action} submit={t('post.open', { n: envelopes })} onSubmit={save} beside={back}>
      <p>{t('post.slips.about')}</p>
      <PeopleField label={t('post.slips.who')} people={voters} chosen={[...chosen]} onChange={choose} />
      <div role="status">
        <SetAside ticked={ticked} />
      </div>
      {remove.length > add.length &&
        (entry ? (
          <BoxAhead lead="always.envelopesRemoved" />
        ) : (
          <BoxAhead lead="box.ticksTakenBack" when="close" n={remove.length - add.length} />
        ))}
      {needsReason && <ReasonField value={reason} onChange={setReason} />}
    </Form>
  )
}
