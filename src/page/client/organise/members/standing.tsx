import type { JSX } from 'preact'
import { useId, useState } from 'preact/hooks'
import type { Status } from '../../../../association/list/standing.ts'
import { type Choices, type Meaning, meanings } from '../../../../association/list/types.ts'
import { t } from './texts.ts'

type Props = { label: string; value: Meaning | null; onChange: (value: Meaning) => void }

/** The choice between a member with a vote, one without, and somebody who has left. */
export function Standing({ label, value, onChange }: Props): JSX.Element {
  const name = useId()
  return (
    <fieldset class="meanings" data-open={value === null || undefined}>
      <legend dir="auto">{label}</legend>
      {meanings.map((one) => (
        <label key={one} class="tick">
          <input type="radio" name={name} checked={one === value} onChange={() => onChange(one)} />
          {t(`meaning.${one}`)}
        </label>
      ))}
    </fieldset>
  )
}

/** More different words than this are no statuses that somebody would decide. */
const maxStatuses = 20

/** The statuses that nobody has given a meaning. An import waits for them. */
export const undecided = (statuses: readonly Status[]): Status[] => {
  const unknown = statuses.filter(({ isKnown }) => !isKnown)
  return unknown.length > maxStatuses ? [] : unknown
}

type StatusesProps = { statuses: readonly Status[]; choices: Choices; onChange: (choices: Choices) => void }

/** Asks what the unknown statuses mean. The known ones are folded away below them. */
export function Statuses({ statuses, choices, onChange }: StatusesProps): JSX.Element | null {
  // An answer must not move its question.
  const [asked] = useState(() => new Set<string>())
  for (const { key } of undecided(statuses)) asked.add(key)
  const fieldOf = ({ key, word, count, meaning, isKnown }: Status): JSX.Element => (
    <Standing
      key={key}
      label={t('statusOf', { word, count })}
      value={isKnown || !asked.has(key) ? meaning : null}
      onChange={(chosen) => onChange({ ...choices, statuses: { ...choices.statuses, [key]: chosen } })}
    />
  )
  const questions = statuses.filter(({ key }) => asked.has(key))
  const others = statuses.filter(({ key }) => !asked.has(key)).slice(0, maxStatuses)
  return (
    <>
      {questions.length > 0 && <div class="card stack">{questions.map(fieldOf)}</div>}
      {others.length > 0 && (
        <details class="group">
          <summary>{t('statuses')}</summary>
          {others.map(fieldOf)}
        </details>
      )}
    </>
  )
}
