import type { ComponentChildren, JSX } from 'preact'
import { hallAddress, minutesAddress, recordAddress } from '../addresses.ts'
import { Form } from '../member/forms.tsx'
import { canGiveProxy, Proxies } from '../member/proxies.tsx'
import { ItemForm, morePanels } from '../prepare/index.ts'
import { isChair, type State } from '../state.ts'
import { Door } from './head.tsx'
import { itemWith } from './order.ts'
import { AllSpeakers } from './speakers.tsx'
import { t } from './texts.ts'
import { mayCheckIn } from '../hall/duties.ts'
import { CheckIn } from './hall.tsx'

/** The name of a panel, or the id of the item that is being edited. */
export type Panel = string | number

type MoreProps = {
  state: State
  panel: Panel
  settings: ComponentChildren
  onOpen: (panel: Panel | null) => void
  onFinish: () => void
}

/** The other panels are forms, which bring their own buttons. */
export const needsWayBack = (panel: Panel | null): boolean =>
  panel === 'menu' || panel === 'checkIn' || panel === 'door' || panel === 'speakers'

/** All that is seldom needed. It takes the place of the step. */
export function More({ state, panel, settings, onOpen, onFinish }: MoreProps): JSX.Element {
  const { meeting, floor, poll } = state
  const panels = morePanels.filter(({ isFor }) => isFor(state))
  const View = panels.find(({ id }) => id === panel)?.View
  const item = typeof panel === 'number' && itemWith(state.agenda, panel)
  const common = { state, onClose: () => onOpen(null) }
  if (View) return <View {...common} />
  if (item) return <ItemForm key={item.id} {...common} item={item} />
  if (panel === 'checkIn') return <CheckIn state={state} />
  if (panel === 'ownProxy') return <Form {...common} sheet={{ type: 'proxy' }} />
  if (panel === 'door')
    return (
      <>
        <h2 class="step-title">{t('door.title')}</h2>
        <Door state={state} />
      </>
    )
  if (panel === 'speakers' && floor)
    return (
      <>
        <h2 class="step-title">{t('floor.title')}</h2>
        <AllSpeakers state={state} floor={floor} />
      </>
    )
  const isOpen = meeting?.state === 'open'
  const links = [
    ...(isChair(state) ? [['more.screen', hallAddress] as const] : []),
    ...(meeting?.state === 'pending'
      ? []
      : [['more.transcript', recordAddress] as const, ['more.minutes', minutesAddress] as const]),
  ]
  return (
    <>
      <h2 class="step-title">{t('more')}</h2>
      <div class="desk-menu">
        {panels.map(({ id, title }) => (
          <button key={id} type="button" onClick={() => onOpen(id)}>
            {title()}
          </button>
        ))}
        {mayCheckIn(state) && (
          <button type="button" onClick={() => onOpen('checkIn')}>
            {t('more.checkIn')}
          </button>
        )}
        {isOpen && (
          <button type="button" onClick={() => onOpen('speakers')}>
            {t('floor.title')}
          </button>
        )}
        {links.map(([key, address]) => (
          <a key={key} href={address} target="_blank" rel="noopener">
            {t(key)}
          </a>
        ))}
        {isOpen && isChair(state) && !poll && (
          <button type="button" onClick={onFinish}>
            {t('more.finish')}
          </button>
        )}
      </div>
      <Proxies state={state} />
      {canGiveProxy(state) && (
        <button type="button" class="link" onClick={() => onOpen('ownProxy')}>
          {t('more.ownProxy')}
        </button>
      )}
      <div class="desk-settings">{settings}</div>
    </>
  )
}
