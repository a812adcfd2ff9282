// What the desk and the table show at an item that approves earlier minutes.

import type { JSX } from 'preact'
import { Text } from '../../forms/terms/fields.tsx'
import { t } from '../../forms/terms/texts.ts'
import type { Item } from '../../live/assembly/items.ts'
import { useNow } from '../../live/hooks.ts'
import { useFetched } from './fetched.ts'

const refreshMs = 10_000

export function ChangedSinceSent({ item }: { item: Item }): JSX.Element | null {
  const sentences = useFetched('minutes.changes', String(useNow(refreshMs)))?.[item.id] ?? []
  return sentences.length === 0 ? null : (
    <div class="desk-warning" role="status">
      {sentences.map((sentence, n) => (
        <p key={n} dir="auto">
          {sentence}
        </p>
      ))}
    </div>
  )
}

type CorrectionProps = { value: string | undefined; onWrite: (correction: string) => void }

export const CorrectionField = ({ value = '', onWrite }: CorrectionProps): JSX.Element => (
  <Text id="approval-correction" label={t('words.correction')} value={value} onWrite={onWrite} />
)
