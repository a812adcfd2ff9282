import { createContext, type JSX } from 'preact'
import { useContext } from 'preact/hooks'
import { countIn } from '../hall/duties.ts'
import { usePart } from '../use-part.ts'
import type { Poll } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { Tick } from '../../forms/choice-fields.tsx'
import { useApologies } from './apologies.ts'
import { Warning } from './heading.tsx'
import { t } from '../../forms/terms/texts.ts'

/** Tells the desk whether the form for the hall's count is open. */
export const CountWriting = createContext<(isWriting: boolean) => void>(() => undefined)

export function CheckIn({ state }: { state: State }): JSX.Element | null {
  const { part } = usePart('hall', true)
  const { apologies, hasFailed, storeApology } = useApologies(state.phase.type === 'in' ? 0 : null)
  function apologyButton(member: number): JSX.Element {
    const isSent = apologies?.some(({ id }) => id === member) ?? false
    return (
      <button
        type="button"
        class="link"
        aria-pressed={isSent}
        onClick={() => void storeApology(member, !isSent)}
      >
        {isSent && '✓ '}
        {t('hall.apologies')}
      </button>
    )
  }
  return (
    part && (
      <>
        {hasFailed && <Warning>{t('hall.apologiesFailed')}</Warning>}
        <part.Door state={state} besideAbsent={apologyButton} />
      </>
    )
  )
}

export function RoomList(props: { state: State; onClose: () => void }): JSX.Element | null {
  const { part } = usePart('hall', true)
  return part && <part.RoomList {...props} />
}

export function AtBooth({ state }: { state: State }): JSX.Element | null {
  const { part } = usePart('hall', state.hall.booth !== undefined)
  return part && <part.BoothQueue state={state} />
}

type FewProps = {
  names: readonly string[] | undefined
  areAgreed: boolean
  onAgree: (areAgreed: boolean) => void
}

/** A secret vote with few on paper starts only if the chair ticks that they know what that means. */
export const FewOnPaper = ({ names, areAgreed, onAgree }: FewProps): JSX.Element => (
  <Warning>
    <p>{names ? t('hall.few', { n: names.length, names: t.list(names) }) : t('hall.fewAll')}</p>
    <Tick value={areAgreed} onChange={onAgree} label={t('hall.fewAgree')} />
  </Warning>
)

/** The hall's part of the running vote. */
export function HallCount({ state, poll }: { state: State; poll: Poll }): JSX.Element | null {
  const told = countIn(state)
  const { part } = usePart('hall', told !== undefined)
  const onWriting = useContext(CountWriting)
  return told && part ? (
    <part.Counting key={poll.id} state={state} poll={poll} told={told} isAtDesk onWriting={onWriting} />
  ) : null
}
