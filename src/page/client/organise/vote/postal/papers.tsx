import type { JSX } from 'preact'
import type { WrittenQuestion } from '../../../../../meeting/long/data.ts'
import type { NamelessCount } from '../../../../../meeting/voting/data.ts'
import { isRanked } from '../../../../../meeting/voting/ranks.ts'
import { BoxAhead } from '../../../forms/box-ahead.tsx'
import { papersIn } from '../../../forms/count/entry.ts'
import { RankingsEntry } from '../../../forms/count/rankings.tsx'
import { t as countText } from '../../../forms/count/texts.ts'
import { Amount, noTotals, TotalsEntry } from '../../../forms/count/totals.tsx'
import { isSameJson } from '../../../kit/drafts/changes.ts'
import { conflictText, mayReplace, type ShownField } from '../../../kit/reconcile.tsx'
import { Refused } from '../../api.ts'
import { Form, useAction } from '../../hooks.ts'
import { askDesk } from '../desk.ts'
import { t } from '../texts.ts'
import { SetAside } from './slips.tsx'
import { type StepProps, useUnsent } from './step.ts'

const noPapers = (question: WrittenQuestion): NamelessCount =>
  isRanked(question.election?.method) ? { rankings: [] } : { totals: noTotals(question) }

function wordsOf({ answers }: WrittenQuestion, count: NamelessCount, envelopes: number): string {
  const { tally = [], against } = count.totals ?? {}
  const marks = tally.map(
    (votes, n) => `${answers[n]}: ${[votes, ...(against ? [against[n]] : [])].join(' / ')}`,
  )
  return [...marks, t('post.sum', { n: papersIn(count), of: envelopes })].join('\n')
}

/** Enters what the ballot papers say, for all questions at once. */
export function PostalPapers({ desk, post, onDone }: StepProps): JSX.Element {
  const { meeting, questions, forms = [] } = desk
  const { envelopes, entry, voters, slips } = post
  const ticked = new Set(slips)
  const action = useAction()
  const [typed, keep] = useUnsent<Record<number, NamelessCount>>(meeting, 'counts')
  // What was stored for each question when the typing of its count began.
  const [seen, keepSeen] = useUnsent<Record<number, NamelessCount | null>>(meeting, 'seen')
  const storedFor = (question: WrittenQuestion): NamelessCount | null =>
    entry?.counts.find(({ item }) => item === question.item) ?? null
  const countOf = (question: WrittenQuestion): NamelessCount => {
    const known = typed?.[question.item] ?? storedFor(question)
    return envelopes > 0 && known ? known : noPapers(question)
  }
  const enter = async (): Promise<void> => {
    const unseen = questions.flatMap((question): ShownField[] => {
      const stored = storedFor(question)
      if (!typed?.[question.item] || !stored || papersIn(stored) === 0) return []
      const theirs = wordsOf(question, stored, envelopes)
      return isSameJson(stored, seen?.[question.item]) ? [] : [[question.question, theirs]]
    })
    if (unseen.length > 0 && !(await mayReplace(unseen)))
      throw new Refused('worded', {}, conflictText('unsaved'))
    const counts = questions.map((question) => ({ ...countOf(question), item: question.item }))
    await askDesk(meeting, 'postcount', { counts, replaces: entry?.version ?? null })
    await onDone()
    keep(null)
    keepSeen(null)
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
        function onChange(next: NamelessCount): void {
          if (!typed?.[item]) keepSeen({ ...seen, [item]: storedFor(question) })
          keep({ ...typed, [item]: { ...count, ...next } })
        }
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
