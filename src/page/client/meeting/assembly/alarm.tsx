import type { JSX } from 'preact'

/** A text that the reader must act on: it stands out, and is announced immediately. */
export const Alarm = ({ text }: { text: string }): JSX.Element => (
  <p class="alarm" role="alert">
    {text}
  </p>
)
