import type { JSX } from 'preact'
import { useMemo } from 'preact/hooks'
import { decodeText, usualEncodings } from '../../../../edge/files/text-file.ts'
import { t } from './texts.ts'

/** One word for each letter beyond ASCII, so that readings which differ also look different. */
function sampleOf(text: string): string {
  const words = text.split(/[\0-@[-`{-\x7f]+/)
  const letters = new Set(text.match(/[^\0-\x7f]/g))
  return [...new Set(Array.from(letters, (letter) => words.find((word) => word.includes(letter))))].join(' ')
}

type Reading = Readonly<{ encoding: string; sample: string }>

/** Of encodings that read the file alike, only the first is offered. */
function readingsOf(bytes: Uint8Array): Reading[] {
  const readings = new Map<string, Reading>()
  for (const encoding of usualEncodings)
    try {
      const text = decodeText(bytes, { maxBytes: bytes.length, encoding })
      // Where an encoding has no letter, it gives a control character.
      if (!readings.has(text) && !/[\x80-\x9f]/.test(text))
        readings.set(text, { encoding, sample: sampleOf(text) })
    } catch {
      // The file has a byte that means nothing in this encoding.
    }
  return [...readings.values()]
}

type Props = { bytes: Uint8Array; onChoose: (encoding: string) => void }

/** Shows a file that is not UTF-8 as each encoding reads it, and lets the person say which is right. */
export function Encodings({ bytes, onChoose }: Props): JSX.Element | null {
  const readings = useMemo(() => readingsOf(bytes), [bytes])
  return readings.length === 0 ? null : (
    <fieldset class="encodings">
      <legend>{t('whichEncoding')}</legend>
      {readings.map(({ encoding, sample }) => (
        <button key={encoding} type="button" onClick={() => onChoose(encoding)}>
          {sample} <small>{encoding}</small>
        </button>
      ))}
    </fieldset>
  )
}
