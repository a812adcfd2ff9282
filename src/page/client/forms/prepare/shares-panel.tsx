import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { inShares, millionths, typedWeight } from '../../../../counting/shares.ts'
import { nameSearch } from '../../../../edge/text/search-text.ts'
import type { Found } from '../../live/assembly/protocol.ts'
import { useTools } from '../../live/hooks.ts'
import { TextField } from '../rules/fields.tsx'
import { Panel, type PanelProps } from './panel.tsx'
import { t } from '../rules/texts.ts'
import { useSend } from '../../live/send.ts'

/** The server finds, and takes, this many at a time. */
const pageSize = 100
const askAfterMs = 200

/** A weight as it is typed: with the reader's decimal mark, and none between thousands. */
const asTyped = (weight: string): string => weight.replace('.', t.number(1.5).charAt(1))

/** Each member's shares. After the opening they can only be read. */
export function SharesPanel({ state, onClose }: PanelProps): JSX.Element {
  const { client } = useTools()
  const { assembly, members, phase } = state
  const isFixed = state.meeting?.state !== 'pending' || assembly?.forecast === false
  const [search, setSearch] = useState('')
  const [typed, type] = useState<ReadonlyMap<number, { name: string; text: string }>>(new Map())
  const [isChecked, setChecked] = useState(false)
  const { send, isBusy } = useSend(state, onClose)
  // The organiser may have imported other weights since the voting list was read.
  useEffect(() => {
    if (!isFixed) client.give({ type: 'census' })
  }, [])
  useEffect(() => {
    if (phase.type !== 'in') return
    const timer = setTimeout(() => client.askMembers(search), askAfterMs)
    return () => clearTimeout(timer)
  }, [search, assembly, phase.type])
  const known: Found['people'] = Array.from(members.people.values())
  const fits = nameSearch(search)
  const listed = known
    .filter(({ name, weight }) => weight !== undefined && fits(name))
    .sort((one, other) => one.name.localeCompare(other.name, t.language, { numeric: true }))
    .slice(0, pageSize)
  const faulty = Array.from(typed.values()).flatMap(({ name, text }) => (typedWeight(text) ? [] : [name]))
  const total = known.reduce(
    (sum, { id, weight = '0' }) => {
      const changed = isFixed ? null : typedWeight(typed.get(id)?.text ?? '')
      return changed === null ? sum : sum + millionths(changed) - millionths(weight)
    },
    millionths(assembly?.shares?.entitled ?? '0'),
  )
  const store = (): void => {
    setChecked(true)
    if (faulty.length > 0) return
    const weights = Array.from(typed, ([user, { text }]) => ({ user, weight: text }))
    const pages = Array.from({ length: Math.ceil(weights.length / pageSize) }, (_, n) => n * pageSize)
    send(
      ...pages.map((from) => ({ type: 'weights' as const, weights: weights.slice(from, from + pageSize) })),
    )
  }
  const save = { label: t('shares.save'), disabled: isBusy, onPress: store }
  return (
    <Panel title={t('shares')} onClose={onClose} {...(!isFixed && { save })}>
      <p class="hint">
        {t('shares.total', { shares: t.number(inShares(total)) })}{' '}
        {t(isFixed ? 'shares.areFixed' : 'shares.about')}
      </p>
      {isChecked && faulty.length > 0 && (
        <p class="fault" role="alert" ref={(alert) => alert?.scrollIntoView({ block: 'nearest' })}>
          {t('shares.fault', { names: t.list(faulty) })}
        </p>
      )}
      {members.isPart && <TextField label={t('shares.search')} value={search} onChange={setSearch} />}
      <div class="prepare-shares">
        {listed.map(({ id, name, weight = '' }) => (
          <label key={id}>
            <bdi>{name}</bdi>
            <input
              inputMode="decimal"
              autocomplete="off"
              readOnly={isFixed}
              aria-invalid={isChecked && typedWeight(typed.get(id)?.text ?? weight) === null}
              value={(isFixed ? undefined : typed.get(id)?.text) ?? asTyped(weight)}
              onFocus={({ currentTarget }) => currentTarget.select()}
              onInput={({ currentTarget }) => {
                setChecked(false)
                type(new Map(typed).set(id, { name, text: currentTarget.value }))
              }}
            />
          </label>
        ))}
      </div>
    </Panel>
  )
}
