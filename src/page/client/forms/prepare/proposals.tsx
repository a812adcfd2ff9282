import type { JSX } from 'preact'
import { shownTitle } from '../../ballot/shown-title.ts'
import { Changes } from '../../kit/changes.tsx'
import type { Item } from '../../live/assembly/items.ts'
import type { ItemPatch } from '../../live/assembly/protocol.ts'
import { useKept, useTools } from '../../live/hooks.ts'
import type { PreparedPolls } from '../../live/prepared.ts'
import type { State } from '../../live/state.ts'
import { isOvertaken } from '../../../../meeting/parts/agenda/standing/amended.ts'
import { wordingOf } from '../../../../meeting/parts/agenda/standing/wording.ts'
import { amendedMotion } from '../../../../meeting/parts/agenda/tree.ts'
import { nameOf } from '../../proceedings/items.tsx'
import { SameParagraph } from '../../proceedings/same-paragraph.tsx'
import { t } from '../rules/texts.ts'
import { shortened } from '../../../../edge/text/shortened.ts'

function Proposal({ state, item }: { state: State; item: Item }): JSX.Element {
  const { client } = useTools()
  const { agenda, phase } = state
  const { id, parent, text, background, original, numbers, mover } = item
  const title = shownTitle(item)
  function answer(patch: Pick<ItemPatch, 'state'>): void {
    if (phase.type === 'in') client.give({ type: 'item', item: id, ...patch })
  }
  return (
    <li>
      <div>
        <p class="hint">
          {parent === null
            ? t('proposals.item', { mover })
            : t('proposals.amendment', {
                mover,
                title: agenda.find((one) => one.id === parent)?.title ?? '',
              })}
        </p>
        {item.isMoverVoteless && <p class="fault">{t('proposals.voteless', { mover })}</p>}
        {original === undefined && <strong dir="auto">{title}</strong>}
        <p dir="auto">
          {original === undefined ? text : <Changes before={original} after={text} numbers={numbers} />}
        </p>
        <SameParagraph agenda={agenda} item={item} />
        {background && (
          <p class="hint" dir="auto">
            {background}
          </p>
        )}
      </div>
      <button
        type="button"
        aria-label={t('proposals.withdrawnTitle', { title })}
        onClick={() => answer({ state: 'withdrawn' })}
      >
        {t('proposals.withdrawn')}
      </button>
      <button
        type="button"
        onClick={() => answer({ state: 'planned' })}
        aria-label={t('proposals.plannedTitle', { title })}
      >
        {t('proposals.planned')}
      </button>
    </li>
  )
}

/** The items and amendments that members have proposed, and that wait for an answer. */
export function Proposals({ state }: { state: State }): JSX.Element | null {
  const waiting = state.agenda.filter(({ proposed }) => proposed)
  if (waiting.length === 0) return null
  return (
    <ul class="prepare-waiting" aria-label={t('proposals')}>
      {waiting.map((item) => (
        <Proposal key={item.id} state={state} item={item} />
      ))}
    </ul>
  )
}

/** Names the amendments whose paragraph an edit of their motion has changed. */
export function Overtaken({ state: { agenda, meeting } }: { state: State }): JSX.Element | null {
  const names = agenda.flatMap((item) => {
    const motion = agenda.find(({ id }) => id === amendedMotion(item))
    const isChanged = motion && item.state === 'planned' && isOvertaken(wordingOf(motion), item)
    return isChanged ? nameOf(item) : []
  })
  if (meeting?.state !== 'pending' || names.length === 0) return null
  return <p role="status">{t('overtaken', { n: names.length, names: t.list(names) })}</p>
}

const maxTitle = 200

/** Offers the polls that were prepared in this browser before the meeting had rules. */
export function KeptPolls({ state }: { state: State }): JSX.Element | null {
  const { client } = useTools()
  const [polls, keep] = useKept<PreparedPolls>('prepared', [])
  const waiting = polls.filter(({ held }) => !held)
  if (waiting.length === 0) return null
  const add = (): void => {
    if (state.phase.type !== 'in') return
    for (const { id: _, held: __, item: ___, ...draft } of waiting) {
      const title = shortened(draft.question, maxTitle)
      const kind = draft.kind === 'motion' || draft.kind === 'election' ? draft.kind : 'other'
      client.give({ type: 'item', title, kind, draft })
    }
    keep(polls.filter(({ held }) => held))
  }
  return (
    <ul class="prepare-waiting">
      <li>
        <div>{t('kept', { n: waiting.length })}</div>
        <button type="button" onClick={add}>
          {t('kept.add')}
        </button>
      </li>
    </ul>
  )
}
