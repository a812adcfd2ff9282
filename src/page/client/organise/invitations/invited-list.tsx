import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { type Group, type Invited, listedAtOnce } from '../../../../association/invitations/data.ts'
import { addressOf, call, inNewTab, useAction } from '../api.ts'
import { Asking, Fault, SecretField } from '../controls.tsx'
import { momentOf } from '../when.ts'
import { GroupChoice } from './group-choice.tsx'
import { Ways } from './period.tsx'
import { type ListProps, SendButton } from './send-button.tsx'
import { t } from './texts.ts'

export type Search = Readonly<{ group: Group; search: string; from: number }>

/** `layout` is the query for letters. */
type Props = ListProps & {
  layout: string
  isLoading: boolean
  search: Search
  onSearch: (search: Search) => void
}

/** Who was sent a link and who has used it, a page at a time. */
export function InvitedList({ isLoading, search, onSearch, ...props }: Props): JSX.Element {
  const { counts, convening, found, invited } = props.list
  const [opened, open] = useState<{ row: Invited; place: number; search: Search } | null>(null)
  // Showing a link can take its member out of the chosen group. Their row stays until another list is asked for.
  const isDropped = opened?.search === search && invited.every(({ id }) => id !== opened.row.id)
  const rows = isDropped
    ? [...invited.slice(0, opened.place), opened.row, ...invited.slice(opened.place)]
    : invited
  const { from } = search
  const to = from + invited.length
  return (
    <section class="card stack">
      <h3>{t('list')}</h3>
      {convening && <Ways convening={convening} />}
      <p>{t('list.used', { used: counts.used, all: counts.all })}</p>
      <div class="pair">
        <input
          type="search"
          aria-label={t('list.search')}
          placeholder={t('list.search')}
          maxLength={200}
          value={search.search}
          onInput={(event) => onSearch({ ...search, search: event.currentTarget.value, from: 0 })}
        />
        <GroupChoice
          label={t('list.show')}
          group={search.group}
          counts={counts}
          onChoose={(group) => onSearch({ ...search, group, from: 0 })}
        />
      </div>
      {found === 0 && !isDropped && <p>{t('list.nobody')}</p>}
      <ul class="rows invited" aria-busy={isLoading}>
        {rows.map((one, place) => (
          <li key={one.id}>
            <button
              type="button"
              aria-expanded={one.id === opened?.row.id}
              onClick={() => open(one.id === opened?.row.id ? null : { row: one, place, search })}
            >
              <span>
                <bdi>{one.name}</bdi>
                <span class="hint">
                  {[one.number, one.email ?? t('list.noAddress')].filter(Boolean).join(' · ')}
                </span>
              </span>
              <span class={`progress ${one.progress}`}>{t('progress', { progress: one.progress })}</span>
            </button>
            {one.refusal && <p class="hint">{t('answer', { answer: one.refusal })}</p>}
            {one.id === opened?.row.id && <OneLink {...props} invited={one} />}
          </li>
        ))}
      </ul>
      {(from > 0 || to < found) && (
        <div class="row">
          <button
            type="button"
            disabled={from === 0}
            onClick={() => onSearch({ ...search, from: from - listedAtOnce })}
          >
            {t('list.earlier')}
          </button>
          <span>{t('list.range', { from: from + 1, to, found })}</span>
          <button
            type="button"
            disabled={to >= found}
            onClick={() => onSearch({ ...search, from: from + listedAtOnce })}
          >
            {t('list.later')}
          </button>
        </div>
      )}
    </section>
  )
}

function OneLink({
  invited,
  layout,
  ...props
}: ListProps & { invited: Invited; layout: string }): JSX.Element {
  const { path, list, onChange } = props
  const { id: member, name, email, progress, deliveries } = invited
  const action = useAction(t)
  const [link, setLink] = useState<string | null>(null)
  const canMail = email !== null && list.server !== null
  const [everywhere, setEverywhere] = useState(canMail)
  const [outcome, setOutcome] = useState<string | null>(null)
  const show = async (): Promise<void> => {
    const shown = await call('POST', `${path}/link`, { member })
    // The list grows by this delivery, which would later push the link's buttons out of the window.
    await onChange()
    setLink(shown.link)
  }
  const replace = async (): Promise<void> => {
    const { unsent } = await call('POST', `${path}/replace`, { member, everywhere })
    setLink(null)
    const ofAll = unsent.length === 0 ? t('one.allSent') : t('one.unsent', { titles: unsent.join(' · ') })
    setOutcome(everywhere ? ofAll : t('one.replaced'))
    await onChange()
  }
  return (
    <div class="stack">
      {deliveries.map(({ at, way, address }) => (
        <p key={at + way} class="hint">
          {[momentOf(at), t('way', { way }), address].filter(Boolean).join(' · ')}
        </p>
      ))}
      {outcome !== null && (everywhere || progress === 'none') && <p role="status">{outcome}</p>}
      <div class="row">
        {canMail && (
          <SendButton
            {...props}
            whom={{ member, isMinutes: list.isOver }}
            label={t('one.send')}
            action={action}
          />
        )}
        {!list.isOver && !list.mailsOnly && (
          <a class="button" {...inNewTab} href={addressOf(`${path}/letters?member=${member}&${layout}`)}>
            {t('one.print')}
          </a>
        )}
        {!list.mailsOnly && (
          <button type="button" onClick={() => action.run(show)}>
            {t('one.show')}
          </button>
        )}
        <Asking
          label={t('one.replace')}
          title={t('one.replaceTitle', { name })}
          yes={t('one.replace')}
          onYes={replace}
        >
          <p>{t('one.replaceAbout')}</p>
          <label class="tick">
            <input
              type="checkbox"
              checked={everywhere}
              onChange={(event) => setEverywhere(event.currentTarget.checked)}
            />
            {t(canMail ? 'one.everywhereMailed' : 'one.everywhere')}
          </label>
        </Asking>
      </div>
      <Fault>{action.fault}</Fault>
      {link !== null && <SecretField label={t('one.link', { name })} value={link} isLink />}
    </div>
  )
}
