import type { JSX } from 'preact'
import type { SectionProps } from '../section.ts'

export function Members({ association }: SectionProps): JSX.Element {
  return <p>{association.members}</p>
}
