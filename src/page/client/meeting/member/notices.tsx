import type { JSX } from 'preact'
import { isCommonRefusal, named, refusalText, useTools } from '../../live/hooks.ts'
import type { Refusal, State } from '../../live/state.ts'
import { t as ofVotes } from '../../ballot/texts.ts'
import { Recounts } from '../question/recount.tsx'
import { usePart } from '../use-part.ts'
import { OwnNominations } from './candidates.tsx'
import { ShowOfHands } from './floor.tsx'
import { hasHallDuty } from './hall.tsx'
import { isOfLongForm } from './sheets.ts'
import { t } from '../../proceedings/texts.ts'

type NoticesProps = { state: State; isToVote: boolean; hasForm: boolean }

function Substitution({ state: { replacedBy, replaces } }: { state: State }): JSX.Element | null {
  const name = replacedBy ?? replaces
  return name ? <p class="notice">{ofVotes(replacedBy ? 'replacedBy' : 'replaces', { name })}</p> : null
}

/** What needs the user on any tab. While they have a ballot to cast, only what concerns a vote takes room from it. */
export function Notices({ state, isToVote, hasForm }: NoticesProps): JSX.Element {
  const { client } = useTools()
  const isOfVote = ({ command }: Refusal): boolean =>
    command?.type === 'vote' || (command !== null && 'poll' in command && command.poll === state.poll?.id)
  const refusals = state.refusals.filter(
    (one) =>
      one.command?.type !== 'message' && (!isToVote || isOfVote(one)) && !(hasForm && isOfLongForm(one)),
  )
  // The officers' refusals come with the hall's part. Anybody else who gets one of them loads it then.
  const { part } = usePart('hall', hasHallDuty(state) || !refusals.every(isCommonRefusal))
  const explain = part?.deskRefusalText ?? refusalText
  return (
    <div class="notices">
      <div role="alert" aria-atomic="false">
        {refusals.map((refusal) => (
          <div key={refusal.key} class="notice wrong">
            <p>
              <b>
                {refusal.command?.type === 'vote' ? t('refused.vote', named(refusal.command)) : t('refused')}
              </b>{' '}
              {explain(refusal)}
            </p>
            <button type="button" class="slim" onClick={() => client.dismissRefusal(refusal.key)}>
              {t('close')}
            </button>
          </div>
        ))}
      </div>
      <div hidden={isToVote}>
        <Recounts state={state} />
        <div role="status">
          <OwnNominations state={state} />
          {state.meeting?.state === 'open' && !state.poll && <Substitution state={state} />}
          {state.hall.checkin?.way === 'paper' && state.meeting?.state === 'open' && !hasHallDuty(state) && (
            <p class="notice">{t('noPhone')}</p>
          )}
        </div>
        <ShowOfHands state={state} />
      </div>
    </div>
  )
}
