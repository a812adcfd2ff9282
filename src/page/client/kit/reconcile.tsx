// Keeps a form from erasing what somebody else has stored while it was open.
import { useRef } from 'preact/hooks'
import english from '../../../texts/en/conflict.json' with { type: 'json' }
import { askInDialog } from './ask.tsx'
import { mergeFields, type FormFields } from './merge-fields.ts'
import { catalogue } from './texts.ts'

const t = catalogue(english)

/** The fields to save. If both have changed one, it shows the other version and asks; null means that nothing is to be saved. */
export async function reconcile<Typed extends FormFields>(
  seen: FormFields,
  typed: Typed,
  stored: FormFields,
): Promise<Typed | null> {
  const { merged, unseen } = mergeFields(seen, typed, stored)
  if (!unseen) return merged
  const children = (
    <>
      <p>{t('about')}</p>
      {unseen.length > 0 && (
        <textarea readOnly rows={6} dir="auto" aria-label={t('title')} value={unseen.join('\n\n')} />
      )}
    </>
  )
  return (await askInDialog({ title: t('title'), yes: t('replace'), no: t('back'), children }))
    ? merged
    : null
}

/** For a form whose fields follow `stored` until they are `touched`: each as it was last shown. */
export function useSeen(stored: object | null | undefined, touched: object): Record<string, unknown> {
  const seen = useRef<Record<string, unknown>>({})
  const held = Object.keys(touched).map((field) => [field, seen.current[field]] as const)
  seen.current = { ...stored, ...Object.fromEntries(held) }
  return seen.current
}
