import type { JSX } from 'preact'
import { longLimits, type VoteData } from '../../../meeting/long/data.ts'
import { LimitedText, Thread, words } from '../ballot/participation.tsx'
import { Link, MainButton } from '../ballot/step.tsx'
import { Contained } from '../kit/contained.tsx'
import { randomId } from '../kit/id.ts'
import { useKept } from '../kit/kept.ts'
import { isPreview } from './answers.ts'
import type { Fate } from './client.ts'
import { Progress, useSending } from './sending.tsx'
import { timeOf } from './times.ts'
import type { VoteProps } from './voting.tsx'
import { phaseHas } from '../../../meeting/voting/phase-kinds.ts'
import { fits } from '../kit/limited.tsx'

const blank = { text: '', tag: '' }

function showThread(): void {
  const heading = document.getElementById('comments')
  heading?.focus()
  heading?.scrollIntoView()
}

/** The thread is below the ballot, so this tells of it at the top. */
export const ToComments = ({ data: { comments } }: { data: VoteData }): JSX.Element | null =>
  comments ? (
    <p>
      <Link onPress={showThread}>{words('comments.read', { n: comments.length })}</Link>
    </p>
  ) : null

export function Comments({ client, vault, data }: VoteProps): JSX.Element | null {
  const { comments, phase, you } = data
  // The tag is kept with the text, so that sending it again after a reload adds no second comment.
  const [{ text, tag }, keep] = useKept(vault, 'comment', blank)
  const sending = useSending(client)
  const mayWrite = phaseHas(phase, 'isRunning') && (you.hasVote || you.isInCharge) && !isPreview(data)
  if (!comments || (comments.length === 0 && !mayWrite && !sending.refusal)) return null
  const fateIn = (now: VoteData): Fate =>
    now.comments?.some((one) => one.tag === tag) ? 'stored' : 'missing'
  const send = async (): Promise<void> => {
    if (await sending.send({ route: 'vote.comment', body: { text, tag }, fateIn })) keep(blank)
  }
  const isBusy = sending.state !== 'idle'
  const isReady = !isBusy && text.trim() !== '' && fits(text, longLimits.comment)
  return (
    <section class="question">
      <h2 id="comments" tabIndex={-1}>
        {words('comments')}
      </h2>
      <Contained>
        <Thread comments={comments} time={timeOf} />
      </Contained>
      {mayWrite && (
        <>
          <LimitedText
            label={words('comment.write')}
            text={text}
            max={longLimits.comment}
            isBusy={isBusy}
            onType={(typed) => keep({ text: typed, tag: randomId() })}
          />
          {text !== '' && <p class="hint">{words('comment.about', { max: longLimits.commentsEach })}</p>}
          <MainButton
            look="quiet"
            label={words('comment.send')}
            onPress={isReady ? () => void send() : null}
          />
        </>
      )}
      <Progress {...sending} />
    </section>
  )
}
