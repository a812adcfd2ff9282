// What the first screen has about a member's own motions and amendments.

import type { JSX } from 'preact'
import { shownTitle } from '../../ballot/shown-title.ts'
import { Link } from '../../ballot/step.tsx'
import type { Item } from '../../live/assembly/items.ts'
import { useTools } from '../../live/hooks.ts'
import type { State } from '../../live/state.ts'
import { takesAmendments } from '../../proceedings/items.tsx'
import { t } from '../../proceedings/texts.ts'
import { canMove, motionDeadline } from './motions.ts'
import { s } from './sheet-texts.ts'
import type { Open } from './sheets.ts'

export function OwnProposals({ items }: { items: readonly Item[] }): JSX.Element {
  const { client } = useTools()
  return (
    <>
      {items.map((item) => (
        <p key={item.id} dir="auto">
          {s('motion.waits', { title: shownTitle(item) })}{' '}
          <Link onPress={() => client.give({ type: 'unpropose', item: item.id })}>{t('names.withdraw')}</Link>
        </p>
      ))}
    </>
  )
}

export function WaysToMove({ state, open }: { state: State; open: Open }): JSX.Element {
  const { language } = useTools()
  const deadline = motionDeadline(state, language)
  return (
    <>
      {deadline !== '' && <p>{deadline}</p>}
      {canMove(state) && (
        <button type="button" onClick={() => open({ type: 'motion' })}>
          {s('motion.title')}
        </button>
      )}
      {!state.isGuest && state.agenda.some((item) => takesAmendments(item, state)) && (
        <button type="button" onClick={() => open({ type: 'amendAny' })}>
          {t('amend.title')}
        </button>
      )}
    </>
  )
}
