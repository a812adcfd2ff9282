import type { JSX } from 'preact'
import type { Rules } from '../assembly/protocol.ts'
import { NumberField } from '../assembly/number-field.tsx'
import { words } from './words.ts'

type FloorRules = Exclude<Rules['floor'], undefined>

const defaults: FloorRules = { mode: 'free', quietFirst: false, seconds: {} }
/** The highest time limit that can be set for a speech. */
const maxMinutes = 60

/** Edits an association's custom floor rules. All kinds of speech get the same time. */
export function OwnFloor({
  rules,
  onChange,
}: {
  rules: Rules
  onChange: (rules: Rules) => void
}): JSX.Element {
  const floor = rules.floor ?? defaults
  const change = (changes: Partial<FloorRules>): void =>
    onChange({ ...rules, floor: { ...floor, ...changes } })
  return (
    <>
      <NumberField
        id="own-speech"
        label={words.own.minutes}
        more={words.own.minutesMore}
        value={(floor.seconds.speak ?? 0) / 60}
        max={maxMinutes}
        onChange={(minutes) => {
          const seconds = minutes * 60
          change({
            seconds:
              minutes === 0 ? {} : { speak: seconds, order: seconds, reply: seconds, question: seconds },
          })
        }}
      />
      <label class="choice">
        <input
          type="checkbox"
          checked={floor.quietFirst}
          onChange={({ currentTarget }) => change({ quietFirst: currentTarget.checked })}
        />
        {words.own.quietFirst}
      </label>
      <label class="choice">
        <input
          type="checkbox"
          checked={floor.mode === 'called'}
          onChange={({ currentTarget }) => change({ mode: currentTarget.checked ? 'called' : 'free' })}
        />
        {words.own.called}
      </label>
    </>
  )
}

/** Explains the floor rules, one sentence each. */
export const explainFloor = ({ floor }: Rules): string[] =>
  floor
    ? [
        ...(floor.seconds.speak ? [words.own.lasts(floor.seconds.speak / 60)] : []),
        ...(floor.quietFirst ? [`${words.own.quietFirst}.`] : []),
        ...(floor.mode === 'called' ? [words.calledOnly] : []),
      ]
    : []
