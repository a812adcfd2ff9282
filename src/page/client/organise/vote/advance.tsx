import type { JSX } from 'preact'
import { Fault, useLoaded } from '../hooks.ts'
import { askDesk, useDesk } from './desk.ts'
import { PaperAnswer } from './paper-answer.tsx'
import { t } from './texts.ts'
import { Corrections } from './corrections.tsx'
import { Untold } from './untold.tsx'
import { Incidents } from './incidents.tsx'

/** How many have voted before a meeting, and the way to enter the forms that come back. */
export function AdvanceVotes({ id }: { id: number }): JSX.Element {
  const { data: desk, fault, reload } = useDesk(id)
  const takesForms = useLoaded(`/meetings/${id}`).data?.takesAdvance
  if (!desk) return <Fault>{fault}</Fault>
  const { turnout, questions } = desk
  return (
    <div class="stack long-vote">
      <Fault>{fault}</Fault>
      <h3 aria-live="polite">{t('turnout', { n: turnout.voted, of: turnout.voters })}</h3>
      {takesForms && <p class="hint">{t(questions.length > 0 ? 'advance.about' : 'advance.noQuestions')}</p>}
      <Untold desk={desk} />
      <Incidents desk={desk} />
      {takesForms && questions.length > 0 && (
        <PaperAnswer
          desk={desk}
          back={`meeting/${id}`}
          onSend={(paper) => askDesk(id, 'paper', paper)}
          reload={reload}
        />
      )}
      {takesForms && (
        <div class="row">
          <Corrections desk={desk} reload={reload} />
        </div>
      )}
    </div>
  )
}
