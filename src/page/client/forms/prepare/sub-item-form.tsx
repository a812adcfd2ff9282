import type { JSX } from 'preact'
import { List } from '../choice-fields.tsx'
import { Pills, TextField } from '../rules/fields.tsx'
import { t } from '../rules/texts.ts'
import { type Item, takesSubItems } from '../../live/assembly/items.ts'
import { draftFor } from '../../../../meeting/voting/item-terms.ts'
import { termsOf, termsSettingOf } from '../terms/terms.ts'
import { kinds } from './kinds.ts'
import { officeDraft } from './offices.ts'
import { Panel, type PanelProps } from './panel.tsx'
import { descendantsOf } from '../../../../meeting/parts/agenda/tree.ts'
import { placeUnder } from './placing.ts'
import {
  counterMotionsOf,
  type RelatedItem,
  relationOf,
  wholeOf,
} from '../../../../meeting/parts/agenda/standing/relations.ts'
import { type Relation, relations } from '../../../../meeting/parts/agenda/standing/data.ts'
import { useDraft } from '../../kit/drafts/use-draft.ts'
import { formName } from '../unsaved/form-names.ts'
import { useMeetingDrafts } from '../unsaved/meeting-drafts.ts'
import { useSendDraft } from '../unsaved/send-draft.tsx'
import { MajorityField } from '../terms/majority-field.tsx'
import type { Draft } from '../../live/protocol.ts'
import { maxWords } from '../../../../meeting/voting/words.ts'

const noWords = { title: '', text: '', background: '', mover: '', seconder: '' }

type SubItemFields = typeof noWords & { kind: Item['kind']; relation: Relation } & Pick<Draft, 'majority'>

export function SubItemForm({ state, parent, onClose }: PanelProps & { parent: Item }): JSX.Element {
  const draft = useDraft<SubItemFields>(
    useMeetingDrafts(),
    formName('subItem', parent.id),
    { ...noWords, kind: parent.kind === 'other' ? 'motion' : parent.kind, relation: 'independent' },
    ({ title, text, background }) => [title, text, background],
  )
  const { kind, relation, majority, ...typed } = draft.values
  const { send, isBusy } = useSendDraft(state, draft, onClose)
  const field = (name: keyof typeof typed): { value: string; onChange: (value: string) => void } => ({
    value: typed[name],
    onChange: (value) => draft.change({ [name]: value }),
  })
  const item: Item = { ...parent, id: 0, parent: parent.id, kind, relation, ...typed, draft: null }
  const inherited = termsOf({ ...item, draft: draftFor(state.agenda, item, termsSettingOf(state)) }, state)
  // A counter-motion needs what its motion needs.
  const hasOwnMajority = kind === 'motion' && !(relation === 'rival' && parent.kind === 'motion')
  const ofMotion = kind === 'motion' && {
    ...placeUnder(state.agenda, parent.id, relation),
    ...(hasOwnMajority && majority && { draft: { question: '', inherits: true, majority } }),
  }
  const ofOffice = kind === 'election' && { draft: officeDraft(parent, typed, state.assembly?.rules) }
  const onPress = (): void =>
    send({ type: 'item', parent: parent.id, kind, ...ofMotion, ...ofOffice, ...typed })
  return (
    <Panel
      title={t('item.newUnder', { label: parent.label, title: parent.title })}
      draft={draft}
      onClose={onClose}
      save={{ label: t('item.save'), disabled: isBusy, onPress }}
    >
      <TextField label={t('item.title')} isRequired isFirst {...field('title')} />
      <Pills
        label={t('item.kind')}
        isLabelHidden
        value={kind}
        options={kinds.map((one) => [one, t(`kind.${one}`)])}
        onChange={(kind) => draft.change({ kind })}
      />
      <RelationField agenda={state.agenda} item={item} onChange={(relation) => draft.change({ relation })} />
      <TextField
        label={t(kind === 'motion' ? 'item.motionText' : 'item.text')}
        limit={maxWords}
        rows={3}
        {...field('text')}
      />
      <div class="prepare-columns">
        {hasOwnMajority && state.assembly && (
          <div class="terms-form">
            <MajorityField
              id="sub-item-majority"
              rules={state.assembly.rules}
              terms={{ ...inherited, ...(majority && { majority }) }}
              isAskedLater
              onChange={({ majority }) =>
                draft.change({ majority: majority ?? (inherited.majority ? 'ordinary' : null) })
              }
            />
          </div>
        )}
        {(kind === 'motion' || typed.background !== '') && (
          <TextField label={t('item.background')} limit={maxWords} rows={2} {...field('background')} />
        )}
      </div>
      <div class="prepare-columns">
        <TextField label={t('item.mover')} {...field('mover')} />
        <TextField label={t('item.seconder')} {...field('seconder')} />
      </div>
    </Panel>
  )
}

type RelationProps = { agenda: readonly Item[]; item: RelatedItem; onChange: (relation: Relation) => void }

/** What a motion is to the item above it. Other items have no choice, and only a stored clause can be one. */
export function RelationField({ agenda, item, onChange }: RelationProps): JSX.Element | null {
  const parent = agenda.find(({ id }) => id === item.parent)
  if (!parent || item.kind !== 'motion') return null
  const value = relationOf(agenda, item)
  const possible = {
    clause: false,
    rival: !wholeOf(agenda, parent) && !parent.separately && counterMotionsOf(agenda, item).length === 0,
    independent: true,
  }
  const offered = relations.filter((one) => possible[one] || one === value)
  return (
    <div>
      <Pills
        label={t('item.relation')}
        isLabelHidden
        value={value}
        options={offered.map((one) => [one, t(`relation.${one}`)])}
        onChange={onChange}
      />
      <p class="hint">
        {t('relation.about', { relation: value === 'clause' && parent.separately ? 'independent' : value })}
      </p>
    </div>
  )
}

type ParentProps = { agenda: readonly Item[]; item: Item; onChange: (parent: number | null) => void }

export function ParentField({ agenda, item, onChange }: ParentProps): JSX.Element {
  const below = descendantsOf(agenda, item.id)
  const parents = agenda.filter(
    (one) =>
      one.id === item.parent || (one.id !== item.id && !below.includes(one) && takesSubItems(agenda, one)),
  )
  return (
    <List
      label={t('item.parent')}
      value={String(item.parent ?? '')}
      options={[
        ['', '–'],
        ...parents.map(({ id, label, title }) => [String(id), `${label} ${title}`] as const),
      ]}
      onChange={(chosen) => onChange(chosen === '' ? null : Number(chosen))}
    />
  )
}
