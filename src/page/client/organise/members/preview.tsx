import type { JSX } from 'preact'
import type { Preview, RightsChange, Some } from '../../../../association/members/data.ts'
import type { Answers } from '../../../../association/members/match.ts'
import { changeLine, doubtLine, goneLine, personLine } from '../../../../association/members/words.ts'
import { LostVoteBox } from '../lost-vote-box.tsx'
import { dayOf } from '../when.ts'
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
        <fieldset key={doubt.listed.row} data-open={doubt.isSame === null || undefined}>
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

/** Who gains or loses a vote or a group. This is never folded. */
export function Rights({ rights }: { rights: RightsChange }): JSX.Element | null {
  const lines = [
    { text: 'losingVote', some: rights.losing, name: '' } as const,
    { text: 'gainingVote', some: rights.gaining, name: '' } as const,
    ...rights.groups.map(({ name, losing }) => ({ text: 'losingGroup', some: losing, name }) as const),
    ...rights.groups.map(({ name, gaining }) => ({ text: 'gainingGroup', some: gaining, name }) as const),
  ].filter(({ some }) => some.count > 0)
  const losing = Math.max(...[rights, ...rights.groups].map((one) => one.losing.count))
  return lines.length === 0 ? null : (
    <>
      <ul class="remarks">
        {lines.map(({ text, some: { count, first }, name }) => (
          <li key={`${text} ${name}`}>
            <b>{t(text, { count, name })}</b> <bdi>{first.join(' · ')}</bdi>
            {count > first.length && ` ${t('andMore', { count: count - first.length })}`}
          </li>
        ))}
      </ul>
      <LostVoteBox n={losing} />
    </>
  )
}

/** Who is gone, who changes, and who is new. */
export function Changes({ preview }: { preview: Preview }): JSX.Element {
  const { added, changed, gone, voteless, leavers, unchanged } = preview
  const addedLine = (one: (typeof added.first)[number]): string =>
    [
      personLine(one),
      one.groups,
      one.joined && `${t('role.joined')} ${one.joined}`,
      one.weight && t('votes', { weight: Number(one.weight) }),
      !one.entitled && t(one.isVoteless ? 'noVote' : 'notInvited'),
    ]
      .filter(Boolean)
      .join(' – ')
  return (
    <>
      <Group title={t('gone', { count: gone.count })} some={gone} lineOf={(one) => goneLine(one, t)} />
      <Group
        title={t('changed', { count: changed.count })}
        some={changed}
        lineOf={(one) => changeLine(one, t)}
      />
      <Group
        title={t('leavers', { count: leavers.count })}
        some={leavers}
        lineOf={(one) => `${personLine(one)} – ${t('leftOn', { day: dayOf(one.left ?? '') })}`}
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
