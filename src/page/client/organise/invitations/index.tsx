import type { JSX } from 'preact'
import type { SectionProps } from '../section.ts'

/** Sends one meeting's links. */
export function Invitations(_props: SectionProps & { meeting: number }): JSX.Element | null {
  return null
}

/** The part of the settings that is about mail. */
export function MailSettings(_props: SectionProps): JSX.Element | null {
  return null
}
