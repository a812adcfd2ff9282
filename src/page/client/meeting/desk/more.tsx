import type { ComponentChildren, JSX } from 'preact'
import { hallAddress, minutesAddress, recordAddress } from '../../live/addresses.ts'
import { Form } from '../member/forms.tsx'
import { canGiveProxy } from '../member/proxies.tsx'
import { Proxies } from '../member/proxy-lines.tsx'
import { GuideLinks, ItemForm, morePanels, OfficesForm, SubItemForm } from '../prepare/index.ts'
import { isChair, type State } from '../../live/state.ts'
import { hasCall } from './call.ts'
import { adjourning, undoOpening } from './actions.ts'
import { ActionButton } from './buttons.tsx'
import { Door } from './head.tsx'
import { FollowUpPanel } from './follow-ups.tsx'
import { itemWith } from './order.ts'
import { AllSpeakers } from './speakers.tsx'
import { t } from '../../forms/terms/texts.ts'
import { mayCheckIn } from '../hall/duties.ts'
import { CheckIn, RoomList } from './hall.tsx'
import { onlyPrepares } from '../../forms/prepare/who.ts'
import { HelpLink } from '../../kit/help.tsx'
import { OwnLink } from '../own-link.tsx'

/** The name of a panel, or the id of the item that is being edited. */
export type Panel = string | number

export const subItemPanel = (parent: number): Panel => `under ${parent}`

export const officesPanel = (heading: number): Panel => `offices under ${heading}`

type MoreProps = {
  state: State
  panel: Panel
  settings: ComponentChildren
  onOpen: (panel: Panel | null) => void
  onFinish: () => void
  onTable: (() => void) | null
}

/** The other panels are forms, which bring their own buttons. */
export const needsWayBack = (panel: Panel | null): boolean =>
  panel === 'menu' || panel === 'followUps' || panel === 'checkIn' || panel === 'door' || panel === 'speakers'

/** The panels that an evening often needs. The others are folded. */
const usualPanels: readonly Panel[] = ['agenda', 'roles', 'roll', 'proxies']

/** Leaving this page would end the user's attendance. */
const tabLink = (address: string, title: string): JSX.Element => (
  <a class="link" href={address} target="_blank" rel="opener">
    {title}
  </a>
)

/** All that is seldom needed. It takes the place of the step. */
export function More({ state, panel, settings, onOpen, onFinish, onTable }: MoreProps): JSX.Element {
  const { meeting, floor, poll } = state
  const panels = morePanels.filter(({ isFor }) => isFor(state))
  const View = panels.find(({ id }) => id === panel)?.View
  const item = typeof panel === 'number' && itemWith(state.agenda, panel)
  const common = { state, onClose: () => onOpen(null) }
  if (View) return <View {...common} />
  if (item) return <ItemForm key={item.id} {...common} item={item} />
  const parent = state.agenda.find(({ id }) => subItemPanel(id) === panel)
  if (parent) return <SubItemForm {...common} parent={parent} />
  const heading = state.agenda.find(({ id }) => officesPanel(id) === panel)
  if (heading) return <OfficesForm {...common} heading={heading} />
  if (panel === 'followUps') return <FollowUpPanel state={state} />
  if (panel === 'checkIn') return <CheckIn state={state} />
  if (panel === 'roomList') return <RoomList {...common} />
  if (panel === 'proxy' || panel === 'motion') return <Form {...common} sheet={{ type: panel }} />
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
  const undo = undoOpening(state)
  const isOpen = meeting?.state === 'open'
  const opener = (id: Panel, title: string): JSX.Element => (
    <button key={id} type="button" onClick={() => onOpen(id)}>
      {title}
    </button>
  )
  const hasRecord = meeting?.state !== 'pending'
  return (
    <>
      <h2 class="step-title">{t('more')}</h2>
      <div class="desk-menu">
        {mayCheckIn(state) && opener('checkIn', t('more.checkIn'))}
        {mayCheckIn(state) && !hasCall(state) && opener('roomList', t('more.roomList'))}
        {panels.flatMap(({ id, title }) => (usualPanels.includes(id) ? opener(id, title()) : []))}
        {isOpen && opener('followUps', t('follow.title'))}
        {onTable && (
          <button type="button" onClick={onTable}>
            {t('more.table')}
          </button>
        )}
        {isOpen && isChair(state) && !poll && !state.sitting?.isAdjourned && !state.details.typedUpBy && (
          <ActionButton action={adjourning} state={state} onChange={() => onOpen(null)} look="" />
        )}
        {isOpen && isChair(state) && !poll && (
          <button type="button" onClick={onFinish}>
            {t('more.finish')}
          </button>
        )}
      </div>
      <div class="desk-settings">
        {isChair(state) && !onlyPrepares(state) && tabLink(hallAddress, t('more.screen'))}
        <HelpLink to="chair/assembly" />
      </div>
      {!onlyPrepares(state) && <Proxies state={state} />}
      {canGiveProxy(state) && (
        <button type="button" class="link" onClick={() => onOpen('proxy')}>
          {t('more.ownProxy')}
        </button>
      )}
      {undo && <ActionButton action={undo} state={state} onChange={() => onOpen(null)} look="link" />}
      <details class="desk-seldom">
        <summary>{t('more.seldom')}</summary>
        <div class="desk-menu">
          {panels.flatMap(({ id, title }) => (usualPanels.includes(id) ? [] : opener(id, title())))}
        </div>
        <div class="desk-settings">
          {hasRecord && tabLink(recordAddress, t('more.transcript'))}
          {hasRecord && tabLink(minutesAddress, t('more.minutes'))}
          <GuideLinks />
        </div>
        <div class="desk-settings">
          {settings}
          <OwnLink />
        </div>
      </details>
    </>
  )
}
