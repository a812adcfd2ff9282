// The agenda of a meeting round a table: the typed items, and among them those that Plenum adds.

import type { JSX } from 'preact'
import type { OpenItem } from '../../../association/data.ts'
import type { Rules } from '../../../meeting/assembly/data.ts'
import { isLastBusiness, isLastMinutes, isMattersArising } from '../../../meeting/voting/item-kinds.ts'
import { type Addition, AgendaPreview } from '../forms/prepare/agenda-preview.tsx'
import { type PastedAgenda, usePastedAgenda } from '../forms/prepare/pasted-agenda.ts'
import {
  type Corrections,
  type PastedItem,
  sentFields,
  type SentItem,
} from '../forms/prepare/pasted-items.ts'
import { List } from '../forms/choice-fields.tsx'
import { t as prepareText } from '../forms/rules/texts.ts'
import { t } from './texts.ts'
import type { DraftField } from '../kit/drafts/use-draft.ts'
import type { Member } from '../forms/prepare/pasted-names.ts'

/** For what Plenum adds, the key of the typed item that it joins. */
export type Joins = Readonly<Record<string, string>>

type TypedAgenda = Readonly<{
  text: string
  struck: readonly string[]
  corrections: DraftField<Corrections>
  joins: DraftField<Joins>
}>

type TableAgenda = Readonly<{
  agenda: PastedAgenda
  preview: JSX.Element
  /** Null if the text is not clearly one agenda. */
  fields: {
    agenda: (SentItem & { matter: string | undefined })[]
    minutesAt: number | null
    tasksAt: number | null
  } | null
}>

/** What Plenum adds. `joins` says what it does with a typed item. */
type Added = Pick<Addition, 'key' | 'title' | 'before'> & { joins: 'table.under' | 'table.instead' }

type Placer = (
  added: Added,
  candidates: readonly PastedItem[],
  isItsTitle: (title: string) => boolean,
) => { own: PastedItem | undefined; addition: Addition }

/** An item is added, unless one of `candidates` is that item already: by its title, or as the secretary says. */
function placerFor([chosen, choose]: DraftField<Joins>): Placer {
  return ({ key, title, before, joins }, candidates, isItsTitle) => {
    const [fitting, another] = candidates.filter((one) => isItsTitle(one.title))
    const own = key in chosen || another ? candidates.find((one) => one.key === chosen[key]) : fitting
    const control = (
      <List
        label={prepareText('paste.placeOf', { title })}
        isLabelHidden
        value={own?.key ?? ''}
        options={[
          ['', t('table.added')],
          ...candidates.map((one) => [one.key, t(joins, { title: one.title })] as const),
        ]}
        onChange={(item) => choose({ ...chosen, [key]: item })}
      />
    )
    return {
      own,
      addition: { key, title, control, before: own ? own.end + 1 : before, level: own ? null : 1 },
    }
  }
}

/** `toApprove` is the title of the meeting whose minutes are put. */
export function useTableAgenda(
  { text, struck, corrections, joins }: TypedAgenda,
  toApprove: string | undefined,
  matters: readonly OpenItem[],
  { majorities, members }: { majorities: Rules['majorities']; members: readonly Member[] },
): TableAgenda {
  const agenda = usePastedAgenda(text, corrections, members)
  const { items } = agenda
  const mainItems = items.filter(({ level }) => level === 1)
  const end = mainItems.find(({ title }) => isLastBusiness(title))?.line ?? Number.MAX_SAFE_INTEGER
  const firstTask = matters.find(({ reason }) => reason === 'task')
  const withoutSubItems = items.filter(({ level }, at) => (items[at + 1]?.level ?? 1) <= level)
  const place = placerFor(joins)
  const minutes = place(
    {
      key: 'minutes',
      title: t('table.minutesOf', { title: toApprove ?? '' }),
      before: 0,
      joins: 'table.under',
    },
    toApprove ? withoutSubItems : [],
    isLastMinutes,
  )
  const tasks = place(
    { key: 'tasks', title: t('table.tasks'), before: end, joins: 'table.under' },
    firstTask ? mainItems : [],
    isMattersArising,
  )
  const matterAt = new Map<string, string>()
  const isFree = (item: PastedItem): boolean =>
    item.level === 1 &&
    sentFields(item).text + item.background === '' &&
    ![minutes.own, tasks.own].includes(item) &&
    !matterAt.has(item.key)
  const takenUp = matters.flatMap((one): Addition[] => {
    if (one.reason === 'task') return one === firstTask ? [tasks.addition] : []
    const isItsTitle = (title: string): boolean => title.toLowerCase() === one.name.toLowerCase()
    const { own, addition } = place(
      { key: one.matter, title: one.title, before: end, joins: 'table.instead' },
      withoutSubItems.filter(isFree),
      isItsTitle,
    )
    if (own) matterAt.set(own.key, one.matter)
    return own && isItsTitle(own.title) ? [] : [addition]
  })
  const fields = {
    agenda: items.map((item) => ({ ...sentFields(item), matter: matterAt.get(item.key) })),
    minutesAt: minutes.own ? items.indexOf(minutes.own) : null,
    tasksAt: tasks.own ? items.indexOf(tasks.own) : null,
  }
  function fixedKindOf(item: PastedItem): string | undefined {
    if (item === minutes.own) return prepareText('kind.motion')
    return matterAt.has(item.key) ? t('table.takenUp') : undefined
  }
  const preview = (
    <AgendaPreview
      agenda={agenda}
      struck={struck}
      majorities={majorities}
      additions={toApprove ? [minutes.addition, ...takenUp] : takenUp}
      fixedKindOf={fixedKindOf}
    />
  )
  return { agenda, preview, fields: agenda.fault ? null : fields }
}
