import type { JSX } from 'preact'
import { isByPoints } from '../../../../meeting/voting/ranks.ts'
import type { Result as Ended } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { answersOf, Result, termsLine } from '../question/index.ts'
import { type Aftermath, aftermathOf } from './aftermath.ts'
import type { Item } from '../../live/assembly/items.ts'
import type { Action } from './actions.ts'
import { ActionButton, type Change } from './buttons.tsx'
import { Heading, Warning } from './heading.tsx'
import { itemWith } from './order.ts'
import { t } from '../../forms/terms/texts.ts'
import { WithoutRole } from './without-role.tsx'
import { AnswerButton } from './offices.tsx'

type ResultProps = { state: State; result: Ended; onChange: Change }

/** A result. What it leaves to do stands above its numbers, which can be long. */
export function ResultStep({ state, result, onChange }: ResultProps): JSX.Element {
  const { tie, elected } = aftermathOf(state, result)
  const item = itemWith(state.agenda, result.item)
  return (
    <>
      <Heading
        over={[item && t('item.label', { label: item.label }), termsLine(result)]}
        title={result.question}
      />
      {tie && <Tie state={state} result={result} tie={tie} onChange={onChange} />}
      <div class="desk-result">
        <Result result={result} agenda={state.agenda} />
        {item && elected.length > 0 && <Acceptance state={state} item={item.id} elected={elected} />}
        {item && <WithoutRole state={state} item={item.id} office={result.office} elected={elected} />}
      </div>
    </>
  )
}

function withdrawal({ id, candidates }: Item, name: string): Action {
  const user = candidates.find((one) => one.name === name)?.user ?? null
  return {
    says: 'tie.withdraws',
    values: { name },
    give: [{ type: 'stand', item: id, accept: false, ...(user === null ? { name } : { user }) }],
    ask: { title: 'tie.withdraws', more: 'tie.withdrawsMore', yes: 'tie.withdraws' },
  }
}

export function Tie({
  state,
  result,
  tie,
  onChange,
}: ResultProps & { tie: NonNullable<Aftermath['tie']> }): JSX.Element {
  const { by, among } = tie
  const item = itemWith(state.agenda, result.item)
  const ranked = result.outcome?.election?.ranked?.tie
  const answers = answersOf(result)
  const how = ranked && !isByPoints(result.election?.method) ? ranked.for : result.election ? 'election' : by
  return (
    <Warning>
      <p>{t(among.length > 0 ? `tie.${how}` : 'tie.others')}</p>
      <div class="row">
        {among.map((answer) => (
          <ActionButton
            key={answer}
            state={state}
            onChange={onChange}
            look=""
            action={{
              says: 'tie.answer',
              values: { answer: answers[answer] ?? '', how },
              give: [{ type: 'tiebreak', poll: result.id, answer, by }],
              ask: { title: 'ask.tie', more: 'ask.tieMore', yes: 'ask.tieYes' },
            }}
          />
        ))}
        {item &&
          result.election &&
          !ranked &&
          among.map((answer) => (
            <ActionButton
              key={answer}
              state={state}
              onChange={onChange}
              look="link"
              action={withdrawal(item, result.answers[answer] ?? '')}
            />
          ))}
      </div>
    </Warning>
  )
}

type AcceptanceProps = { state: State; item: number; elected: Aftermath['elected'] }

function Acceptance({ state, item, elected }: AcceptanceProps): JSX.Element {
  return (
    <section aria-labelledby="desk-accept">
      <h3 id="desk-accept">{t('accept.title', { n: elected.length })}</h3>
      <ul class="rows desk-rows">
        {elected.map(({ name, accepts }) => (
          <li key={name}>
            <span dir="auto">
              {name}{' '}
              {accepts !== undefined && (
                <span class={accepts ? 'badge' : 'badge no'}>
                  {t(accepts ? 'accept.did' : 'accept.didNot')}
                </span>
              )}
            </span>
            {[true, false]
              .filter((answer) => answer !== accepts)
              .map((answer) => (
                <AnswerButton key={String(answer)} state={state} item={item} name={name} accepts={answer} />
              ))}
          </li>
        ))}
      </ul>
    </section>
  )
}
