import type { JSX } from 'preact'
import { digestText } from '../../../../meeting/ballot/texts.ts'
import { minutesAddress } from '../addresses.ts'
import type { Seal } from './protocol.ts'
import { words } from './words.ts'

/** Shows the record's latest digest, with which a member can check the minutes later. */
export function SealView({ seal }: { seal: Seal }): JSX.Element {
  const { title, more, minutes } = words.seal
  return (
    <section class="seal">
      <p>
        {title} <code>{digestText(seal.hash)}</code>
      </p>
      <p class="hint">
        {more}{' '}
        <a href={minutesAddress} target="_blank" rel="noopener">
          {minutes}
        </a>
      </p>
    </section>
  )
}
