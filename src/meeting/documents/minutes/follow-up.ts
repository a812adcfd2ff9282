// What the minutes say of tasks, and of other items that stay open.

import type { MinutesItem } from '../../minutes/facts.ts'
import { formatsOf } from '../record/formats.ts'
import { type Block, lines, written } from './block.ts'
import type { MinutesTexts } from './wording.ts'

function ownerAndDay({ followUp }: MinutesItem, t: MinutesTexts): string {
  const { owner, due } = followUp ?? {}
  return [owner, due && t('open.due', { day: formatsOf(t).date(due) })].filter(Boolean).join(', ')
}

export function taskBlocks(task: MinutesItem, t: MinutesTexts): Block[] {
  const { title, text, notes, state, followUp } = task
  const status = state === 'withdrawn' ? 'dropped' : followUp?.status === 'done' ? 'done' : 'toDo'
  const sentence = /[.!?…]$/.test(title) ? title : `${title}.`
  return [
    {
      type: 'text',
      label: t(`open.${status}`),
      pieces: [{ text: sentence, mark: 'same' }],
      aside: ownerAndDay(task, t),
    },
    ...written(t('notes'), [text, notes].filter(Boolean).join('\n')),
  ]
}

/** A second reading of other words shows those of the first. */
export function originBlocks({ origin, text }: MinutesItem, t: MinutesTexts): Block[] {
  if (!origin) return []
  const { meeting, carried } = origin
  return [
    ...lines([t(carried === undefined ? 'open.from' : 'open.secondFrom', { meeting })]),
    ...written(t('open.firstWords'), carried === text ? '' : (carried ?? '')),
  ]
}

/** `isFirstReading`: a vote that needs a second meeting stands. */
export function followUpBlocks(item: MinutesItem, isFirstReading: boolean, t: MinutesTexts): Block[] {
  const status = item.followUp?.status
  const isOpen = isFirstReading || status === 'open' || item.state === 'postponed'
  return [
    ...(isFirstReading
      ? [{ type: 'lines', look: 'result', texts: [t('open.reading')] } satisfies Block]
      : []),
    ...lines(status === 'open' ? [t('open.stays', { title: item.title })] : []),
    ...lines(status === 'done' && !isOpen ? [t('open.closed')] : []),
    ...written(t('open.toDo'), isOpen ? ownerAndDay(item, t) : ''),
  ]
}
