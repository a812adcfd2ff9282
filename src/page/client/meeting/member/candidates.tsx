import type { JSX } from 'preact'
import { candidatesLeft } from '../../../../meeting/parts/agenda/on-ballot.ts'
import { hasDeclinedSeat } from '../../live/assembly/candidates.ts'
import type { Item } from '../../live/assembly/items.ts'
import type { State } from '../../live/state.ts'
import { Link } from '../../ballot/step.tsx'
import { useGive } from '../../live/send.ts'
import type { Open } from './sheets.ts'
import { t } from '../../proceedings/texts.ts'

type ItemProps = { item: Item; state: State }

/** Whether somebody can still stand for election on an item, or withdraw. */
export function takesNames(item: Item, { meeting, poll }: State): boolean {
  const { id, kind, proposed, state: its, outcome } = item
  const isFilled = outcome?.verdict === 'elected' && !hasDeclinedSeat(item)
  const isOver = its === 'done' || its === 'withdrawn' || proposed || poll?.item === id || isFilled
  return kind === 'election' && !isOver && (meeting?.state === 'pending' || meeting?.state === 'open')
}

export const candidacyOf = ({ candidates }: Item, { you }: State): Item['candidates'][number] | undefined =>
  candidates.find(({ user }) => user !== null && user === you?.id)

/** An election's candidates, and the nominees who have not answered. */
export function Candidates({ item, state }: ItemProps): JSX.Element {
  const own = candidacyOf(item, state)
  const candidates = item.candidates.filter(({ accepts }) => accepts !== false)
  if (candidates.length === 0) return <p class="hint">{t('names.nobody')}</p>
  return (
    <ul class="entries" aria-label={t('names.title')}>
      {candidates.map((one) => (
        <li key={one.name} class="spread">
          <bdi>{one.name}</bdi>{' '}
          {!one.stands ? (
            <span class="badge plain">{t('names.silent')}</span>
          ) : (
            one === own && <span class="badge">{t('names.youStand')}</span>
          )}
        </li>
      ))}
    </ul>
  )
}

/** Withdrawing and nominating, and with `offersStand` standing too. */
export function CandidacyLinks({
  item,
  state,
  open,
  offersStand,
}: ItemProps & { open: Open; offersStand: boolean }): JSX.Element {
  const give = useGive(state)
  const own = candidacyOf(item, state)
  const say = (accept: boolean) => (): void => give({ type: 'stand', item: item.id, accept })?.()
  return (
    <>
      {!own && !item.closed && offersStand && <Link onPress={say(true)}>{t('names.stand')}</Link>}
      {own?.stands && candidatesLeft(item).includes(own) && (
        <Link onPress={say(false)}>{t('names.withdraw')}</Link>
      )}
      {!item.closed && (
        <Link onPress={() => open({ type: 'nominate', item: item.id })}>{t('names.nominate')}</Link>
      )}
    </>
  )
}

/** Asks a nominee whether they accept. */
export function OwnNominations({ state }: { state: State }): JSX.Element {
  const give = useGive(state)
  const asking = state.agenda.filter(
    (item) => takesNames(item, state) && candidacyOf(item, state)?.stands === false,
  )
  return (
    <>
      {asking.map(({ id, title }) => (
        <div key={id} class="notice">
          <p class="strong whole" dir="auto">
            {t('names.nominated', { title })}
          </p>
          {[true, false].map((accept) => {
            const answer = give({ type: 'stand', item: id, accept })
            return (
              <button
                key={String(accept)}
                type="button"
                class={accept ? 'slim main' : 'slim'}
                aria-disabled={!answer}
                onClick={() => answer?.()}
              >
                {t(accept ? 'names.accept' : 'names.decline')}
              </button>
            )
          })}
        </div>
      ))}
    </>
  )
}
