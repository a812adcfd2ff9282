import type { JSX } from 'preact'
import english from '../../../../texts/en/figures.json' with { type: 'json' }
import { stoppedFigures } from '../../../../meeting/documents/warnings/stopped-figures.ts'
import { BoxAhead } from '../../forms/box-ahead.tsx'
import { catalogue } from '../../kit/texts.ts'
import type { State } from '../../live/state.ts'
import type { Action } from './actions.ts'

const figureTexts = catalogue(english)

function StopBox({ state: { poll, hall } }: { state: State }): JSX.Element | null {
  if (!poll?.number) return null
  if (hall.papercount?.poll === poll.id && hall.papercount.count)
    return <BoxAhead lead="box.stopped" when="unrepeated" />
  if (!poll.tally?.some((votes) => votes > 0)) return null
  return (
    <BoxAhead
      lead="box.stoppedAt"
      when="unrepeated"
      values={{ figures: stoppedFigures(poll, poll.tally, figureTexts) }}
    />
  )
}

type Props = Readonly<{ action: Action; state: State; stands: boolean }>

/** The box that one of the desk's actions will give, if any. `stands`: a vote is repeated, and not annulled. */
export function ActionBox({ action: { says, annuls }, state, stands }: Props): JSX.Element | null {
  if (stands) return <BoxAhead lead="box.reversed" when="otherOutcome" />
  if (annuls && !('isMistyped' in annuls)) return <BoxAhead lead="box.annulled" when="unrepeated" />
  if (says === 'do.reopen') return <BoxAhead lead="always.reopened" />
  return says === 'do.abort' ? <StopBox state={state} /> : null
}
