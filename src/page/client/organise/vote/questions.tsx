import type { JSX } from 'preact'
import { useMemo } from 'preact/hooks'
import {
  type DeskData,
  isValidlyNominated,
  type WrittenQuestion,
  type WrittenResult,
} from '../../../../meeting/long/data.ts'
import type { Draft, Result } from '../../live/protocol.ts'
import { Decided } from '../../ballot/decided.tsx'
import { AnswerTallies } from '../../ballot/result-tallies.tsx'
import { planStamp } from '../../../../meeting/long/plan-stamp.ts'
import { answersOf, howTo, needsSentence, onlySentences } from '../../ballot/terms.ts'
import { words } from '../../ballot/participation.tsx'
import { Fault, useAction, useLoaded } from '../hooks.ts'
import { askDesk } from './desk.ts'
import type { Nominations } from './edited.ts'
import { mergeNominations } from './merge-nominations.ts'
import { NominationEntry } from './nomination-entry.tsx'
import { Nominees, rosterOf } from './nominees.tsx'
import type { VoteProps } from './overview.tsx'
import { t } from './texts.ts'
import { Seats } from '../../ballot/seats.tsx'
import { PassingOver } from './passing.tsx'
import { phaseHas } from '../../../../meeting/voting/phase-kinds.ts'
import { nominationRules } from '../../../../meeting/voting/term-words.ts'

/** Each question with what there is to know by now: its nominees, its totals or its result. */
export function Questions(props: VoteProps): JSX.Element {
  const { questions, results, totals, phase } = props.desk
  return (
    <ol class="stack">
      {questions.map((question) => {
        const { item, label, election, nominees, answers } = question
        const result = results?.find((one) => one.item === item)
        const tally = totals?.find((one) => one.item === item)?.tally
        const isNominating = nominees && phaseHas(phase, 'isUnopened')
        return (
          <li key={item} class={result || isNominating ? 'card stack' : 'card stack close'}>
            <h3 dir="auto">{`${label}. ${question.question}`}</h3>
            {result ? (
              <>
                <Seats answers={answers} result={result}>
                  <Outcome question={question} result={result} />
                </Seats>
                {election && props.desk.actions.includes('passover') && (
                  <PassingOver {...props} answers={answers} result={result} />
                )}
              </>
            ) : (
              <>
                {isNominating ? (
                  <Nominated {...props} question={question} />
                ) : tally ? (
                  <AnswerTallies terms={question} tally={tally} />
                ) : (
                  <p dir="auto">{answersOf(question).join(' · ')}</p>
                )}
                <p class="hint">
                  {election && answers.length > 0 && howTo(election, answers.length)}{' '}
                  {needsSentence(question)}
                </p>
                <Excluded desk={props.desk} item={item} />
              </>
            )}
          </li>
        )
      })}
    </ol>
  )
}

/** Who does not vote on a question. */
function Excluded({ desk: { plan, voters }, item }: { desk: DeskData; item: number }): JSX.Element | null {
  // The server has checked the draft.
  const { barred = [], class: only } = (plan.questions.find((one) => one.item === item)?.draft ??
    {}) as Partial<Draft>
  const names = voters.filter(({ id }) => barred.includes(id)).map(({ name }) => name)
  const sentences = [
    ...onlySentences(only && { class: only }),
    ...(names.length > 0 ? [t('barred', { names: t.list(names) })] : []),
  ]
  return sentences.length > 0 ? <p class="hint">{sentences.join(' ')}</p> : null
}

function Outcome({
  question,
  result: { poll, outcome, invalid = 0 },
}: {
  question: WrittenQuestion
  result: WrittenResult
}): JSX.Element {
  const result: Result = { ...question, id: poll, tally: outcome.tally, ending: 'time', outcome, invalid }
  return (
    <Decided result={result} isFinal>
      {outcome.election?.ranked && <p class="hint">{t('result.ranked')}</p>}
    </Decided>
  )
}

function Nominated({
  meeting,
  desk,
  reload,
  question,
}: VoteProps & { question: WrittenQuestion }): JSX.Element {
  const { data: people } = useLoaded('/people')
  const action = useAction()
  const roster = useMemo(() => {
    const invited = meeting.members && new Set(meeting.members)
    return rosterOf((people ?? []).filter(({ id }) => invited?.has(id) ?? true))
  }, [people, meeting.members])
  const { item, nominees = [] } = question
  const shown = desk.plan.questions.find((one) => one.item === item)?.nominees ?? []
  const store = async (nominations: Nominations): Promise<void> => {
    const stored = await askDesk(meeting.id, 'desk')
    const { plan } = stored
    const questions = plan.questions.map((one) =>
      one.item === item ? { ...one, ...mergeNominations(shown, nominations, one.nominees ?? []) } : one,
    )
    await askDesk(meeting.id, 'plan', { ...plan, questions, baseStamp: planStamp(stored) }).then(reload)
  }
  return (
    <>
      <p>
        {t('nominee.count', {
          n: nominees.filter((one) => isValidlyNominated(desk.terms, one)).length,
          seats: question.election?.seats ?? 1,
        })}{' '}
        {nominationRules(desk.terms, words).join(' ')}
      </p>
      <Nominees
        roster={roster}
        terms={desk.terms}
        nominations={{ nominees: shown, struck: [] }}
        known={nominees}
        onChange={(changed) => action.run(() => store(changed))}
      />
      <Fault>{action.fault}</Fault>
      <div class="row">
        <NominationEntry desk={desk} question={question} roster={roster} reload={reload} />
      </div>
    </>
  )
}
