import type { JSX } from 'preact'
import { isChair, type State } from '../../live/state.ts'
import { AgendaPanel } from '../../forms/prepare/agenda.tsx'
import { ConvenedPanel } from './convened-panel.tsx'
import { DetailsPanel } from '../../forms/prepare/details-panel.tsx'
import type { PanelProps } from '../../forms/prepare/panel.tsx'
import { PeoplePanel } from './people-panel.tsx'
import '../../forms/prepare.css'
import { ProxiesPanel } from '../../forms/prepare/proxies-panel.tsx'
import { RolesPanel } from '../../forms/prepare/roles-panel.tsx'
import { RollPanel } from './roll-panel.tsx'
import { RulesPanel } from '../../forms/prepare/rules-panel.tsx'
import { SharesPanel } from '../../forms/prepare/shares-panel.tsx'
import { t } from '../../forms/rules/texts.ts'

export { Candidates } from '../../forms/prepare/candidates.tsx'
export { usePrepare } from '../../forms/prepare/checklist.tsx'
export { GuideLinks } from '../../forms/prepare/guides.tsx'
export { ItemForm } from '../../forms/prepare/item-form.tsx'
export { OfficesForm } from '../../forms/prepare/offices-form.tsx'
export { SubItemForm } from '../../forms/prepare/sub-item-form.tsx'
export { PlainHttp } from '../../forms/prepare/plain-http.tsx'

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
