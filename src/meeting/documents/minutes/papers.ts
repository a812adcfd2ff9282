import type { MinutesFacts } from '../../minutes/facts.ts'
import { type Block, lines, section } from './block.ts'
import type { Wording } from './wording.ts'

/** The papers of the whole meeting, and of the items that `facts` has. */
export function papersSection({ papers = [], items }: MinutesFacts, { t, times }: Wording): Block[] {
  const blocks = papers.flatMap(({ item, name, sha256, added }): Block[] => {
    const own = items.find(({ id }) => id === item)
    if (item !== null && !own) return []
    const texts = [
      ...(own ? [t('attached.item', { title: own.title })] : []),
      ...(added ? [t('attached.added', { time: times.short(added) })] : []),
      t('labelled', { label: 'SHA-256', text: sha256 }),
    ]
    return [...lines([name]), { type: 'lines', texts, look: 'terms' }]
  })
  return section('papers', t('attached'), blocks)
}
