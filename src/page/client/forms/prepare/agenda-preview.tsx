// Shows what becomes of each pasted line, at the desk and in the form for a meeting round a table.

import type { ComponentChildren, JSX } from 'preact'
import type { Rules } from '../../../../meeting/assembly/data.ts'
import { isSameNumber, labelsOf, placesAfter } from '../../../../meeting/parts/agenda/invitation/levels.ts'
import { List, Tick } from '../rules/fields.tsx'
import { majorityName, shareName } from '../rules/rules-words.ts'
import { t } from '../rules/texts.ts'
import { kinds } from './kinds.ts'
import type { PastedAgenda, PastedItem, PastedLine } from './pasted-agenda.ts'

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
  additions?: readonly Addition[]
  /** The words that stand in place of an item's kind, if that cannot be chosen. */
  fixedKindOf: (item: PastedItem) => string | undefined
}>

function PlaceList({ agenda, line }: { agenda: PastedAgenda; line: PastedLine }): JSX.Element {
  const above = agenda.items.findLast((item) => item.line < line.line)
  const places = placesAfter(above?.level ?? 0, line)
  const names = { text: t(above?.kind === 'motion' ? 'paste.resolved' : 'paste.text'), out: t('paste.out') }
  return (
    <List
      label={t('paste.placeOf', { title: line.title })}
      isLabelHidden
      value={String(line.place)}
      options={places.map((place) => [
        String(place),
        typeof place === 'number' ? t('paste.level', { level: place }) : names[place],
      ])}
      onChange={(chosen) =>
        agenda.correct(line.key, { place: places.find((place) => String(place) === chosen) ?? line.place })
      }
    />
  )
}

function Majority({
  agenda,
  item,
  majorities,
}: {
  agenda: PastedAgenda
  item: PastedItem
  majorities: Rules['majorities']
}): JSX.Element | null {
  const { key, title, majority, isUnsure } = item
  if (!isUnsure && majority === null) return null
  return (
    <div class="agenda-preview-wide">
      {isUnsure && <p class="fault">{t('paste.unsure')}</p>}
      {majority !== null && (
        <List
          label={t('paste.majorityOf', { title })}
          isLabelHidden
          value={majority}
          options={Object.entries(majorities).map(([name, one]) => [
            name,
            `${majorityName(name)}: ${shareName(one)}`,
          ])}
          onChange={(majority) => agenda.correct(key, { majority })}
        />
      )}
    </div>
  )
}

function ResolvedWords({ agenda, item }: { agenda: PastedAgenda; item: PastedItem }): JSX.Element | null {
  if (item.isTitleResolved === null) return null
  return (
    <div class="agenda-preview-wide">
      <p class="agenda-preview-words" dir="auto">
        {t('paste.words', { words: item.text })}
      </p>
      {item.text.includes('\n') && <p class="fault">{t('paste.noRemarks')}</p>}
      <Tick
        label={t('paste.withTitle')}
        value={item.isTitleResolved}
        onChange={(isTitleResolved) => agenda.correct(item.key, { isTitleResolved })}
      />
    </div>
  )
}

function LineRow({
  line,
  label = '',
  agenda,
  majorities,
  fixedKindOf,
}: PreviewProps & { line: PastedLine; label?: string | undefined }): JSX.Element {
  const { place, title, text, written, number } = line
  const item = agenda.items.find(({ key }) => key === line.key)
  const fixedKind = item && fixedKindOf(item)
  return (
    <li data-place={place}>
      {item ? (
        <p>
          {label} <bdi>{item.title}</bdi>{' '}
          {number !== null && !isSameNumber(number, label) && (
            <span class="hint">{t('paste.otherNumber', { number })} </span>
          )}
          <bdi class="hint">{text}</bdi>
        </p>
      ) : (
        <p class={place === 'out' && line.hasMarker ? 'fault' : 'hint'} dir="auto">
          {written}
        </p>
      )}
      <div class="agenda-preview-choices">
        <PlaceList agenda={agenda} line={line} />
        {fixedKind && <span class="hint">{fixedKind}</span>}
        {item && !fixedKind && (
          <List
            label={t('item.kindOf', { title })}
            isLabelHidden
            value={item.kind}
            options={kinds.map((kind) => [kind, t(`kind.${kind}`)])}
            onChange={(kind) => agenda.correct(line.key, { kind })}
          />
        )}
      </div>
      {item && !fixedKind && <Majority agenda={agenda} item={item} majorities={majorities} />}
      {item && <ResolvedWords agenda={agenda} item={item} />}
    </li>
  )
}

export function AgendaPreview(props: PreviewProps): JSX.Element {
  const { agenda, first = 1, additions = [] } = props
  const { invitation, lines, items, fault } = agenda
  // The letter around them would push the items out of sight, so it comes last.
  const isLetter = ({ line, place, hasMarker }: PastedLine): boolean =>
    place === 'out' && !hasMarker && invitation !== null && (line < invitation.from || line > invitation.to)
  const positionOf = (row: Addition | PastedLine): number => ('before' in row ? row.before : row.line)
  const rows = [...additions, ...lines.filter((line) => !isLetter(line))].sort(
    (one, other) => positionOf(one) - positionOf(other),
  )
  const numbered = rows.flatMap((row) => {
    const level = 'before' in row ? row.level : row.place
    return typeof level === 'number' ? { row, level } : []
  })
  const labels = new Map(labelsOf(numbered, first).map((label, at) => [numbered[at]?.row, label]))
  const leftOut = lines.filter(({ place }) => place === 'out').length
  const found = invitation ? t('paste.found', { n: items.length }) : t('paste.more')
  return (
    <div class="agenda-preview">
      <p role="status" class={fault ? 'fault' : 'hint'}>
        {fault ?? found} {leftOut > 0 && t('paste.leftOut', { n: leftOut })}
      </p>
      {rows.length > 0 && (
        <ol aria-label={found}>
          {[...rows, ...lines.filter(isLetter)].map((row) =>
            'before' in row ? (
              <li key={row.key} data-place={row.level ?? 'text'}>
                <p>
                  {labels.get(row)} <bdi>{row.title}</bdi>
                </p>
                <div class="agenda-preview-choices">
                  <div class="agenda-preview-wide">{row.control}</div>
                </div>
              </li>
            ) : (
              <LineRow key={row.key} {...props} line={row} label={labels.get(row)} />
            ),
          )}
        </ol>
      )}
    </div>
  )
}
