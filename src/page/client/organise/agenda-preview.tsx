import type { JSX } from 'preact'
import { maxInvitationBytes, readInvitation } from '../../../meeting/parts/agenda/invitation/invitation.ts'
import { labelsOf, type LevelledItem, withLevels } from '../../../meeting/parts/agenda/invitation/levels.ts'
import { t } from './texts.ts'

export type TypedAgenda = { items: LevelledItem[]; leftOut: number }

/** Null if the text is not clearly one agenda. */
export function readTypedAgenda(text: string): TypedAgenda | null {
  if (text.trim() === '') return { items: [], leftOut: 0 }
  if (text.length > maxInvitationBytes) return null
  const read = readInvitation(text)
  return 'doubt' in read ? null : { items: withLevels(text, read), leftOut: read.leftOut }
}

/** The items as they were understood. The first gets the number `first`. */
export function AgendaPreview({
  agenda,
  first,
}: {
  agenda: TypedAgenda | null
  first: number
}): JSX.Element | null {
  if (!agenda) return <p class="fault">{t('refused.unclearAgenda')}</p>
  const { items, leftOut } = agenda
  if (items.length === 0) return null
  const labels = labelsOf(items, first)
  return (
    <section aria-label={t('table.preview')}>
      <p class="hint">
        {t('table.preview')} {leftOut > 0 && t('table.leftOut', { n: leftOut })}
      </p>
      {items.map(({ title, text, level }, at) => (
        <div key={at} style={{ paddingInlineStart: `${level - 1}rem` }}>
          {labels[at]} <bdi>{title}</bdi> <bdi class="hint">{text}</bdi>
        </div>
      ))}
    </section>
  )
}
