import type { JSX } from 'preact'

/** The reader has to act on this text: it stands out, and is read out at once. */
export const Alarm = ({ text }: { text: string }): JSX.Element => (
  <p class="alarm" role="alert">
    {text}
  </p>
)
