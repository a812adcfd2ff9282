import type { JSX } from 'preact'
import type { Preview, Some } from '../../../../association/members/data.ts'
import type { Answers } from '../../../../association/members/match.ts'
import { changeLine, doubtLine, personLine } from '../../../../association/members/words.ts'
import { TouchedLinks } from '../touched.tsx'
import { t } from './texts.ts'

/** Asks for each doubtful row whether it is the member whom it resembles. */
export function Doubts({
  preview,
  onAnswer,
}: {
  preview: Preview
  onAnswer: (answers: Answers) => void
}): JSX.Element | null {
  const { doubts, open } = preview
  if (doubts.count === 0) return null
  const answerAll = (isSame: boolean): void => onAnswer(Object.fromEntries(open.map((row) => [row, isSame])))
  return (
    <div class="card stack">
      <h3>{t('doubts', { count: doubts.count })}</h3>
      {doubts.first.map((doubt) => (
        <fieldset key={doubt.listed.row}>
          <legend class="doubt">{doubtLine(doubt, t)}</legend>
          {[true, false].map((isSame) => (
            <label key={String(isSame)} class="tick">
              <input
                type="radio"
                name={`doubt-${doubt.listed.row}`}
                defaultChecked={doubt.isSame === isSame}
                onChange={() => onAnswer({ [doubt.listed.row]: isSame })}
              />
              {t(isSame ? 'same' : 'different')}
            </label>
          ))}
        </fieldset>
      ))}
      {open.length > 5 && (
        <div class="row">
          <button type="button" onClick={() => answerAll(true)}>
            {t('allSame')}
          </button>
          <button type="button" onClick={() => answerAll(false)}>
            {t('allDifferent')}
          </button>
        </div>
      )}
    </div>
  )
}

/** Who loses the vote, who changes, and who is new. */
export function Changes({ preview }: { preview: Preview }): JSX.Element {
  const { added, changed, gone, voteless, unchanged } = preview
  const addedLine = (one: (typeof added.first)[number]): string =>
    [
      personLine(one),
      one.groups,
      one.weight && t('votes', { weight: Number(one.weight) }),
      !one.entitled && t(one.isVoteless ? 'noVote' : 'notInvited'),
    ]
      .filter(Boolean)
      .join(' – ')
  return (
    <>
      <TouchedLinks touched={preview.touched} />
      <Group
        title={t('gone', { count: gone.count })}
        some={gone}
        lineOf={({ before }) => personLine(before)}
      />
      <Group
        title={t('changed', { count: changed.count })}
        some={changed}
        lineOf={(one) => changeLine(one, t)}
      />
      <Group title={t('voteless', { count: voteless.count })} some={voteless} lineOf={personLine} />
      <Group title={t('added', { count: added.count })} some={added} lineOf={addedLine} />
      {unchanged > 0 && <p>{t('unchanged', { count: unchanged })}</p>}
    </>
  )
}

function Group<One>({
  title,
  some,
  lineOf,
}: {
  title: string
  some: Some<One>
  lineOf: (one: One) => string
}): JSX.Element | null {
  const rest = some.count - some.first.length
  return some.count === 0 ? null : (
    <details class="group" open={some.count <= 20}>
      <summary>{title}</summary>
      <ul class="rows">
        {some.first.map((one, at) => (
          <li key={at} dir="auto">
            {lineOf(one)}
          </li>
        ))}
        {rest > 0 && <li>{t('andMore', { count: rest })}</li>}
      </ul>
    </details>
  )
}
