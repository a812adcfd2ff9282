import type { JSX } from 'preact'
import type { WordedDecision } from '../../../secretariat/result-data.ts'

/** The notes that the minutes have at a decision. */
export const Warnings = ({ warnings }: Pick<WordedDecision, 'warnings'>): JSX.Element => (
  <>
    {warnings.map(({ lead, detail }) => (
      <p key={lead} class="decision-warning" role="note">
        <b>{lead}</b> {detail}
      </p>
    ))}
  </>
)
