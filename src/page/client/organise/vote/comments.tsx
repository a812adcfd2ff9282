import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { type DeskData, longLimits } from '../../../../meeting/long/data.ts'
import { LimitedText, Thread, words } from '../../ballot/participation.tsx'
import { randomId } from '../../kit/id.ts'
import { Fault, useAction } from '../hooks.ts'
import { askDesk } from './desk.ts'
import { timesIn } from './incidents.tsx'
import { WithReason } from './with-reason.tsx'

const blank = { text: '', tag: '' }

export function Comments({
  desk,
  reload,
}: {
  desk: DeskData
  reload: () => Promise<void>
}): JSX.Element | null {
  const { meeting, comments, actions } = desk
  const [reply, setReply] = useState(blank)
  const action = useAction()
  const mayReply = actions.includes('reply')
  if (!comments || (comments.length === 0 && !mayReply)) return null
  const isReady = !action.isBusy && reply.text.trim() !== ''
  const send = (): Promise<void> =>
    askDesk(meeting, 'reply', reply)
      .then(() => setReply(blank))
      .then(reload)
  return (
    <details>
      <summary>{`${words('comments')} (${words.number(comments.length)})`}</summary>
      <div class="card stack">
        <Thread
          comments={comments}
          time={timesIn(desk).time}
          below={({ id }) => (
            <WithReason meeting={meeting} how="hide" about={{ comment: id }} reload={reload} />
          )}
        />
        {mayReply && (
          <>
            <LimitedText
              label={words('comment.write')}
              text={reply.text}
              max={longLimits.comment}
              isBusy={action.isBusy}
              onType={(text) => setReply({ text, tag: randomId() })}
            />
            <div class="row">
              <button type="button" aria-disabled={!isReady} onClick={() => isReady && action.run(send)}>
                {words('comment.send')}
              </button>
            </div>
          </>
        )}
        <Fault>{action.fault}</Fault>
      </div>
    </details>
  )
}
