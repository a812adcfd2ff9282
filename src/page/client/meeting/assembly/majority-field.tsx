import type { JSX } from 'preact'
import { electionShare } from '../election/sentences.ts'
import { words as ofElections } from '../election/words.ts'
import type { Draft } from '../protocol.ts'
import type { Majority, Rules } from './protocol.ts'
import { isAlike } from './own.ts'
import { Select } from './select.tsx'
import { shareOf } from './sentences.ts'
import { words } from './words.ts'

type FieldProps = { id: string; rules: Rules; draft: Draft; onChange: (draft: Draft) => void }

/** The option for a majority that the rules do not name. No name has a line break. */
const unnamed = '\n'

/** The choice of a question's majority. That of a repeated question is spelled out, and may have no name. */
export function MajorityField({ id, rules, draft, onChange }: FieldProps): JSX.Element {
  const { kind, election, majority = null } = draft
  const named = Object.entries(rules.majorities)
  const isLikeMotion = kind === 'motion' || election?.method === 'each'
  const textOf = (one: Majority): string =>
    election ? electionShare(election, one, ofElections, words) : shareOf(one, words)
  const spelled = typeof majority === 'object' ? majority : null
  const chosen = spelled
    ? (named.find(([, one]) => isAlike(one, spelled))?.[0] ?? unnamed)
    : typeof majority === 'string'
      ? majority
      : isLikeMotion
        ? 'ordinary'
        : ''
  return (
    <Select
      id={id}
      label={words.majority}
      chosen={chosen}
      options={[
        ...(spelled && chosen === unnamed ? [[unnamed, textOf(spelled)] as const] : []),
        ...(isLikeMotion
          ? []
          : [['', election?.method === 'single' ? ofElections.half : words.most] as const]),
        ...named.map(
          ([name, one]) => [name, `${textOf(one)} (${words.majorityNames[name] ?? name})`] as const,
        ),
      ]}
      onChoose={(name) => onChange({ ...draft, majority: name || null })}
    />
  )
}
