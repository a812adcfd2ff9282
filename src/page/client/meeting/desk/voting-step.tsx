import type { JSX } from 'preact'
import type { Poll } from '../../live/protocol.ts'
import { sumOf } from '../../live/results.ts'
import { isChair, type State } from '../../live/state.ts'
import { Bloc, answersOf, Ballot, Countdown, Gauge, termsLine } from '../question/index.ts'
import { SwitchedToHand } from './by-hand.tsx'
import { Heading, Wording } from './heading.tsx'
import { hasCall } from './call.ts'
import { FoldedBallot } from './shared-screen.tsx'
import { WhoIsMissing } from './who-is-missing.tsx'
import { itemWith } from './order.ts'
import { t } from '../../forms/terms/texts.ts'
import { AtBooth, HallCount } from './hall.tsx'
import { isOrganiser } from '../../../../secretariat/organiser-id.ts'
import { wordsBelow } from '../../ballot/words.ts'

type VoteProps = { state: State; poll: Poll }

/** A longer text stands below the count, which it would push out of view. */
const shortText = 200

/** A vote under way: the count, and beside it the user's own ballot. */
export function VotingStep({ state, poll }: VoteProps): JSX.Element {
  const item = itemWith(state.agenda, poll.item)
  const words = wordsBelow(poll, state.agenda)
  const isShort = words.text.length <= shortText || item?.kind === 'amendment'
  return (
    <>
      <Heading
        over={[item && t('item.label', { label: item.label }), termsLine(poll)]}
        title={poll.question}
      />
      {isShort && <Wording item={words} />}
      {poll.manner && <Bloc terms={poll} />}
      {poll.manner === 'assent' && <p>{t('hall.ask')}</p>}
      {!poll.manner && (
        <div class="desk-voting">
          <Count state={state} poll={poll} />
          {state.you && isOrganiser(state.you.id) ? (
            <p class="hint">{t('voting.notHere')}</p>
          ) : (
            <Ballot
              key={poll.id}
              state={state}
              poll={poll}
              compact
              Cover={hasCall(state) ? FoldedBallot : undefined}
            />
          )}
        </div>
      )}
      <HallCount state={state} poll={poll} />
      {!isShort && <Wording item={words} />}
    </>
  )
}

function Count({ state, poll }: VoteProps): JSX.Element {
  const { phase, tally, election, tellers = [], signers = [], papers = 0 } = poll
  const { cast = sumOf(tally ?? []), expected = 0 } = poll
  const electors = (poll.electors ?? (state.here || state.people.size)) + expected
  const held = poll.census?.advanceVotes?.held ?? 0
  const done = phase === 'papers' ? papers : cast
  const all = electors - (phase === 'papers' ? (poll.hall?.voters ?? 0) : 0)
  const left =
    electors - (poll.hall?.voters ?? 0) - (phase === 'papers' ? papers : cast - (poll.hall?.cast ?? 0))
  const notInBox = papers - (cast - (poll.hall?.cast ?? 0))
  const unsigned = signers.filter(
    ({ member }) => (tellers.find((one) => one.member === member)?.unsigned ?? 1) > 0,
  )
  const namesOf = (people: readonly { name: string }[]): string => t.list(people.map(({ name }) => name))
  return (
    <section class="desk-count" aria-label={t('voting.count')}>
      <p class="spread">
        <span>
          <span class="huge">{t.number(done)}</span>{' '}
          {t(phase === 'papers' ? 'voting.papers' : 'voting.voted', { n: done, all })}
        </span>
        {phase !== 'papers' && <Countdown endsAt={state.pollEndsAt} />}
      </p>
      <Gauge value={done} of={all} />
      {tally && !election && (
        <p dir="auto">
          {answersOf(poll)
            .map((answer, index) => `${answer} ${t.number(tally[index] ?? 0)}`)
            .join(' · ')}
        </p>
      )}
      {held > 0 && <p class="hint">{t('voting.advance', { n: held })}</p>}
      {phase === 'papers' && <p class="hint">{t('voting.handingOut')}</p>}
      {phase === 'papers' && unsigned.length > 0 && (
        <p>{t('voting.signers', { names: namesOf(unsigned) })}</p>
      )}
      {phase === 'urn' && notInBox > 0 && (
        <p>{t('voting.notInBox', { n: papers - notInBox, all: papers })}</p>
      )}
      {phase === 'urn' && (
        <p class="hint">
          {t('voting.secret')} {notInBox > 0 && t('voting.callVoters')}
        </p>
      )}
      {phase === 'closed' && <p>{t('voting.closed', { names: namesOf(tellers) })}</p>}
      {isChair(state) && poll.kind && (phase ?? 'papers') === 'papers' && (
        <WhoIsMissing state={state} poll={poll} left={left} />
      )}
      {isChair(state) && <SwitchedToHand state={state} poll={poll} />}
      <AtBooth state={state} />
    </section>
  )
}
