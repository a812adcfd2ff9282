import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { VoteData } from '../../../meeting/long/data.ts'
import { phaseHas } from '../../../meeting/voting/phase-kinds.ts'
import { Link } from '../ballot/step.tsx'
import { t as voteText } from '../ballot/texts.ts'
import { AskDialog } from '../kit/dialog.tsx'
import type { VoteClient } from './client.ts'
import { Progress, useSending } from './sending.tsx'
import { t } from './texts.ts'

/** An answer to an earlier wording may still count. */
export const hasAnswers = ({ answers, outdated }: VoteData): boolean => answers.length + outdated.length > 0

type Props = { client: VoteClient; data: VoteData; onTakenBack: () => void }

/** Lets a member take back their vote in advance. */
export function TakeBack({ client, data, onTakenBack }: Props): JSX.Element | null {
  const [isAsking, ask] = useState(false)
  const sending = useSending(client)
  if (data.kind !== 'advance' || !phaseHas(data.phase, 'takesAnswers') || !hasAnswers(data))
    return <Progress {...sending} />
  const takeBack = async (): Promise<void> => {
    const isDone = await sending.send({
      route: 'vote.takeback',
      body: { seenAt: data.now },
      fateIn: (now) => (hasAnswers(now) ? 'missing' : 'stored'),
    })
    if (isDone) onTakenBack()
  }
  return (
    <>
      <p class="step-links">
        <Link onPress={() => ask(true)}>{t('takeBack')}</Link>
      </p>
      <Progress {...sending} />
      {isAsking && (
        <AskDialog
          title={t('takeBack.title')}
          yes={t('takeBack')}
          no={voteText('cast.keep')}
          onYes={() => void takeBack()}
          onClose={() => ask(false)}
        >
          <p>{t('takeBack.about')}</p>
        </AskDialog>
      )}
    </>
  )
}
