import type { JSX } from 'preact'
import type { WrittenQuestion } from '../../../../../meeting/long/data.ts'
import type { NamelessCount } from '../../../../../meeting/voting/data.ts'
import { isRanked } from '../../../../../meeting/voting/ranks.ts'
import { BoxAhead } from '../../../forms/box-ahead.tsx'
import { papersIn } from '../../../forms/count/entry.ts'
import { RankingsEntry } from '../../../forms/count/rankings.tsx'
import { t as countText } from '../../../forms/count/texts.ts'
import { Amount, noTotals, TotalsEntry } from '../../../forms/count/totals.tsx'
import { Form, useAction } from '../../hooks.ts'
import { askDesk } from '../desk.ts'
import { t } from '../texts.ts'
import { SetAside } from './slips.tsx'
import { type StepProps, useUnsent } from './step.ts'

const noPapers = (question: WrittenQuestion): NamelessCount =>
  isRanked(question.election?.method) ? { rankings: [] } : { totals: noTotals(question) }

/** Enters what the ballot papers say, for all questions at once. */
export function PostalPapers({ desk, post, onDone }: StepProps): JSX.Element {
  const { meeting, questions, forms = [] } = desk
  const { envelopes, entry, voters, slips } = post
  const ticked = new Set(slips)
  const action = useAction()
  const [typed, keep] = useUnsent<Record<number, NamelessCount>>(meeting, 'counts')
  const countOf = (question: WrittenQuestion): NamelessCount => {
    const known = typed?.[question.item] ?? entry?.counts.find(({ item }) => item === question.item)
    return envelopes > 0 && known ? known : noPapers(question)
  }
  const enter = async (): Promise<void> => {
    const counts = questions.map((question) => ({ ...countOf(question), item: question.item }))
    await askDesk(meeting, 'postcount', { counts, replaces: entry?.version ?? null })
    await onDone()
    keep(null)
  }
  if (envelopes === 0)
    return (
      <Form action={action} submit={t('post.enter')} onSubmit={enter}>
        <p>{t('post.none')}</p>
      </Form>
    )
  return (
    <Form action={action} submit={t('post.enter')} onSubmit={enter}>
      <SetAside ticked={voters.filter(({ id }) => ticked.has(id))} />
      <p>{t('post.papers.about', { n: envelopes })}</p>
      {questions.map((question) => {
        const { item, label } = question
        const count = countOf(question)
        const onChange = (next: NamelessCount): void => keep({ ...typed, [item]: { ...count, ...next } })
        const Fields = count.rankings ? RankingsEntry : TotalsEntry
        const outdated = forms.filter((form) => form.questions.every((one) => one.item !== item))
        return (
          <fieldset key={item} class="stack postal-question">
            <legend dir="auto">{`${label}. ${question.question}`}</legend>
            {outdated.length > 0 && (
              <p class="caution">{t('post.outdated', { codes: t.list(outdated.map(({ code }) => code)) })}</p>
            )}
            <Fields poll={question} entry={count} onChange={onChange} />
            <div class="hall-totals">
              <Amount
                label={countText('totals.invalid')}
                value={count.invalid ?? 0}
                onChange={(invalid) => onChange({ invalid })}
              />
            </div>
            <p class="hint" role="status">
              {t('post.sum', { n: Math.max(0, papersIn(count)), of: envelopes })}
            </p>
          </fieldset>
        )
      })}
      {entry &&
        (post.isOwn && !post.isShared ? (
          <BoxAhead lead="box.countReversed" when="otherOutcome" />
        ) : (
          <BoxAhead lead="box.countChanged" when="close" />
        ))}
    </Form>
  )
}
