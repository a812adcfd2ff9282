import type { MinutesFacts } from '../../minutes/facts.ts'
import { type Block, lines, table } from './block.ts'
import type { MinutesTexts, Wording } from './wording.ts'

type LinkEntry = Readonly<{ action: string; member: string | null; members?: number | null }>

export function linkEntryText({ action, member, members = null }: LinkEntry, t: MinutesTexts): string {
  if (member !== null) return t('links.one', { action, name: member })
  return members === null ? t('links.all', { action }) : t('links.many', { action, n: members })
}

/** Who got at members' links, and so could have voted for them, and who changed the chairs or those invited. */
export function links(facts: MinutesFacts, { t, times }: Wording): Block[] {
  const rows = (facts.links ?? []).map((entry) => [
    times.short(entry.at),
    linkEntryText(entry, t),
    entry.organiser ?? t('links.command'),
  ])
  return rows.length === 0
    ? []
    : [
        ...lines([t(facts.long ? 'long.links' : 'links.about')]),
        ...table([t('time'), t('links.what'), t('links.by')], rows),
      ]
}
