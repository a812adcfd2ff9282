import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { isSameOffice, yearOf } from '../../../../association/members/seat-data.ts'
import { shortened } from '../../../../edge/text/shortened.ts'
import { maxNames } from '../../../../meeting/voting/marks.ts'
import { Tick } from '../../forms/choice-fields.tsx'
import { blankTerms, withKind, withSeats } from '../../forms/terms/terms.ts'
import { AskDialog } from '../../kit/dialog.tsx'
import type { Item } from '../../live/assembly/items.ts'
import type { State } from '../../live/state.ts'
import { call, common, DueCard, Fault, readDueSeats, seatText as t, useAction, useLoaded } from '../hooks.ts'

/** `when` is the meeting's time. */
type Props = { meeting: number; when: string; isToInvite: boolean; state: State }

const maxTitle = 200

/** Shows who is up for election at a general meeting, and puts those elections on its agenda. */
export function DueElections({ meeting, when, isToInvite, state }: Props): JSX.Element | null {
  const { data: due, fault } = useLoaded(`due ${when}`, () => readDueSeats(yearOf(when)))
  const action = useAction(t)
  const [replaces, setReplaces] = useState<readonly number[] | null>(null)
  const [isAdded, setAdded] = useState(false)
  if (!due?.elections.length) return <Fault>{fault}</Fault>
  const rules = state.assembly?.rules
  const wanted = due.elections.map(({ name, holders }) => ({
    name,
    title: shortened(t('due.election', { name }), maxTitle),
    seats: Math.min(holders.length, maxNames),
  }))
  const existing = state.agenda.filter(
    ({ kind, proposed, state }) => kind === 'election' && !proposed && state === 'planned',
  )
  const isFor = (item: Item, { name, title, seats }: (typeof wanted)[number]): boolean =>
    [name, title].some((one) => isSameOffice(one, item.title)) && (item.seats ?? 1) === seats
  const missing = wanted.filter((one) => !existing.some((item) => isFor(item, one)))
  const others = existing.filter((item) => !wanted.some((one) => isFor(item, one)))
  const add = (replaced: readonly number[]): void =>
    action.run(async () => {
      const elections = missing.map(({ title, seats }) => ({
        title,
        ...(seats > 1 && {
          draft: { ...withSeats(withKind(blankTerms(), 'election', rules), seats, rules) },
        }),
      }))
      await call('POST', `/meetings/${meeting}/elections`, { elections, replaces: replaced })
      setAdded(true)
    })
  const ask = (): void =>
    setReplaces(
      others.filter((item) => missing.some(({ title }) => title === item.title)).map(({ id }) => id),
    )
  return (
    <DueCard due={due}>
      {missing.length === 0 || isAdded ? (
        <p role="status">{t('due.added')}</p>
      ) : (
        isToInvite && (
          <button type="button" aria-busy={action.isBusy} onClick={others.length > 0 ? ask : () => add([])}>
            {t('due.add')}
          </button>
        )
      )}
      <Fault>{action.fault}</Fault>
      {replaces && (
        <AskDialog
          isHarmless
          title={t('due.replace')}
          yes={t('due.add')}
          no={common('cancel')}
          onYes={() => add(replaces)}
          onClose={() => setReplaces(null)}
        >
          <p>{t('due.replace.about')}</p>
          {others.map(({ id, label, title }) => (
            <Tick
              key={id}
              label={`${label} ${title}`}
              value={replaces.includes(id)}
              onChange={(isOn) =>
                setReplaces(isOn ? [...replaces, id] : replaces.filter((one) => one !== id))
              }
            />
          ))}
        </AskDialog>
      )}
    </DueCard>
  )
}
