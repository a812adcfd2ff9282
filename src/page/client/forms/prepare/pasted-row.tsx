// One item in the preview of an agenda. It reads as text, and shows its fields while it is chosen.

import type { JSX } from 'preact'
import type { Rules } from '../../../../meeting/assembly/data.ts'
import { namesMover } from '../../../../meeting/parts/agenda/invitation/labels.ts'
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
import { type Words, wordsBelowTitle } from './pasted-words.ts'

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
      {...(name !== 'title' && { limit: 10_000, rows: Math.min(8, typed[name].split('\n').length + 1) })}
      onChange={(words) => agenda.correct(key, { [name]: { read: read[name], typed: words } })}
    />
  )
  return (
    <>
      {!item.twin && field('title', t('item.title'))}
      {field('text', t(kind === 'motion' ? 'paste.resolved' : 'item.text'))}
      {(kind === 'motion' || read.background + typed.background !== '') &&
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

/** Lines that are not resolved become background, so no answer drops words. */
function DoubtOnWording({ agenda, item }: Pick<RowProps, 'agenda' | 'item'>): JSX.Element | null {
  const { key, read, text, background } = item
  const below = wordsBelowTitle(read)
  const backgroundFor = (wording: string): string =>
    wording === read.title ? `${below}\n${read.background}`.trim() : read.background
  const isEdited = ![read.text, read.title, below].includes(text) || background !== backgroundFor(text)
  if (!below || isEdited) return null
  return (
    <Doubt
      question={t('paste.ask.title')}
      answers={[
        [read.title, t('paste.onlyTitle')],
        [below, t('paste.withoutTitle')],
        [read.text, t('paste.withTitle')],
      ]}
      value={agenda.corrections[key]?.text && text}
      onAnswer={(wording) =>
        agenda.correct(key, {
          text: { read: read.text, typed: wording },
          background: { read: read.background, typed: backgroundFor(wording) },
        })
      }
    />
  )
}

function Doubts({ agenda, item }: RowProps): JSX.Element {
  const { key, kind, asksOf } = item
  const { isSeveral } = agenda.corrections[key] ?? {}
  return (
    <>
      {kind === 'motion' && !asksOf && <DoubtOnWording agenda={agenda} item={item} />}
      {asksOf && (
        <Doubt
          question={t(`paste.ask.${asksOf}`)}
          answers={[
            [false, t(`paste.one.${asksOf}`)],
            [true, t(`paste.several.${asksOf}`)],
          ]}
          value={isSeveral}
          isRequired={asksOf === 'motion'}
          onAnswer={(answer) => agenda.correct(key, { isSeveral: answer })}
        />
      )}
    </>
  )
}

/** Such as "Motion · two thirds". */
function summaryOf({ item, majorities }: RowProps): string {
  const needed = majorities[item.majority]
  return [item.kind !== 'other' && t(`kind.${item.kind}`), needed && shareName(needed)]
    .filter(Boolean)
    .join(' · ')
}

const mayHaveNames = ({ kind, title, text, background }: PastedItem): boolean =>
  kind === 'election' ? /: \p{Lu}/u.test(`${title}\n${text}`) : background.split('\n').some(namesMover)

export function PastedRow(
  props: RowProps & { label: string; isChosen: boolean; onChoose: () => void },
): JSX.Element {
  const { item, label, isChosen, onChoose, fixedKind } = props
  const { title, text, background, kind, number } = item
  return (
    <li class={isChosen ? 'chosen' : ''} data-level={item.level}>
      <button type="button" class="list-line" aria-expanded={isChosen} onClick={onChoose}>
        <span class="list-number">{label}</span> <bdi>{title}</bdi>{' '}
        <small>{fixedKind ?? summaryOf(props)}</small>
      </button>
      {number !== null && !isSameNumber(number, label) && (
        <p class="hint">{t('paste.otherNumber', { number })}</p>
      )}
      {isChosen ? (
        <>
          <WordFields {...props} />
          <Controls {...props} />
        </>
      ) : (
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
      )}
      {mayHaveNames(item) && <p class="hint">{t('paste.names')}</p>}
      <Doubts {...props} />
    </li>
  )
}
