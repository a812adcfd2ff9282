import type { JSX } from 'preact'
import { areWordsTooLong, maxWords } from '../../../../meeting/voting/words.ts'
import { briefRecommendation } from '../../ballot/words.ts'
import { Tick } from '../../forms/choice-fields.tsx'
import { t } from '../../forms/terms/texts.ts'
import type { Draft } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { joinableItems } from './joint.ts'
import { itemWith, nameOf } from './order.ts'

type TicksProps = { state: State; terms: Draft; onChange: (items: number[]) => void }

/** Chooses the sub-items of a vote. The last one cannot be left out. */
export function JointTicks({ state, terms, onChange }: TicksProps): JSX.Element | null {
  const { items: chosen } = terms
  const parent = itemWith(state.agenda, terms.item)
  if (!chosen || !parent) return null
  const joinable = joinableItems(state, parent, terms.kind)
  const offered = state.agenda.filter((item) => chosen.includes(item.id) || joinable.includes(item))
  function tick(ticked: number, isOn: boolean): void {
    const ids = offered.map(({ id }) => id).filter((id) => (id === ticked ? isOn : chosen?.includes(id)))
    onChange(ids.length > 0 ? ids : [ticked])
  }
  return (
    <div role="group" aria-label={t('joint.items')}>
      {offered.map((item) => (
        <Tick
          key={item.id}
          value={chosen.includes(item.id)}
          onChange={(isOn) => tick(item.id, isOn)}
          label={
            <span>
              <bdi>{nameOf(item)}</bdi>
              {item.recommends && (
                <>
                  {' '}
                  <bdi class="hint">{briefRecommendation(item)}</bdi>
                </>
              )}
            </span>
          }
        />
      ))}
      {chosen.length === 0 && <p class="fault">{t('joint.empty')}</p>}
      {areWordsTooLong(terms) && <p class="fault">{t('fault.long', { max: maxWords })}</p>}
    </div>
  )
}
