import type { JSX } from 'preact'
import { useRef } from 'preact/hooks'
import { Cross } from '../../kit/icons.tsx'
import { useFocusAfter } from '../../live/hooks.ts'
import { t } from '../rules/texts.ts'

/** A chosen name, which a press takes away. `label` says so where "Remove" would not be clear. */
export function Chip({
  name,
  label,
  onRemove,
}: {
  name: string
  label?: string
  onRemove: () => void
}): JSX.Element {
  const chip = useRef<HTMLButtonElement>(null)
  useFocusAfter(
    chip,
    (around) => around?.querySelector<HTMLElement>('[type=search]'),
    () => chip.current?.closest('.candidates-desk, .prepare') ?? null,
  )
  return (
    <button
      ref={chip}
      type="button"
      class="prepare-chip"
      aria-label={label ?? t('remove', { name })}
      onClick={onRemove}
    >
      <bdi>{name}</bdi>
      <Cross />
    </button>
  )
}
