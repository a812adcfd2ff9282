import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { NumberField } from './number-field.tsx'
import type { Rules } from './protocol.ts'
import { words } from './words.ts'

type QuorumProps = { quorum: Rules['quorum']; onChange: (quorum: Rules['quorum']) => void }

/** Edits a quorum: a share of the members, in percent or as a fraction, and a number of them. */
export function OwnQuorum({ quorum, onChange }: QuorumProps): JSX.Element {
  const { at = 'opening', atLeast = true, represented = true, persons = 0, need = [0, 100] } = quorum ?? {}
  // The rules have no place for a fraction that is half typed.
  const [[part, whole], setShare] = useState(need)
  const percent = whole === 0 ? 0 : (part * 100) / whole
  const [isFraction, setFraction] = useState(!Number.isInteger(percent))
  const change = (share: [number, number], persons: number): void => {
    setShare(share)
    const needs = { ...(!share.includes(0) && { need: share, atLeast }), ...(persons > 0 && { persons }) }
    onChange(Object.keys(needs).length === 0 ? null : { at, represented, ...needs })
  }
  const { own } = words
  return (
    <>
      {isFraction ? (
        <>
          <NumberField
            id="own-quorum"
            label={own.part}
            more={own.quorumMore}
            value={part}
            max={1000}
            onChange={(typed) => change([typed, whole], persons)}
          />
          <NumberField
            id="own-whole"
            label={own.whole}
            more={own.wholeMore}
            value={whole}
            min={part}
            max={1000}
            onChange={(typed) => change([part, typed], persons)}
          />
        </>
      ) : (
        <NumberField
          id="own-quorum"
          label={own.quorum}
          more={own.quorumMore}
          value={percent}
          max={100}
          onChange={(typed) => change([typed, 100], persons)}
        />
      )}
      <label class="choice">
        <input
          type="checkbox"
          checked={isFraction}
          onChange={({ currentTarget: { checked } }) => {
            setFraction(checked)
            if (!checked) change([Math.min(100, Math.round(percent)), 100], persons)
          }}
        />
        {own.asFraction}
      </label>
      <NumberField
        id="own-persons"
        label={own.persons}
        more={own.quorumMore}
        value={persons}
        max={1_000_000}
        onChange={(typed) => change([part, whole], typed)}
      />
      {quorum && (
        <fieldset class="row">
          <legend>{own.at}</legend>
          {(['opening', 'vote'] as const).map((when) => (
            <label key={when} class="choice">
              <input
                type="radio"
                name="own-at"
                checked={at === when}
                onChange={() => onChange({ ...quorum, at: when })}
              />
              {own[when]}
            </label>
          ))}
        </fieldset>
      )}
    </>
  )
}
