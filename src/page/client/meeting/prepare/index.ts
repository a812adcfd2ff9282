import type { JSX } from 'preact'
import { isChair, type State } from '../../live/state.ts'
import { AgendaPanel } from './agenda.tsx'
import { ConvenedPanel } from './convened-panel.tsx'
import { DetailsPanel } from './details-panel.tsx'
import type { PanelProps } from './panel.tsx'
import { PeoplePanel } from './people-panel.tsx'
import '../../forms/prepare.css'
import { ProxiesPanel } from './proxies-panel.tsx'
import { RolesPanel } from './roles-panel.tsx'
import { RollPanel } from './roll-panel.tsx'
import { RulesPanel } from './rules-panel.tsx'
import { SharesPanel } from './shares-panel.tsx'
import { t } from '../../forms/rules/texts.ts'

export { Candidates } from './candidates.tsx'
export { usePrepare } from './checklist.tsx'
export { GuideLinks } from './guides.tsx'
export { ItemForm } from './item-form.tsx'
export { MemberPicker } from '../../forms/member-picker.tsx'
export { SubItemForm } from './sub-item-form.tsx'
export { PlainHttp } from './plain-http.tsx'

type PanelName =
  | 'agenda'
  | 'rules'
  | 'roles'
  | 'roll'
  | 'shares'
  | 'proxies'
  | 'details'
  | 'convened'
  | 'people'

export type MorePanel = {
  id: PanelName
  title: () => string
  isFor: (state: State) => boolean
  View: (props: PanelProps) => JSX.Element | null
}

const isUnderWay = ({ meeting }: State): boolean => meeting?.state === 'pending' || meeting?.state === 'open'

const panel = (id: PanelName, View: MorePanel['View'], isFor: MorePanel['isFor']): MorePanel => ({
  ...{ id, View, title: () => t(id) },
  isFor: (state) => state.assembly !== null && isFor(state),
})

/** What the desk offers under More. */
export const morePanels: readonly MorePanel[] = [
  panel('agenda', AgendaPanel, isUnderWay),
  panel('rules', RulesPanel, isChair),
  panel('roles', RolesPanel, isChair),
  panel('roll', RollPanel, isChair),
  panel('shares', SharesPanel, (state) => isChair(state) && state.assembly?.shares !== undefined),
  panel('proxies', ProxiesPanel, isChair),
  panel('details', DetailsPanel, isUnderWay),
  panel('convened', ConvenedPanel, (state) => isChair(state) && state.meeting?.state === 'open'),
  panel('people', PeoplePanel, () => true),
]
