// The parts of a decision that the list and the preview of the public result have in common.
import type { JSX } from 'preact'
import { unfoldedWording } from '../../../association/data.ts'
import type { WordedDecision } from '../../../secretariat/result-data.ts'
import { Warnings } from '../ballot/warnings.tsx'
import { t } from './texts.ts'

type Props = Readonly<{ decision: WordedDecision }>

export const Outcome = ({ verdict, decision }: Props & { verdict: string }): JSX.Element => (
  <p class="decision-outcome">
    <b data-verdict={verdict}>{decision.outcome}</b> <span class="hint">{decision.figures}</span>
  </p>
)

export function Words({ decision: { words } }: Props): JSX.Element | null {
  if (words === '') return null
  const quote = <blockquote dir="auto">{words}</blockquote>
  return words.length > unfoldedWording ? (
    <details>
      <summary>{t('decisions.wording')}</summary>
      {quote}
    </details>
  ) : (
    quote
  )
}

export const Remarks = ({ decision: { remarks, warnings } }: Props): JSX.Element => (
  <>
    {remarks.length > 0 && <p class="hint">{remarks.join(' ')}</p>}
    <Warnings warnings={warnings} />
  </>
)
