import type { JSX } from 'preact'
import type { Rules } from './protocol.ts'
import { words } from './words.ts'

/** Options that a chair sets independently of the chosen rules. The association's details also survive a new choice. */
export type Options = Pick<Rules, 'secretVotes' | 'call' | 'firstCallDate' | 'association' | 'participation'>

export const optionsOf = ({
  secretVotes,
  call,
  firstCallDate,
  association,
  participation,
}: Rules): Options => ({
  secretVotes,
  call,
  firstCallDate,
  association,
  participation,
})

type OptionsProps = { rules: Rules; onChange: (options: Options) => void }

export function RuleOptions({ rules, onChange }: OptionsProps): JSX.Element {
  const change = (changed: Partial<Options>): void => onChange({ ...optionsOf(rules), ...changed })
  return (
    <>
      <label class="choice">
        <input
          type="checkbox"
          checked={rules.secretVotes === true}
          onChange={({ currentTarget }) => change({ secretVotes: currentTarget.checked })}
        />
        {words.own.secretVotes}
      </label>
      <label class="choice">
        <input
          type="checkbox"
          checked={rules.call === 2}
          onChange={({ currentTarget }) => change({ call: currentTarget.checked ? 2 : 1 })}
        />
        {words.own.secondCall}
      </label>
      {rules.call === 2 && rules.secondCall && (
        <div class="field">
          <label for="first-call">{words.own.firstCallDate}</label>
          <input
            id="first-call"
            type="date"
            required
            defaultValue={rules.firstCallDate}
            onInput={({ currentTarget }) => change({ firstCallDate: currentTarget.value || undefined })}
          />
        </div>
      )}
    </>
  )
}
