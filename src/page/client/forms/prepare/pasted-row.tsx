// One item in the preview of an agenda. It reads as text, and shows its fields while it is chosen.

import type { JSX } from 'preact'
import type { Rules } from '../../../../meeting/assembly/data.ts'
import { isSameNumber } from '../../../../meeting/parts/agenda/invitation/levels.ts'
import type { Place } from '../../../../meeting/parts/agenda/invitation/outline.ts'
import { maxLevels } from '../../../../meeting/parts/agenda/tree.ts'
import { List } from '../choice-fields.tsx'
import { TextField } from '../rules/fields.tsx'
import { majorityName, shareName } from '../rules/rules-words.ts'
import { t } from '../rules/texts.ts'
import { kinds } from './kinds.ts'
import type { PastedAgenda } from './pasted-agenda.ts'
import { Doubt } from './pasted-doubt.tsx'
import { type PastedItem, takesMajority } from './pasted-items.ts'
import { LineTicks, NamesTick } from './pasted-ticks.tsx'
import type { Words } from './pasted-words.ts'
import { maxWords } from '../../../../meeting/voting/words.ts'

type RowProps = Readonly<{
  agenda: PastedAgenda
  item: PastedItem
  majorities: Rules['majorities']
  /** The words that stand in place of its kind, if that cannot be chosen. */
  fixedKind: string | undefined
}>

function WordFields({ agenda, item }: RowProps): JSX.Element {
  const { key, kind, read, typed } = item
  const field = (name: keyof Words, label: string): JSX.Element => (
    <TextField
      label={label}
      value={typed[name]}
      {...(name !== 'title' && { limit: maxWords, rows: Math.min(8, typed[name].split('\n').length + 1) })}
      onChange={(words) => agenda.correct(key, { [name]: { read: read[name], typed: words } })}
    />
  )
  return (
    <>
      {!item.twin && field('title', t('item.title'))}
      {field('text', t(kind === 'motion' ? 'paste.resolved' : 'item.text'))}
      {!item.isUnsettled &&
        (kind === 'motion' || read.background + typed.background !== '') &&
        field('background', t('item.background'))}
    </>
  )
}

function Moves({ agenda, item }: RowProps): JSX.Element {
  const { level, line } = item
  const above = agenda.items.findLast((one) => one.line < line)
  const end = agenda.items.find((one) => one.line > line)?.line ?? Infinity
  const texts = agenda.lines.filter((one) => one.place === 'text' && one.line > line && one.line < end)
  const move = (label: string, place: Place, lines: readonly { key: string }[] = [item]): JSX.Element => (
    <button
      type="button"
      class="link"
      onClick={() => lines.forEach(({ key }) => agenda.correct(key, { place }))}
    >
      {label}
    </button>
  )
  return (
    <>
      {level > 1 && move(t('paste.up'), level - 1)}
      {above && above.level >= level && level < maxLevels && move(t('paste.down'), level + 1)}
      {above && move(t('paste.join'), 'text')}
      {texts.length > 0 && move(t('paste.split'), Math.min(level + 1, maxLevels), texts)}
      {move(t('paste.out'), 'out')}
    </>
  )
}

function Controls(props: RowProps): JSX.Element {
  const { agenda, item, majorities, fixedKind } = props
  const { key, title } = item
  return (
    <div class="row">
      {!fixedKind && !item.isHeading && (
        <List
          label={t('item.kindOf', { title })}
          isLabelHidden
          value={item.kind}
          options={kinds.map((kind) => [kind, t(`kind.${kind}`)])}
          onChange={(kind) => agenda.correct(key, { kind })}
        />
      )}
      {!fixedKind && takesMajority(item) && Object.keys(majorities).length > 1 && (
        <List
          label={t('paste.majorityOf', { title })}
          isLabelHidden
          value={item.majority}
          options={[
            ['', t('paste.noMajority')],
            ...Object.entries(majorities).map(
              ([name, one]) => [name, `${majorityName(name)}: ${shareName(one)}`] as const,
            ),
          ]}
          onChange={(majority) => agenda.correct(key, { majority })}
        />
      )}
      <Moves {...props} />
    </div>
  )
}

function OneOrSeveral({ agenda, item }: RowProps): JSX.Element | null {
  const { key, asksOf } = item
  if (!asksOf || (asksOf === 'election' && item.takesNames && item.text === '')) return null
  return (
    <Doubt
      question={t(`paste.ask.${asksOf}`)}
      answers={[
        [false, t(`paste.one.${asksOf}`)],
        [true, t(`paste.several.${asksOf}`)],
      ]}
      value={agenda.corrections[key]?.isSeveral}
      isRequired={asksOf === 'motion'}
      onAnswer={(isSeveral) => agenda.correct(key, { isSeveral })}
    />
  )
}

/** Such as "Motion · two thirds". A heading leaves it to the rows below it whether there is a vote. */
function summaryOf({ agenda, item, majorities }: RowProps): string {
  const needed = majorities[item.majority]
  const hasSubItems = (agenda.items[agenda.items.indexOf(item) + 1]?.level ?? 1) > item.level
  const kind = item.kind === 'other' ? !hasSubItems && t('paste.noVote') : t(`kind.${item.kind}`)
  return [kind, needed && shareName(needed)].filter(Boolean).join(' · ')
}

function ReadWords({ item: { title, text, background, kind } }: RowProps): JSX.Element {
  return (
    <>
      {text !== '' && text !== title && (
        <p class={kind === 'motion' ? 'quoted' : 'hint'} dir="auto">
          {text}
        </p>
      )}
      {background !== '' && (
        <p class="hint" dir="auto">
          {t('paste.background', { background })}
        </p>
      )}
    </>
  )
}

export function PastedRow(
  props: RowProps & { label: string; isChosen: boolean; onChoose: () => void },
): JSX.Element {
  const { item, label, isChosen, onChoose, fixedKind } = props
  const { title, number, motionLines } = item
  // A title with just its labelled wording reads as text.
  const isPlain = motionLines.map(({ role }) => role).join() === 'title,wording' && !item.isUnsettled
  const hasTicks = motionLines.length > 1 && (isChosen || !isPlain)
  return (
    <li class={isChosen ? 'chosen' : ''} data-level={item.level}>
      <button type="button" class="list-line" aria-expanded={isChosen} onClick={onChoose}>
        <span class="list-number">{label}</span> <bdi>{title}</bdi>{' '}
        <small>{fixedKind ?? summaryOf(props)}</small>
      </button>
      {number !== null && !isSameNumber(number, label) && (
        <p class="hint">{t('paste.otherNumber', { number })}</p>
      )}
      <NamesTick {...props} />
      {isChosen && <WordFields {...props} />}
      {hasTicks && <LineTicks {...props} />}
      {!hasTicks && !isChosen && <ReadWords {...props} />}
      {isChosen && <Controls {...props} />}
      <OneOrSeveral {...props} />
    </li>
  )
}
