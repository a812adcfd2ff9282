import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { useTools } from '../../live/hooks.ts'
import type { Found } from '../../live/assembly/protocol.ts'
import type { State } from '../../live/state.ts'
import { ChosenMember } from '../../forms/prepare/chosen-member.tsx'
import { Pills, TextField } from '../../forms/rules/fields.tsx'
import type { Named } from '../../forms/member-picker.tsx'
import { BoxAhead } from '../../forms/box-ahead.tsx'
import { Panel, type PanelProps } from '../../forms/prepare/panel.tsx'
import { t } from '../../forms/rules/texts.ts'
import { useSend } from '../../live/send.ts'
import { Substitution } from './substitution.tsx'

/** One request for a hundred who come at once. */
const askAfterMs = 500
const maxListed = 100

function Absent({ state: { absent, assembly, mandates, phase } }: { state: State }): JSX.Element {
  const { client } = useTools()
  const isConnected = phase.type === 'in'
  useEffect(() => {
    if (!isConnected) return
    const timer = setTimeout(() => client.askAbsent(), absent ? askAfterMs : 0)
    return () => clearTimeout(timer)
  }, [assembly?.present, isConnected])
  const holders = new Map(mandates.flatMap((one) => (one.counts ? [[one.principal, one.holderName]] : [])))
  const listed = absent?.people.slice(0, maxListed) ?? []
  return (
    <div>
      <h3>{absent && t('roll.away', { n: absent.count })}</h3>
      <ul class="rows prepare-list">
        {listed.map(({ id, name }) => (
          <li key={id}>
            <bdi>{name}</bdi>
            {holders.has(id) && (
              <span class="hint">{t('roll.representedBy', { name: holders.get(id) ?? '' })}</span>
            )}
          </li>
        ))}
      </ul>
      {absent && absent.count > listed.length && (
        <p class="hint">{t('andMore', { n: absent.count - listed.length })}</p>
      )}
    </div>
  )
}

function Correction({ state }: { state: State }): JSX.Element {
  const [person, choose] = useState<Named | null>(null)
  const [way, setWay] = useState<'add' | 'remove'>('add')
  const [reason, write] = useState('')
  const [weight, weigh] = useState('')
  const known: Found['people'][number] | undefined = state.members.people.get(person?.id ?? 0)
  const isNew = Boolean(person && state.assembly?.shares) && way === 'add' && known?.weight === undefined
  const [said, say] = useState('')
  const { send, isBusy } = useSend(state, () => {
    say(t(`roll.${way}Done`, { name: person?.name ?? '' }))
    choose(null)
    write('')
    weigh('')
  })
  return (
    <form
      class="prepare-body"
      aria-label={t('roll.correct')}
      onSubmit={(event) => {
        event.preventDefault()
        say('')
        if (person && !isBusy)
          send({
            type: 'roll',
            user: person.id,
            entitled: way === 'add',
            reason: reason.trim(),
            ...(isNew && { weight }),
          })
      }}
    >
      <h3>{t('roll.correct')}</h3>
      <ChosenMember state={state} label={t('roll.member')} chosen={person} onChoose={choose} />
      <TextField label={t('roll.reason')} value={reason} limit={500} isRequired onChange={write} />
      {isNew && <TextField label={t('shares')} value={weight} isRequired onChange={weigh} />}
      <Pills
        label={t('roll.correct')}
        isLabelHidden
        value={way}
        options={(['add', 'remove'] as const).map((one) => [one, t(`roll.${one}`)])}
        onChange={setWay}
      />
      {way === 'remove' && <BoxAhead lead="box.taken" when="close" />}
      <button aria-disabled={!person || isBusy}>{t('roll.change')}</button>
      <p role="status">{said}</p>
    </form>
  )
}

/** Who may vote, and who of them is here. */
export function RollPanel({ state, onClose }: PanelProps): JSX.Element | null {
  const [isNoted, setNoted] = useState(false)
  const { send, isBusy } = useSend(state, () => setNoted(true))
  if (!state.assembly) return null
  const { entitled, present, represented, forecast, voteless } = state.assembly
  return (
    <Panel title={t('roll')} onClose={onClose}>
      <div class="row">
        <p>{t('roll.count', { entitled, present, represented, absent: entitled - present - represented })}</p>
        {voteless && <p>{t('roll.voteless', { n: voteless })}</p>}
        {!forecast && (
          <button type="button" aria-disabled={isBusy} onClick={() => !isBusy && send({ type: 'census' })}>
            {t('roll.note')}
          </button>
        )}
        <p class="hint" role="status">
          {forecast ? t('roll.forecast') : isNoted && t('roll.isNoted')}
        </p>
      </div>
      <div class="prepare-columns">
        {!forecast && <Correction state={state} />}
        {!forecast && <Substitution state={state} />}
        <Absent state={state} />
      </div>
    </Panel>
  )
}
