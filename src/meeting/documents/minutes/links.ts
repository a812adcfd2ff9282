import type { MinutesFacts } from '../../minutes/facts.ts'
import { type Block, lines, table } from './block.ts'
import type { Wording } from './wording.ts'

/** Who got at members' links, and so could have voted for them, and who changed the chairs or those invited. */
export function links(facts: MinutesFacts, { t, times }: Wording): Block[] {
  const rows = (facts.links ?? []).map(({ at, action, member, members, organiser }) => [
    times.short(at),
    member !== null
      ? t('links.one', { action, name: member })
      : members !== undefined
        ? t('links.many', { action, n: members })
        : t('links.all', { action }),
    organiser ?? t('links.command'),
  ])
  return rows.length === 0
    ? []
    : [
        ...lines([t(facts.long ? 'long.links' : 'links.about')]),
        ...table([t('time'), t('links.what'), t('links.by')], rows),
      ]
}
