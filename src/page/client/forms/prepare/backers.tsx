import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { List } from '../choice-fields.tsx'
import { TextField } from '../rules/fields.tsx'
import { t } from '../rules/texts.ts'
import type { Item } from '../../live/assembly/items.ts'
import { useSend } from '../../live/send.ts'
import type { State } from '../../live/state.ts'

const nobody = { proposer: '', seconder: '' }

/** Takes down who has proposed and seconded a nominee aloud. It begins with the newest. */
export function Backers({ state, item }: { state: State; item: Item }): JSX.Element | null {
  const [isOpen, unfold] = useState(false)
  const [chosen, choose] = useState<string | null>(null)
  const [typed, setTyped] = useState(nobody)
  const [recorded, setRecorded] = useState<string | null>(null)
  const { send, isBusy } = useSend(state, () => {
    setRecorded(chosen)
    setTyped(nobody)
    choose(null)
  })
  const nominee = item.candidates.find(({ name }) => name === chosen) ?? item.candidates.at(-1)
  if (!nominee) return null
  const { user, name } = nominee
  const isReady = !isBusy && `${typed.proposer}${typed.seconder}`.trim() !== ''
  const write = (names: Partial<typeof nobody>): void => {
    // A member may nominate another meanwhile.
    choose(name)
    setTyped({ ...typed, ...names })
  }
  const record = (): void => {
    if (isReady) send({ type: 'nominate', item: item.id, ...(user === null ? { name } : { user }), ...typed })
  }
  return (
    <details onToggle={({ currentTarget }) => unfold(currentTarget.open)}>
      <summary>{t('backers.title')}</summary>
      {isOpen && (
        <form
          class="prepare prepare-body"
          onSubmit={(event) => {
            event.preventDefault()
            record()
          }}
          // Going on to the next nominee, or to the vote, must not lose the names.
          onFocusOut={({ currentTarget, relatedTarget: next }) => {
            if (next instanceof Element && next.matches('button, input') && !currentTarget.contains(next))
              record()
          }}
        >
          <List
            label={t('backers.nominee')}
            value={name}
            options={item.candidates.map((one) => [one.name, one.name])}
            onChange={choose}
          />
          <div class="prepare-columns">
            <TextField
              label={t('backers.proposer')}
              value={typed.proposer}
              onChange={(proposer) => write({ proposer })}
            />
            <TextField
              label={t('item.seconder')}
              value={typed.seconder}
              onChange={(seconder) => write({ seconder })}
            />
          </div>
          <p class="row">
            <button aria-disabled={!isReady}>{t('backers.record')}</button>
            <span class="hint" role="status">
              {recorded !== null && t('backers.recorded', { name: recorded })}
            </span>
          </p>
        </form>
      )}
    </details>
  )
}
