import type { JSX } from 'preact'
import { subItemsOf } from '../../../../meeting/parts/agenda/tree.ts'
import { Tick } from '../../forms/choice-fields.tsx'
import { t } from '../../forms/terms/texts.ts'
import type { Item } from '../../live/assembly/items.ts'
import type { State } from '../../live/state.ts'
import { ItemLine } from '../../proceedings/items.tsx'
import { unopposedOffices } from './actions.ts'
import { type Change, GiveButton } from './buttons.tsx'
import { nameOf } from './order.ts'
import { namesIn } from '../../../../meeting/parts/agenda/on-ballot.ts'
import { unaskedWinners } from './winners.ts'

type OfficeListProps = { state: State; heading: Item; onChange: Change }

/** The sub-items of an item with offices. Those that one press can elect have a tick. */
export function OfficeList({ state, heading, onChange }: OfficeListProps): JSX.Element {
  const { agenda, unticked = [] } = state
  const unopposed = unopposedOffices(state, heading)
  const items = subItemsOf(agenda, heading.id).filter(({ label }) => label !== '')
  const tick = (office: number, isOn: boolean): void =>
    onChange({ unticked: isOn ? unticked.filter((id) => id !== office) : [...unticked, office] })
  return (
    <>
      <UnaskedWinners state={state} items={items} />
      <ol class="entries desk-offices">
        {items.map((item) => (
          <li key={item.id}>
            {unopposed.has(item) ? (
              <Tick
                value={!unticked.includes(item.id)}
                onChange={(isOn) => tick(item.id, isOn)}
                label={
                  <span>
                    <bdi>{nameOf(item)}</bdi> <b dir="auto">{t.list(namesIn(item))}</b>
                  </span>
                }
              />
            ) : (
              <ItemLine agenda={agenda} item={item} withCandidates />
            )}
          </li>
        ))}
      </ol>
    </>
  )
}

type AnswerProps = { state: State; item: number; name: string; accepts: boolean }

export function AnswerButton({ state, item, name, accepts }: AnswerProps): JSX.Element {
  const says = t(accepts ? 'accept.yes' : 'accept.no')
  return (
    <GiveButton
      state={state}
      command={{ type: 'accept', item, name, accepts }}
      says={says}
      label={`${says}: ${name}`}
    />
  )
}

/** Names each whom these items have elected, and whose answer is not recorded. */
export function UnaskedWinners({
  state,
  items,
}: {
  state: State
  items: readonly Item[]
}): JSX.Element | null {
  const winners = unaskedWinners(items)
  if (winners.length === 0) return null
  return (
    <section aria-labelledby="desk-unasked">
      <h3 id="desk-unasked">{t('accept.unrecorded')}</h3>
      <ul class="rows desk-rows">
        {winners.map(({ item, name }) => (
          <li key={`${item.id} ${name}`}>
            <span dir="auto">
              {name} <small>{nameOf(item)}</small>
            </span>
            <AnswerButton state={state} item={item.id} name={name} accepts />
            <AnswerButton state={state} item={item.id} name={name} accepts={false} />
          </li>
        ))}
      </ul>
    </section>
  )
}
