import type { JSX } from 'preact'
import type { Assembly } from '../../live/assembly/protocol.ts'
import { Candidates } from '../prepare/index.ts'
import { isChair, type State } from '../../live/state.ts'
import { ArrivalStep } from './arrival-step.tsx'
import type { Change } from './buttons.tsx'
import { DividingStep } from './dividing-step.tsx'
import { EndStep } from './end-step.tsx'
import { Wording } from './heading.tsx'
import { AmendedStep, AmendingStep, ItemHeading, ItemStep } from './item-step.tsx'
import type { Phase } from './phase.ts'
import { ResultStep } from './result-step.tsx'
import { candidatesLeft } from '../../../../meeting/parts/agenda/on-ballot.ts'
import { OvertakenStep } from './overtaken-step.tsx'
import { ReviewStep } from './review-step.tsx'
import { SilenceStep } from './silence-step.tsx'
import { VotingStep } from './voting-step.tsx'
import { AskHowInvited, lacksInvitation } from './uninvited.tsx'
import { useConvening } from '../prepare/convened-panel.tsx'
import { officesUnder } from '../../../../meeting/parts/agenda/offices.ts'
import type { Item } from '../../live/assembly/items.ts'
import { takesOwnNames } from '../../proceedings/items.tsx'
import { OfficeList } from './offices.tsx'

type MiddleProps = {
  state: State
  assembly: Assembly
  phase: Phase
  onChange: Change
  onCheckIn: () => void
  onConvening: () => void
}

/** The view of each phase. */
export function Middle({
  state,
  assembly,
  phase,
  onChange,
  onCheckIn,
  onConvening,
}: MiddleProps): JSX.Element {
  const mayFinish = phase.type === 'end' && isChair(state)
  const sent = useConvening(mayFinish)
  const isUninvited = mayFinish && lacksInvitation(state, sent)
  const officesOf = (item: Item): JSX.Element | null =>
    item.state === 'now' && officesUnder(state.agenda, item).length > 0 ? (
      <OfficeList state={state} heading={item} onChange={onChange} />
    ) : null
  switch (phase.type) {
    case 'prepare':
    case 'arrival':
    case 'between':
    case 'adjourned':
      return <ArrivalStep state={state} assembly={assembly} onCheckIn={onCheckIn} />
    case 'item':
    case 'amendment':
    case 'picked':
      return <ItemStep state={state} item={phase.item} subItems={officesOf(phase.item)} />
    case 'nominations':
      return (
        <>
          <ItemHeading state={state} item={phase.item} />
          {officesOf(phase.item)}
          {takesOwnNames(state.agenda, phase.item) && (
            <Candidates item={{ ...phase.item, candidates: candidatesLeft(phase.item) }} state={state} />
          )}
          <Wording item={phase.item} />
        </>
      )
    case 'amending':
      return <AmendingStep {...phase} onChange={onChange} />
    case 'dividing':
      return <DividingStep {...phase} state={state} onChange={onChange} />
    case 'amended':
      return <AmendedStep {...phase} onChange={onChange} />
    case 'overtaken':
      return <OvertakenStep {...phase} state={state} onChange={onChange} />
    case 'review':
      return <ReviewStep state={state} item={phase.item} review={phase.review} onChange={onChange} />
    case 'silent':
      return <SilenceStep {...phase} onMinutes={(adjournedAfter) => onChange({ adjournedAfter })} />
    case 'voting':
      return <VotingStep state={state} poll={phase.poll} />
    case 'result':
      return <ResultStep state={state} result={phase.result} onChange={onChange} />
    case 'end':
    case 'finished':
      return (
        <EndStep state={state}>
          {isUninvited && <AskHowInvited state={state} onState={onConvening} />}
        </EndStep>
      )
  }
}
