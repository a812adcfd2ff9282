import { h, type JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import { countView } from '../../../secretariat/count-view.ts'
import {
  besideCount,
  chartOf,
  longestOf,
  type PublicQuestion,
  type RankedWording,
} from '../../../secretariat/result-data.ts'
import { call, inNewTab, useAction, useLoaded } from './api.ts'
import { Fault, Form } from './controls.tsx'
import { Outcome, Remarks, Words } from './decision-parts.tsx'
import { t } from './texts.ts'
import { dayOf } from './when.ts'

function Question({ ranked, ...question }: PublicQuestion & { ranked: RankedWording | null }): JSX.Element {
  const bars = ranked ? [] : chartOf(question)
  const longest = longestOf(question)
  const decision = ranked ? besideCount(question.decision, ranked) : question.decision
  return (
    <section class="published">
      <h3 dir="auto">{question.name}</h3>
      <Outcome verdict={question.verdict} decision={decision} />
      <Words {...question} />
      {ranked?.count && countView<JSX.Element>(ranked.count, question.decision.figures, h)}
      {bars.length > 0 && question.unit === 'firsts' && <p>{t('publish.firsts')}</p>}
      {bars.length > 0 && (
        <ul>
          {bars.map(({ name, count, hasWon }) => (
            <li key={name} data-won={String(hasWon)}>
              <bdi>{hasWon ? `${name} ✓` : name}</bdi>
              {count && <span>{t.number(count)}</span>}
              {count && longest && <progress aria-hidden="true" value={count} max={longest} />}
            </li>
          ))}
        </ul>
      )}
      <Remarks decision={decision} />
    </section>
  )
}

/** Shows what would be public of a result, and publishes or withdraws it. */
export function Publishing({ meeting }: { meeting: number }): JSX.Element {
  const path = `/meetings/${meeting}/published` as const
  const { data, fault, reload } = useLoaded(`${path}?language=${t.language}`)
  const action = useAction()
  // A result is listed a moment after its minutes are signed.
  useEffect(() => {
    const timer = setTimeout(() => void (data?.result === null && reload()), 2000)
    return () => clearTimeout(timer)
  }, [data])
  if (!data) return <Fault>{fault}</Fault>
  const { result, counts, isPublished, url } = data
  if (!result) return <p role="status">{t('publish.none')}</p>
  const change = (): Promise<unknown> =>
    isPublished
      ? call('DELETE', path)
      : call('PUT', path, { code: result.code, hasCounts: counts.some(Boolean) })
  return (
    <Form
      action={action}
      submit={t(isPublished ? 'publish.withdraw' : 'publish.yes')}
      isPlain={isPublished}
      isPinned={!isPublished}
      onSubmit={() =>
        change()
          .finally(() => void reload())
          .then(() => scrollTo(0, 0))
      }
      beside={<a href={`#meeting/${meeting}`}>{t('meeting.overview')}</a>}
    >
      <h2>{t('publish')}</h2>
      <p role="status">
        {t(isPublished ? 'publish.done' : 'publish.about')}{' '}
        {isPublished && (
          <a href={url} {...inNewTab}>
            {url}
          </a>
        )}
      </p>
      {!isPublished && result.questions.some(({ unit }) => unit === 'shares') && (
        <p class="caution">{t('sharesTell')}</p>
      )}
      <div class="card stack">
        <h3 dir="auto">{result.title}</h3>
        <p class="hint">
          {dayOf(result.day)} · {result.body} · {result.summary}
        </p>
        {result.questions.map((one, place) => (
          <Question key={place} {...one} ranked={counts[place] ?? null} />
        ))}
      </div>
    </Form>
  )
}
