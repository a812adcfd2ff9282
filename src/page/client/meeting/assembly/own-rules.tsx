import type { JSX } from 'preact'
import { OwnFloor } from '../floor/own-floor.tsx'
import { NumberField } from './number-field.tsx'
import type { Majority, Rules } from './protocol.ts'
import { OwnQuorum } from './own-quorum.tsx'
import { Select } from './select.tsx'
import { canTie, shareOf } from './sentences.ts'
import { words } from './words.ts'

type OwnProps = { rules: Rules; onChange: (rules: Rules) => void }

/** The majorities that statutes usually require. Others need a rules file (docs/chair/assembly.md). */
const majorities: readonly Pick<Majority, 'base' | 'need' | 'atLeast'>[] = [
  { base: 'decided', need: [1, 2], atLeast: false },
  { base: 'cast', need: [1, 2], atLeast: false },
  { base: 'present', need: [1, 2], atLeast: false },
  { base: 'entitled', need: [1, 2], atLeast: false },
  { base: 'decided', need: [2, 3], atLeast: true },
  { base: 'cast', need: [2, 3], atLeast: true },
  { base: 'decided', need: [3, 4], atLeast: true },
  { base: 'cast', need: [3, 4], atLeast: true },
]

/** Edits an association's custom rules, as far as the form covers them. */
export function OwnRules({ rules, onChange }: OwnProps): JSX.Element {
  const { mandates, latecomersVote } = rules
  const { ordinary } = rules.majorities
  const held = mandates.allowed ? (mandates.perHolder ?? max) : 0
  return (
    <>
      <OwnQuorum quorum={rules.quorum} onChange={(quorum) => onChange({ ...rules, quorum })} />
      {Array.from(new Set(['ordinary', 'statutes', ...Object.keys(rules.majorities)]), (name) => (
        <MajorityField key={name} name={name} rules={rules} onChange={onChange} />
      ))}
      {ordinary && canTie(ordinary) && (
        <Select
          id="own-tie"
          label={words.own.tie}
          chosen={ordinary.tie}
          options={Object.entries(words.own.ties)}
          onChoose={(tie) =>
            onChange({
              ...rules,
              majorities: { ...rules.majorities, ordinary: { ...ordinary, tie: tie as Majority['tie'] } },
            })
          }
        />
      )}
      <NumberField
        id="own-proxies"
        label={words.own.perHolder}
        more={words.own.perHolderMore}
        value={held}
        max={max}
        onChange={(perHolder) =>
          onChange({
            ...rules,
            mandates: { ...mandates, allowed: perHolder > 0, perHolder: perHolder || null },
          })
        }
      />
      <label class="choice">
        <input
          type="checkbox"
          checked={latecomersVote}
          onChange={({ currentTarget }) => onChange({ ...rules, latecomersVote: currentTarget.checked })}
        />
        {words.own.latecomers}
      </label>
      <OwnFloor rules={rules} onChange={onChange} />
    </>
  )
}

/** The highest limit that can be set for proxies per member. */
const max = 1000

function MajorityField({ name, rules, onChange }: OwnProps & { name: string }): JSX.Element {
  const known = rules.majorities[name]
  const isKnown = ({ base, need, atLeast }: (typeof majorities)[number]): boolean =>
    known?.base === base && known.need.join() === need.join() && known.atLeast === atLeast
  const offered = known && !majorities.some(isKnown) ? [known, ...majorities] : majorities
  return (
    <div class="field">
      <label for={`own-${name}`}>
        {name === 'ordinary' || name === 'statutes'
          ? words.own[name]
          : words.own.named(words.majorityNames[name] ?? name)}
      </label>
      <select
        id={`own-${name}`}
        value={offered.findIndex(isKnown)}
        onChange={({ currentTarget }) => {
          const chosen = offered[Number(currentTarget.value)]
          if (!chosen) return
          const majority = { tie: 'fails', ...known, ...chosen } as const
          onChange({ ...rules, majorities: { ...rules.majorities, [name]: majority } })
        }}
      >
        {offered.map((majority, index) => (
          <option key={index} value={index}>
            {shareOf(majority, words)}
          </option>
        ))}
      </select>
    </div>
  )
}
