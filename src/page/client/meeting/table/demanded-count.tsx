import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { answerIn, awaitsAnswer, type MajorityAnswer, withAnswer } from '../../forms/terms/asked-majority.ts'
import { leadToMajority } from '../../forms/terms/majority-question.tsx'
import { t } from '../../forms/terms/texts.ts'
import type { State } from '../../live/state.ts'
import { demandedResult } from '../desk/actions.ts'
import { aftermathOf } from '../desk/aftermath.ts'
import { GiveButton } from '../desk/buttons.tsx'
import { MajorityCheck } from '../desk/majority-check.tsx'

/** Opens the show of hands that replaces a declaration. */
export function DemandedCount({ state }: { state: State }): JSX.Element | null {
  const [answer, setAnswer] = useState<MajorityAnswer>()
  const demanded = demandedResult(state)
  const repeat = demanded && aftermathOf(state, demanded).repeat
  if (repeat?.kind !== 'motion') return null
  const terms = withAnswer(state, { ...repeat, manner: 'hands' }, answer ?? answerIn(repeat))
  return (
    <>
      <MajorityCheck state={state} terms={terms} onAnswer={setAnswer} />
      {awaitsAnswer(state, terms) ? (
        <button type="button" class="slim" onClick={leadToMajority}>
          {t('do.holdCount')}
        </button>
      ) : (
        <GiveButton state={state} command={{ type: 'newpoll', ...terms }} says={t('do.holdCount')} />
      )}
    </>
  )
}
