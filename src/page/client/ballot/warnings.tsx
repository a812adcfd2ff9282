import type { JSX } from 'preact'
import type { WordedDecision } from '../../../secretariat/result-data.ts'

/** The notes that the minutes have at a decision. */
export const Warnings = ({
  warnings,
  remark,
}: Pick<WordedDecision, 'warnings'> & { remark?: string | undefined }): JSX.Element => (
  <>
    {remark && <p class="hint">{remark}</p>}
    {warnings.map(({ lead, detail }) => (
      <p key={lead} class="decision-warning" role="note">
        <b>{lead}</b> {detail}
      </p>
    ))}
  </>
)
