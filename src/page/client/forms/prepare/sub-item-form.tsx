import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { List, Pills, TextField } from '../rules/fields.tsx'
import { t } from '../rules/texts.ts'
import { type Item, takesSubItems } from '../../live/assembly/items.ts'
import { kinds } from './kinds.ts'
import { Panel, type PanelProps, useSend } from './panel.tsx'
import { descendantsOf } from '../../../../meeting/parts/agenda/tree.ts'
import { type RelatedItem, relationOf, wholeOf } from '../../../../meeting/parts/agenda/standing/relations.ts'
import { type Relation, relations } from '../../../../meeting/parts/agenda/standing/data.ts'

export function SubItemForm({ state, parent, onClose }: PanelProps & { parent: Item }): JSX.Element {
  const [kind, setKind] = useState<Item['kind']>(parent.kind === 'other' ? 'motion' : parent.kind)
  const [typed, setTyped] = useState({ title: '', text: '', mover: '', seconder: '' })
  const { send, isBusy } = useSend(state, onClose)
  const field = (name: keyof typeof typed): { value: string; onChange: (value: string) => void } => ({
    value: typed[name],
    onChange: (value) => setTyped({ ...typed, [name]: value }),
  })
  const [relation, setRelation] = useState(proposedRelation(parent))
  const placed = { parent: parent.id, kind, ...(kind === 'motion' && { relation }) }
  const onPress = (): void => send({ type: 'item', ...placed, ...typed })
  return (
    <Panel
      title={t('item.newUnder', { label: parent.label, title: parent.title })}
      onClose={onClose}
      save={{ label: t('item.save'), disabled: isBusy, onPress }}
    >
      <TextField label={t('item.title')} isRequired isFirst {...field('title')} />
      <Pills
        label={t('item.kind')}
        isLabelHidden
        value={kind}
        options={kinds.map((one) => [one, t(`kind.${one}`)])}
        onChange={setKind}
      />
      <RelationField agenda={state.agenda} item={{ id: 0, ...placed }} onChange={setRelation} />
      <TextField
        label={t(kind === 'motion' ? 'item.motionText' : 'item.text')}
        limit={10_000}
        rows={3}
        {...field('text')}
      />
      <div class="prepare-columns">
        <TextField label={t('item.mover')} {...field('mover')} />
        <TextField label={t('item.seconder')} {...field('seconder')} />
      </div>
    </Panel>
  )
}

/** What comes under a decided motion is a further decision. */
export const proposedRelation = ({ kind, voted }: Item): Relation =>
  kind === 'motion' && !voted ? 'clause' : 'independent'

type RelationProps = { agenda: readonly Item[]; item: RelatedItem; onChange: (relation: Relation) => void }

/** What a motion is to the item above it. Other items have no choice. */
export function RelationField({ agenda, item, onChange }: RelationProps): JSX.Element | null {
  const parent = agenda.find(({ id }) => id === item.parent)
  if (!parent || item.kind !== 'motion') return null
  const value = relationOf(agenda, item)
  const possible = {
    clause: proposedRelation(parent) === 'clause',
    rival: !wholeOf(agenda, parent),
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
