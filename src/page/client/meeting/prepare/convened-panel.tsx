import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { Held, Sent } from '../../../../meeting/parts/details/data.ts'
import { read } from '../../kit/request.ts'
import { pagePath } from '../../live/addresses.ts'
import type { Details } from '../../live/assembly/protocol.ts'
import { Pills, TextField } from '../../forms/rules/fields.tsx'
import { Panel, type PanelProps } from '../../forms/prepare/panel.tsx'
import { t } from '../../forms/rules/texts.ts'
import { useSend } from '../../live/send.ts'

type Convening = Sent & Readonly<{ lastDay: string | null; unreachedNames: readonly string[] }>

/** Null where Plenum invites nobody. */
export type Known = Convening | null | 'loading' | 'failed'

/** What Plenum has sent. It asks only while `isWanted`. */
export function useConvening(isWanted = true): Known {
  const [known, know] = useState<Known>('loading')
  useEffect(() => {
    if (!isWanted) return
    read(`${pagePath}/convening.json`)
      .then(async (answer) => know(answer.ok ? ((await answer.json()) as Convening | null) : 'failed'))
      .catch(() => know('failed'))
  }, [isWanted])
  return known
}

const dayText = (day: string): string =>
  new Date(`${day}T00:00:00Z`).toLocaleDateString(t.language === 'en' ? 'en-GB' : t.language, {
    dateStyle: 'long',
    timeZone: 'UTC',
  })

const likelyHeld = ({ place, call }: Details): Held | '' =>
  place && call ? 'both' : call ? 'online' : place ? 'hall' : ''

function Invitations({ facts }: { facts: Convening }): JSX.Element {
  const { ways, noticeDays, lastDay, unreached, unreachedNames, late, outdated } = facts
  const names = `${unreachedNames.join(', ')}${unreached > unreachedNames.length ? ', …' : ''}`
  const gaps = [
    unreached > 0 && t('convened.unreached', { n: unreached, names }),
    late > 0 && t('convened.late', { n: late }),
    outdated > 0 && t('convened.outdated', { n: outdated }),
  ].filter(Boolean)
  return (
    <>
      {ways.map(({ way, members, first, last }) => (
        <p key={way}>
          {t('convened.way', {
            way,
            members,
            days: first === last ? dayText(first) : `${dayText(first)} – ${dayText(last)}`,
          })}
        </p>
      ))}
      {noticeDays !== null && lastDay !== null && (
        <p>{t('convened.period', { days: noticeDays, day: dayText(lastDay) })}</p>
      )}
      {gaps.length > 0 ? <p class="desk-warning">{gaps.join(' ')}</p> : <p>{t('convened.all')}</p>}
    </>
  )
}

/** The chair states that the meeting was duly convened, with the facts of the invitation before them. */
export function ConvenedPanel({ state, onClose }: PanelProps): JSX.Element {
  const { details } = state
  const known = useConvening()
  const [held, setHeld] = useState(details.convened?.held ?? likelyHeld(details))
  const [invitedOn, setDay] = useState(details.convened?.invitedOn ?? '')
  const [invitedBy, setWay] = useState(details.convened?.invitedBy ?? '')
  const { send, isBusy } = useSend(state, onClose)
  const sent = typeof known === 'object' && known?.ways.length ? known : null
  const isRequired = !sent || invitedOn !== '' || invitedBy !== ''
  const other = (
    <div class="prepare-columns">
      <TextField
        label={t('convened.day')}
        type="date"
        value={invitedOn}
        onChange={setDay}
        isRequired={isRequired}
      />
      <TextField label={t('convened.how')} value={invitedBy} onChange={setWay} isRequired={isRequired} />
    </div>
  )
  return (
    <Panel
      title={t('convened')}
      onClose={onClose}
      save={{
        label: t(held === '' ? 'convened.whereFirst' : 'convened.state'),
        disabled: isBusy || held === '' || known === 'loading',
        onPress: () => held && send({ type: 'convened', held, ...(isRequired && { invitedOn, invitedBy }) }),
      }}
    >
      {sent ? (
        <Invitations facts={sent} />
      ) : (
        <p>{t(`convened.${typeof known === 'string' ? known : 'none'}`)}</p>
      )}
      {sent ? (
        <details open={details.convened?.invitedOn !== undefined}>
          <summary>{t('convened.other')}</summary>
          {other}
        </details>
      ) : (
        known !== 'loading' && other
      )}
      <Pills
        label={t('convened.held')}
        value={held}
        onChange={setHeld}
        options={(['hall', 'online', 'both'] as const).map((one) => [one, t(`convened.${one}`)])}
      />
      <p class="hint">{t('convened.more')}</p>
    </Panel>
  )
}
