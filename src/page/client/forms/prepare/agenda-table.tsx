import type { JSX } from 'preact'
import { shownTitle } from '../../ballot/shown-title.ts'
import { useCallback } from 'preact/hooks'
import { isSecretBallot } from '../../../../meeting/voting/data.ts'
import { majorityFor } from '../../../../meeting/voting/needed.ts'
import { isRanked } from '../../../../meeting/voting/ranks.ts'
import { Down, Up } from '../../kit/icons.tsx'
import { memo } from '../../kit/memo.ts'
import { Changes } from '../../kit/changes.tsx'
import { droppedAs, indentOf, type Item } from '../../live/assembly/items.ts'
import type { Assembly } from '../../live/assembly/protocol.ts'
import { isHeadingOfOffices } from './offices.ts'
import { proposedTerms } from '../terms/contested.ts'
import { termsOf } from '../terms/terms.ts'
import { useTools } from '../../live/hooks.ts'
import type { Draft } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { hasVote } from './kinds.ts'
import { shareName } from '../rules/rules-words.ts'
import { t } from '../rules/texts.ts'
import { relationOf } from '../../../../meeting/parts/agenda/standing/relations.ts'
import type { Relation } from '../../../../meeting/parts/agenda/data.ts'
import { isLeftToChair } from '../terms/asked-majority.ts'

type RowProps = {
  item: Item
  indent: string
  relation: Relation
  /** What its vote needs, in words. It is no object, so that a row is drawn again only when it changes. */
  needs: string
  /** Its text and its question, while a copy waits to be checked. */
  wording: string
  isSecret: boolean
  barred: number
  isFirst: boolean
  isLast: boolean
  onEdit: (item: number) => void
  onMove: (item: number, by: -1 | 1) => void
}

function needsOf(
  { kind = 'plain', majority = null, election, ...draft }: Draft,
  { rules }: Assembly,
): string {
  if (kind === 'plain') return ''
  if (isRanked(election?.method)) return t('table.ranked')
  const found = majorityFor(rules, { ...draft, kind, majority, ...(election && { election }) })
  return found ? shareName(found) : found === null ? t('table.most') : t('table.unknown')
}

function termsInRow(state: State, item: Item): Pick<RowProps, 'isSecret' | 'barred' | 'needs'> {
  if (isHeadingOfOffices(state.agenda, item)) return { isSecret: false, barred: 0, needs: '' }
  const { assembly } = state
  const terms = termsOf(item, state)
  return {
    isSecret: isSecretBallot(proposedTerms(terms, item, state)),
    barred: terms.barred?.length ?? 0,
    needs: assembly && hasVote(item) && !isLeftToChair(state, item) ? needsOf(terms, assembly) : '',
  }
}

const Row = memo(function Row({
  item,
  indent,
  relation,
  needs,
  wording,
  isSecret,
  barred,
  isFirst,
  isLast,
  onEdit,
  onMove,
}: RowProps): JSX.Element {
  const { id, kind, state } = item
  const title = item.places ? shownTitle(item) : item.title
  const standing = item.candidates.filter(({ stands }) => stands).length
  const move = (by: -1 | 1, isEnd: boolean): JSX.Element => (
    <button
      type="button"
      class="bare"
      aria-label={t(by < 0 ? 'table.up' : 'table.down', { title })}
      aria-disabled={isEnd}
      onClick={({ currentTarget }) => {
        if (isEnd) return
        currentTarget.focus()
        onMove(id, by)
      }}
    >
      {by < 0 ? <Up /> : <Down />}
    </button>
  )
  return (
    <tr class={indent}>
      <th scope="row">
        <button type="button" id={`edit-item-${id}`} onClick={() => onEdit(id)}>
          {item.label} <bdi>{title}</bdi>
        </button>
        {wording && (
          <p class="hint prepare-wording" dir="auto">
            {item.kind === 'amendment' && item.original ? (
              <Changes before={item.original} after={item.text} numbers={item.numbers} />
            ) : (
              wording
            )}
          </p>
        )}
      </th>
      <td>
        {state === 'withdrawn' || state === 'postponed'
          ? t(`state.${droppedAs(item)}`)
          : kind === 'election'
            ? t('table.election', { seats: item.seats ?? 1, n: standing })
            : kind !== 'other' && t(relation === 'independent' ? `kind.${kind}` : `relation.${relation}`)}
      </td>
      <td class={needs === t('table.unknown') ? 'fault' : ''}>{needs}</td>
      <td>{isSecret && t('table.isSecret')}</td>
      <td>{barred > 0 && t('table.areBarred', { n: barred })}</td>
      <td>
        {move(-1, isFirst)}
        {move(1, isLast)}
      </td>
    </tr>
  )
})

const wordingOf = ({ title, text, draft }: Item): string =>
  [...new Set([text, draft?.['question']])]
    .filter((one) => typeof one === 'string' && one !== '' && one !== title)
    .join('\n')

const isListed = ({ proposed }: Item): boolean => !proposed

/** The agenda with what each vote will be like. An item takes all under it along when it is moved. */
export function AgendaTable({ state, onEdit }: { state: State; onEdit: RowProps['onEdit'] }): JSX.Element {
  const { client } = useTools()
  const items = state.agenda.filter(isListed)
  const onMove = useCallback<RowProps['onMove']>((id, by) => {
    const { agenda, phase } = client.state
    const parent = agenda.find((one) => one.id === id)?.parent
    const like = agenda.filter((one) => isListed(one) && one.parent === parent)
    const at = like.findIndex((one) => one.id === id)
    if (phase.type === 'in')
      client.give({ type: 'item', item: id, before: like[at + (by < 0 ? -1 : 2)]?.id ?? null })
  }, [])
  const siblings = new Map<number | null, { first: Item; last: Item }>()
  for (const item of items)
    siblings.set(item.parent, { first: siblings.get(item.parent)?.first ?? item, last: item })
  return (
    <table class="prepare-table" aria-label={t('agenda')}>
      <thead class="hidden">
        <tr>
          {(['item.title', 'item.kind', 'table.majority', 'table.secret', 'table.barred'] as const).map(
            (key) => (
              <th key={key} scope="col">
                {t(key)}
              </th>
            ),
          )}
          <th scope="col">{t('table.order')}</th>
        </tr>
      </thead>
      <tbody class="rows">
        {items.map((item) => (
          <Row
            key={item.id}
            {...{ item, onEdit, onMove }}
            indent={indentOf(items, item)}
            relation={relationOf(items, item)}
            wording={state.details.unseen?.includes('agenda') ? wordingOf(item) : ''}
            {...termsInRow(state, item)}
            isFirst={siblings.get(item.parent)?.first === item}
            isLast={siblings.get(item.parent)?.last === item}
          />
        ))}
      </tbody>
    </table>
  )
}
