import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { type DeskData, type Successor, type WrittenResult } from '../../../../meeting/long/data.ts'
import { reasonText } from '../../../../meeting/voting/reason-words.ts'
import {
  lastByOfficer,
  passable,
  passingReasons,
  type SeatChange,
  successionReasons,
} from '../../../../meeting/voting/seats.ts'
import { reasonTexts } from '../../ballot/texts.ts'
import { List } from '../../forms/choice-fields.tsx'
import { Asking, explain } from '../hooks.ts'
import { askDesk } from './desk.ts'
import { ReasonField } from './reason-field.tsx'
import { t } from './texts.ts'

const causes = ['declined', 'ineligible'] as const

type Props = {
  desk: DeskData
  answers: readonly string[]
  result: WrittenResult
  reload: () => Promise<void>
}

const successorWords = (found: Successor): string =>
  found.awaitsRunOff
    ? t('passOver.awaitsRunOff')
    : [
        ...(found.unavailable ? [t('passOver.unavailable', { names: t.list(found.unavailable) })] : []),
        ...(found.byRunOff ? [t('passOver.byRunOff', { names: t.list(found.byRunOff) })] : []),
        ...successionReasons(found)
          .filter(({ type }) => !found.byLot || type !== 'equal')
          .map((one) => reasonText(one, reasonTexts)),
        ...(found.byLot && found.tied.length > 0 ? [t('passOver.lot', { names: t.list(found.tied) })] : []),
      ].join(' ')

const followingWords = (change: SeatChange): string =>
  change.type === 'passedOver'
    ? passingReasons([change])
        .map((one) => reasonText(one, reasonTexts))
        .join(' ')
    : t(change.isRedone ? 'passOver.afresh' : 'passOver.returns', {
        name: change.name,
        n: change.successors.length,
        names: t.list(change.successors),
      })

/** Passes over a winner after naming their successor, or takes the last such step back. */
export function PassingOver({
  desk,
  answers,
  result: { item, outcome, passings },
  reload,
}: Props): JSX.Element {
  const [name, choose] = useState('')
  const [cause, setCause] = useState<(typeof causes)[number]>('declined')
  const [reason, setReason] = useState('')
  const [found, setFound] = useState<Successor | string>('')
  useEffect(() => {
    let isCurrent = true
    if (name !== '')
      void askDesk(desk.meeting, 'successor', { item, name })
        .then(({ successor }) => successor ?? '', explain)
        .then((answer) => isCurrent && setFound(answer))
    return () => void (isCurrent = false)
  }, [name, desk.incidents.length])
  const pick = (chosen: string): void => {
    setFound('')
    choose(chosen)
  }
  const send = (sent: Promise<unknown>): Promise<void> =>
    sent.then(() => [pick, setReason].forEach((set) => set(''))).finally(() => void reload())
  const [names, last] = [passable(answers, outcome, passings), lastByOfficer(passings ?? [], desk.incidents)]
  // Other steps are then taken again, and may seat the same people or others.
  const fillsAfresh = last?.isRedone === true || last !== passings?.at(-1)
  const unseated = fillsAfresh ? [] : (last?.successors ?? [])
  const seen = typeof found === 'string' || found.awaitsRunOff ? undefined : found.seen
  const why = (
    <ReasonField
      label={t('passOver.reason')}
      hint={t('passOver.told', { phase: desk.phase })}
      value={reason}
      onChange={setReason}
    />
  )
  return (
    <div class="row">
      {names.length > 0 && (
        <Asking
          label={t('passOver')}
          title={t('passOver')}
          yes={t('correct.yes')}
          isIncomplete={seen === undefined || reason.trim() === ''}
          onYes={() => send(askDesk(desk.meeting, 'passover', { item, reason, name, cause, seen }))}
        >
          <List
            id="pass-who"
            label={t('correct.who')}
            value={name}
            options={['', ...names].map((one) => [one, one || '–'])}
            onChange={pick}
          />
          <p role="status" dir="auto">
            <b>{typeof found === 'string' ? found || '…' : successorWords(found)}</b>
          </p>
          {typeof found !== 'string' &&
            found.follows?.map((change, n) => (
              <p key={n} dir="auto">
                <b>{change.question}</b>
                <br />
                {followingWords(change)}
              </p>
            ))}
          <List
            id="pass-cause"
            label={t('passOver.why')}
            value={cause}
            options={causes.map((one) => [one, t('passOver.cause', { cause: one })])}
            onChange={setCause}
          />
          {why}
        </Asking>
      )}
      {last && (
        <Asking
          label={t('reinstate', { name: last.name })}
          title={t('reinstate', { name: last.name })}
          yes={t('correct.yes')}
          isIncomplete={reason.trim() === ''}
          onYes={() => send(askDesk(desk.meeting, 'reinstate', { item, reason, name: last.name }))}
        >
          <p dir="auto">
            {fillsAfresh && `${t('reinstate.afresh')} `}
            {t('reinstate.about', { n: unseated.length, names: t.list(unseated) })}{' '}
            {desk.terms.oneOffice && t('reinstate.offices')}
          </p>
          {why}
        </Asking>
      )}
    </div>
  )
}
