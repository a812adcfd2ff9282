// Shows what becomes of each pasted line, at the desk and in the form for a meeting round a table.

import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { Rules } from '../../../../meeting/assembly/data.ts'
import { labelsOf } from '../../../../meeting/parts/agenda/invitation/levels.ts'
import { t } from '../rules/texts.ts'
import type { PastedAgenda } from './pasted-agenda.ts'
import type { PastedItem } from './pasted-items.ts'
import type { PastedLine } from './pasted-lines.ts'
import { PastedRow } from './pasted-row.tsx'
import { StartsQuestion } from './starts-question.tsx'
import { hasLabel, isNumberedMotion } from '../../../../meeting/parts/agenda/invitation/labels.ts'

/** What Plenum adds before the pasted line with the number `before`. Without a `level` it is no item of its own. */
export type Addition = Readonly<{
  key: string
  before: number
  level: number | null
  title: string
  control: ComponentChildren
}>

type PreviewProps = Readonly<{
  agenda: PastedAgenda
  /** The number of the first item. */
  first?: number
  majorities: Rules['majorities']
  /** The words that were struck out in what was pasted. */
  struck: readonly string[]
  additions?: readonly Addition[]
  /** The lines that the invitation will have, which are not left out. */
  inLetter?: readonly PastedLine[]
  /** Set if the form's main button answers which lines begin an item. */
  takesStarts?: boolean
  /** The words that stand in place of an item's kind, if that cannot be chosen. */
  fixedKindOf: (item: PastedItem) => string | undefined
}>

const quoted = (text: string): string => t('quoted', { text })

const namesMotion = (written: string): boolean => hasLabel(written, 'motion') || isNumberedMotion(written)

/** A line with a number, a bullet or a motion's label may well be an item, and one below a last motion its wording. So they stand out. */
export function OtherLines({
  agenda,
  lines,
  label,
}: {
  agenda: PastedAgenda
  lines: readonly PastedLine[]
  label: string
}): JSX.Element | null {
  if (lines.length === 0) return null
  const last = agenda.items.at(-1)
  const isMissed = ({ key, line, hasMarker, written }: PastedLine): boolean =>
    (hasMarker || namesMotion(written) || (last?.kind === 'motion' && line > last.line)) &&
    !agenda.corrections[key]
  return (
    <div class={lines.some(isMissed) ? 'doubt open' : 'row'} role="group" aria-label={label}>
      <span class="hint">{label}</span>
      {lines.map(({ key, written }) => (
        <button
          key={key}
          type="button"
          class="link"
          dir="auto"
          onClick={() => agenda.correct(key, { place: 1 })}
        >
          {namesMotion(written) ? <strong>{quoted(written)}</strong> : quoted(written)}
        </button>
      ))}
    </div>
  )
}

export function AgendaPreview({
  agenda,
  first = 1,
  additions = [],
  inLetter = [],
  takesStarts = false,
  majorities,
  struck,
  fixedKindOf,
}: PreviewProps): JSX.Element {
  const { starts, items, fault } = agenda
  const [chosen, choose] = useState<string | null>(null)
  if (starts.isOpen) return <StartsQuestion agenda={agenda} hasButton={!takesStarts} />
  const hasLines = starts.rows.length > 0
  const positionOf = (row: Addition | PastedItem): number => ('before' in row ? row.before : row.line)
  const rows = [...additions, ...items].sort((one, other) => positionOf(one) - positionOf(other))
  const numbered = rows.flatMap(({ key, level }) => (level === null ? [] : { key, level }))
  const labels = new Map(labelsOf(numbered, first).map((label, at) => [numbered[at]?.key, label]))
  const leftOut = agenda.lines.filter((line) => line.place === 'out' && !inLetter.includes(line))
  const found = hasLines ? t('paste.found', { n: items.length }) : t('paste.more')
  return (
    <div class="agenda-preview">
      <p role="status" class={fault ? 'fault' : 'hint'}>
        {fault ?? found} {!fault && rows.length > 0 && t('paste.press')}
      </p>
      {starts.rows.length > 1 && !fault && (
        <div class="row">
          <button type="button" class="link" onClick={starts.open}>
            {t('paste.starts')}
          </button>
        </div>
      )}
      {struck.length > 0 && hasLines && (
        <div class="doubt open" role="status">
          {t('paste.struck', { words: struck.map(quoted).join(', ') })}
        </div>
      )}
      {rows.length > 0 && (
        <ol class="rows list" aria-label={found}>
          {rows.map((row) => {
            const label = labels.get(row.key) ?? ''
            const isChosen = row.key === chosen
            const onChoose = (): void => choose(isChosen ? null : row.key)
            return 'before' in row ? (
              <li key={row.key} class={isChosen ? 'chosen' : ''} data-level={row.level ?? 2}>
                <button type="button" class="list-line" aria-expanded={isChosen} onClick={onChoose}>
                  <span class="list-number">{label}</span> <bdi>{row.title}</bdi>{' '}
                  <small>{t('paste.added')}</small>
                </button>
                {isChosen && row.control}
              </li>
            ) : (
              <PastedRow
                key={row.key}
                {...{ agenda, majorities, label, isChosen, onChoose }}
                item={row}
                fixedKind={fixedKindOf(row)}
              />
            )
          })}
        </ol>
      )}
      <OtherLines agenda={agenda} lines={leftOut} label={t('paste.leftOut')} />
    </div>
  )
}
