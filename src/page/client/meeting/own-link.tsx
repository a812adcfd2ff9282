import type { JSX } from 'preact'
import { usePart } from './use-part.ts'

/** Stands with a member's settings. */
export function OwnLink(): JSX.Element {
  const { part } = usePart('device', true)
  return part ? <part.CopyOwnLink /> : <span aria-busy="true" />
}
