import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { ShownEntry } from '../../../association/activity/data.ts'
import { addressOf, useLoaded } from './api.ts'
import { Fault, Field } from './controls.tsx'
import { t } from './texts.ts'
import { momentOf } from './when.ts'

const unfoldedLines = 3

function Entry({ id, at, actor, sentence, title, details: lines, more }: ShownEntry): JSX.Element {
  const details = lines.map((line, n) => (
    <p key={n} class="hint" dir="auto">
      {line}
    </p>
  ))
  return (
    <li>
      <div>
        <p>
          <b dir="auto">{actor}</b> {sentence}
        </p>
        <p class="hint">{[momentOf(at), title].filter(Boolean).join(' · ')}</p>
        {lines.length <= unfoldedLines && more === 0 ? (
          details
        ) : (
          <>
            {details.slice(0, unfoldedLines - 1)}
            <details>
              <summary>{t('activity.details')}</summary>
              {details.slice(unfoldedLines - 1)}
              {more > 0 && (
                <a href={addressOf(`/activity.csv?language=${t.language}&entry=${id}`)} download="">
                  {t('activity.all')}
                </a>
              )}
            </details>
          </>
        )}
      </div>
    </li>
  )
}

/** Who did what. With `member` it has only what concerns them. */
export function Activity({ member }: { member: number | null }): JSX.Element {
  const [filter, setFilter] = useState({ actor: '', meeting: '' })
  /** The last id of each page before this one. */
  const [ends, setEnds] = useState<number[]>([])
  const chosen = Object.entries({ language: t.language, ...filter, member: String(member ?? '') })
  const query = new URLSearchParams(chosen.filter(([, value]) => value !== '')).toString()
  const { data, fault, isLoading } = useLoaded(
    `/activity?${query}${ends.length > 0 ? `&before=${ends.at(-1)}` : ''}`,
  )
  const actors = useLoaded(`/activity/actors?language=${t.language}`).data ?? []
  const meetings = useLoaded('/meetings').data ?? []
  const turn = (to: number[]): void => {
    setEnds(to)
    scrollTo(0, 0)
  }
  const narrow = (some: Partial<typeof filter>): void => {
    setFilter({ ...filter, ...some })
    setEnds([])
  }
  return (
    <>
      <div class="spread">
        <h2>{t('activity')}</h2>
        <a class="button" href={addressOf(`/activity.csv?${query}`)} download="">
          {t('decisions.export')}
        </a>
      </div>
      <div class="pair">
        <Field label={t('activity.who')}>
          <select
            value={filter.actor}
            onChange={({ currentTarget }) => narrow({ actor: currentTarget.value })}
          >
            <option value="">{t('activity.everyone')}</option>
            {actors.map(({ actor, name }) => (
              <option key={actor} value={actor}>
                {name}
              </option>
            ))}
          </select>
        </Field>
        <Field label={t('activity.where')}>
          <select
            value={filter.meeting}
            onChange={({ currentTarget }) => narrow({ meeting: currentTarget.value })}
          >
            <option value="">{t('activity.everything')}</option>
            {meetings.map(({ id, title }) => (
              <option key={id} value={id}>
                {title}
              </option>
            ))}
          </select>
        </Field>
      </div>
      <Fault>{fault}</Fault>
      <ul class="card rows entries activity" aria-busy={isLoading}>
        {data?.entries.map((one) => (
          <Entry key={one.id} {...one} />
        ))}
        {data?.entries.length === 0 && <li class="hint">{t('activity.none')}</li>}
      </ul>
      <div class="row">
        {ends.length > 0 && (
          <button type="button" onClick={() => turn(ends.slice(0, -1))}>
            {t('decisions.newer')}
          </button>
        )}
        {data?.hasMore && (
          <button type="button" onClick={() => turn([...ends, data.entries.at(-1)?.id ?? 0])}>
            {t('decisions.older')}
          </button>
        )}
      </div>
    </>
  )
}
