import type { JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import { useTools } from '../../live/hooks.ts'
import type { Absent } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { GiveButton } from './buttons.tsx'
import { hasCall } from './call.ts'
import type { Phase } from './phase.ts'
import { t } from '../../forms/terms/texts.ts'
import { fewNamesOf } from './missing.ts'

const askEveryMs = 2000

/** Whether members need their pages now or in a moment. Once a ballot box is open, a page put away tells of a ballot cast. */
const isCalling = (phase: Phase): boolean =>
  phase.type === 'arrival' ||
  phase.type === 'review' ||
  (phase.type === 'voting' && phase.poll.manner !== 'assent' && (phase.poll.phase ?? 'papers') === 'papers')

/** After a secret count, the quorum may rest on members who are not connected. */
export const watchesSleepers = ({ poll, result }: State, phase: Phase): boolean =>
  isCalling(phase) || (!poll && result?.mode === 'secret')

function UnsureQuorum({ state, unsure }: { state: State; unsure: Absent }): JSX.Element {
  const { client } = useTools()
  // The refusal names these people, so it is untrue once one of them is back or has gone.
  useEffect(
    () => () => {
      for (const { key, code } of client.state.refusals)
        if (code === 'quorumUnsure') client.dismissRefusal(key)
    },
    [unsure.count],
  )
  return (
    <div class="desk-warning" dir="auto">
      <p>{t('asleep.unsure')}</p>
      <ul class="desk-skipped">
        {unsure.people.map(({ id, name }) => (
          <li key={id}>
            <bdi>{name}</bdi>
            <GiveButton
              state={state}
              command={{ type: 'gone', gone: [id] }}
              says={t('asleep.gone')}
              label={`${t('asleep.gone')}: ${name}`}
            />
          </li>
        ))}
      </ul>
    </div>
  )
}

type Props = { state: State; phase: Phase; onRoomList: () => void }

/** Names those who would not notice a vote, or not count as present, so that the chair can call them. */
export function Asleep({ state, phase, onRoomList }: Props): JSX.Element | null {
  const { asleep } = state
  const { client } = useTools()
  useEffect(() => {
    client.askAsleep()
    const timer = setInterval(() => client.askAsleep(), askEveryMs)
    return () => {
      clearInterval(timer)
      client.forgetAsleep()
    }
  }, [])
  if (asleep?.unsure) return <UnsureQuorum state={state} unsure={asleep.unsure} />
  if (!isCalling(phase)) return null
  const isReview = phase.type === 'review'
  const manner = isReview ? phase.review.terms.manner : phase.type === 'voting' && phase.poll.manner
  // In an open vote, the list of missing votes says who is asleep.
  if (!asleep || (phase.type === 'voting' && phase.poll.kind && !phase.poll.phase && !manner)) return null
  const lost = phase.type !== 'voting' || manner ? asleep.lost : undefined
  // Nobody needs a page for the opening, or for a vote in the hall.
  const hidden = manner || phase.type === 'arrival' ? undefined : asleep
  const count = (lost?.count ?? 0) + (hidden?.count ?? 0)
  if (count === 0) return null
  const names = [...(lost?.people ?? []), ...(hidden?.people ?? [])].map(({ name }) => name)
  // Until the opening, the names include whoever looked at the page days ago.
  const who = phase.type === 'arrival' ? t('asleep.absent') : t('asleep', { names: fewNamesOf(names, count) })
  return (
    <div class="desk-warning" dir="auto">
      <p>
        {who} {t('asleep.call')}{' '}
        {lost && !hasCall(state) && (
          <button type="button" class="link" onClick={onRoomList}>
            {t('more.roomList')}
          </button>
        )}
      </p>
    </div>
  )
}
