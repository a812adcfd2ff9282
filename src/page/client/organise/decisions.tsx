import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import {
  type Decision,
  type ListedDecision,
  maxSearch,
  withCorrectionsMarkedOnce,
} from '../../../association/data.ts'
import { addressOf, call, useLoaded } from './api.ts'
import { Asking, Fault, Field } from './controls.tsx'
import { Outcome, Remarks, Words } from './decision-parts.tsx'
import { t } from './texts.ts'
import { dayOf } from './when.ts'

const pageSize = 50

function Source({
  of: { body, day, meeting, verdict, correctionMark },
}: {
  of: ListedDecision
}): JSX.Element {
  return (
    <p class="hint">
      <bdi>{body}</bdi> · {dayOf(day)}
      {verdict !== 'erased' && (
        <>
          {' · '} <a href={addressOf(`/meetings/${meeting}/visit?to=minutes&form=short`)}>{t('minutes')}</a>
        </>
      )}
      {correctionMark && ` · ${correctionMark}`}
    </p>
  )
}

/** With `isWhole` the rows stand under their meeting. */
export function DecisionList({
  decisions,
  isWhole,
}: {
  decisions: readonly Decision[]
  isWhole?: boolean
}): JSX.Element {
  return (
    <ul class="decision-list">
      {withCorrectionsMarkedOnce(decisions).map((one, n) => (
        <li key={`${one.meeting} ${one.place}`}>
          {isWhole && n > 0 && one.day !== decisions[n - 1]?.day && (
            <p class="hint decision-day">{dayOf(one.day)}</p>
          )}
          <p dir="auto">{one.name}</p>
          <Outcome {...one} />
          <Words {...one} />
          <Remarks {...one} />
          {!isWhole && <Source of={one} />}
        </li>
      ))}
    </ul>
  )
}

function Sharing({
  of: { meeting, title, isShared },
  onChange,
}: {
  of: Decision
  onChange: () => Promise<void>
}): JSX.Element {
  const way = isShared ? 'decisions.unshare' : 'decisions.share'
  const change = (): Promise<void> =>
    call('PUT', `/meetings/${meeting}/shared`, { isShared: !isShared }).then(onChange)
  return (
    <div class="row">
      {isShared && <span class="pill on">{t('decisions.shared')}</span>}
      <Asking label={t(way)} title={title} yes={t(way)} isHarmless onYes={change}>
        <p>{t(`${way}About`)}</p>
      </Asking>
      <a class="link" href={`#publish/${meeting}`}>
        {t('decisions.publish')}
      </a>
    </div>
  )
}

/** All that was ever decided, with a search. `first` is a query that may have the first search. */
export function Decisions({ first }: { first: string }): JSX.Element {
  const [{ search, from }, ask] = useState({
    search: new URLSearchParams(first).get('search')?.slice(0, maxSearch) ?? '',
    from: 0,
  })
  const query = new URLSearchParams({ language: t.language, search }).toString()
  const { data, fault, isLoading, reload } = useLoaded(`/decisions?${query}&from=${from}&limit=${pageSize}`)
  const all = data?.decisions ?? []
  const turn = (by: number): void => {
    ask({ search, from: from + by })
    scrollTo(0, 0)
  }
  return (
    <>
      <div class="spread">
        <h2>{t('decisions')}</h2>
        <a class="button" href={addressOf(`/decisions.csv?${query}`)} download="">
          {t('decisions.export')}
        </a>
      </div>
      <Field label={t('decisions.search')}>
        <input
          type="search"
          value={search}
          maxLength={maxSearch}
          aria-busy={isLoading}
          onInput={(event) => ask({ search: event.currentTarget.value, from: 0 })}
        />
      </Field>
      <Fault>{fault}</Fault>
      {data && all.length === 0 && <p role="status">{t(search ? 'decisions.notFound' : 'decisions.none')}</p>}
      {withCorrectionsMarkedOnce(all)
        .filter(({ meeting }, n) => meeting !== all[n - 1]?.meeting)
        .map((first) => (
          <section key={first.meeting} class="stack">
            <div class="spread">
              <div>
                <h3 dir="auto">{first.title}</h3>
                <Source of={first} />
              </div>
              {first.verdict !== 'erased' && <Sharing of={first} onChange={reload} />}
            </div>
            <DecisionList decisions={all.filter(({ meeting }) => meeting === first.meeting)} isWhole />
          </section>
        ))}
      <div class="row">
        {from > 0 && (
          <button type="button" onClick={() => turn(-pageSize)}>
            {t('decisions.newer')}
          </button>
        )}
        {data?.hasMore && (
          <button type="button" onClick={() => turn(pageSize)}>
            {t('decisions.older')}
          </button>
        )}
      </div>
    </>
  )
}
