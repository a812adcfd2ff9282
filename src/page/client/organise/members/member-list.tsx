import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import { isInvited, type Member } from '../../../../association/members/match.ts'
import { addressOf, useLoaded } from '../api.ts'
import { Fault } from '../controls.tsx'
import { dayOf } from '../when.ts'
import { t } from './texts.ts'

/** `today` is the day in the association's zone. */
type Props = {
  today: string
  onEdit: (member: Member | null, hasWeights: boolean) => void
  children: ComponentChildren
}

/** The members, a page at a time. `children` stand beside its buttons. */
export function MemberList({ today, onEdit, children }: Props): JSX.Element {
  const [search, setSearch] = useState('')
  const [starts, setStarts] = useState<readonly number[]>([])
  const from = starts.at(-1) ?? 0
  const { data, fault, isLoading } = useLoaded(
    `/members?${new URLSearchParams({ search, from: String(from), order: 'last' }).toString()}`,
  )
  const { members = [], found = 0, hasWeights = false } = data ?? {}
  const to = from + members.length
  return (
    <>
      <div class="row">
        {children}
        <button type="button" onClick={() => onEdit(null, hasWeights)}>
          {t('addOne')}
        </button>
        <a class="button" href={addressOf('/members.csv')} download="">
          {t('download')}
        </a>
      </div>
      <input
        type="search"
        aria-label={t('search')}
        placeholder={t('search')}
        maxLength={200}
        value={search}
        onInput={(event) => {
          setSearch(event.currentTarget.value)
          setStarts([])
        }}
      />
      <Fault>{fault}</Fault>
      {data && found === 0 && <p>{t('nobodyFound')}</p>}
      <ul class="card rows members" aria-busy={isLoading}>
        {members.map((member) => (
          <li key={member.id}>
            <button type="button" class="link" dir="auto" onClick={() => onEdit(member, hasWeights)}>
              {member.name}
            </button>
            <span class="hint">
              {[
                member.number,
                member.email ?? (!member.account && t('noAddress')),
                member.account !== member.name && member.account,
                member.groups,
                hasWeights && t('votes', { weight: Number(member.weight) }),
              ]
                .filter(Boolean)
                .join(' · ')}
            </span>
            {member.left !== null && member.left < today ? (
              <span class="pill">{t('leftOn', { day: dayOf(member.left) })}</span>
            ) : (
              !member.entitled && <span class="pill">{t(isInvited(member) ? 'noVote' : 'notInvited')}</span>
            )}
          </li>
        ))}
      </ul>
      {found > members.length && (
        <div class="row">
          <button type="button" disabled={from === 0} onClick={() => setStarts(starts.slice(0, -1))}>
            {t('earlier')}
          </button>
          <span>{t('range', { from: from + 1, to, found })}</span>
          <button type="button" disabled={to >= found} onClick={() => setStarts([...starts, to])}>
            {t('later')}
          </button>
        </div>
      )}
    </>
  )
}
