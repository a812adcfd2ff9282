// The agenda of a meeting round a table: the typed items, and among them those that Plenum adds.

import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { OpenItem } from '../../../association/data.ts'
import type { Rules } from '../../../meeting/assembly/data.ts'
import { isLastBusiness, isLastMinutes, isMattersArising } from '../../../meeting/voting/item-kinds.ts'
import { type Addition, AgendaPreview } from '../forms/prepare/agenda-preview.tsx'
import { type PastedItem, usePastedAgenda } from '../forms/prepare/pasted-agenda.ts'
import { List } from '../forms/rules/fields.tsx'
import { t as prepareText } from '../forms/rules/texts.ts'
import { t } from './texts.ts'

type TableAgenda = Readonly<{
  preview: JSX.Element
  /** Null if the text is not clearly one agenda. */
  fields: {
    agenda: (Pick<PastedItem, 'title' | 'text' | 'kind' | 'level'> & { majority?: string })[]
    minutesAt: number | null
    tasksAt: number | null
  } | null
}>

/** An item that Plenum adds, unless one of `candidates` is that item already: by its title, or as the secretary says. */
function useOwnItem(
  title: string,
  before: number,
  candidates: readonly PastedItem[],
  isItsTitle: (title: string) => boolean,
): { own: PastedItem | undefined; addition: Addition } {
  const [chosen, choose] = useState<string | null>(null)
  const [fitting, another] = candidates.filter((one) => isItsTitle(one.title))
  const own = chosen === null && !another ? fitting : candidates.find(({ key }) => key === chosen)
  const control = (
    <List
      label={prepareText('paste.placeOf', { title })}
      isLabelHidden
      value={own?.key ?? ''}
      options={[
        ['', t('table.added')],
        ...candidates.map(({ key, title }) => [key, t('table.under', { title })] as const),
      ]}
      onChange={choose}
    />
  )
  return {
    own,
    addition: { key: title, title, control, before: own ? own.end + 1 : before, level: own ? null : 1 },
  }
}

/** `toApprove` is the title of the meeting whose minutes are put. */
export function useTableAgenda(
  text: string,
  toApprove: string | undefined,
  matters: readonly OpenItem[],
  majorities: Rules['majorities'],
): TableAgenda {
  const agenda = usePastedAgenda(text, majorities)
  const { items } = agenda
  const mainItems = items.filter(({ level }) => level === 1)
  const end = mainItems.find(({ title }) => isLastBusiness(title))?.line ?? Number.MAX_SAFE_INTEGER
  const firstTask = matters.find(({ reason }) => reason === 'task')
  const withoutSubItems = items.filter(({ level }, at) => (items[at + 1]?.level ?? 1) <= level)
  const minutes = useOwnItem(
    t('table.minutesOf', { title: toApprove ?? '' }),
    0,
    toApprove ? withoutSubItems : [],
    isLastMinutes,
  )
  const tasks = useOwnItem(t('table.tasks'), end, firstTask ? mainItems : [], isMattersArising)
  const control = <span class="hint">{t('table.added')}</span>
  const takenUp = matters.flatMap((one): Addition[] => {
    if (one.reason === 'task') return one === firstTask ? [tasks.addition] : []
    return [{ key: one.matter, title: one.title, before: end, level: 1, control }]
  })
  const fields = {
    agenda: items.map(({ title, text, kind, level, majority, isOwnMajority }) => ({
      title,
      text,
      kind,
      level,
      ...(isOwnMajority && majority && { majority }),
    })),
    minutesAt: minutes.own ? items.indexOf(minutes.own) : null,
    tasksAt: tasks.own ? items.indexOf(tasks.own) : null,
  }
  const preview = (
    <AgendaPreview
      agenda={agenda}
      majorities={majorities}
      additions={toApprove ? [minutes.addition, ...takenUp] : takenUp}
      fixedKindOf={(item) => (item === minutes.own ? prepareText('kind.motion') : undefined)}
    />
  )
  return { preview, fields: agenda.fault ? null : fields }
}
