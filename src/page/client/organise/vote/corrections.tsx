import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { type DeskData, longLimits, mayEndEarly } from '../../../../meeting/long/data.ts'
import { namesOn } from '../../../../meeting/voting/marks.ts'
import { BoxAhead } from '../../forms/box-ahead.tsx'
import { LimitedArea } from '../../kit/limited.tsx'
import { Asking, Field, sendOnce, useDraft, useLoaded, useOwnDrafts } from '../hooks.ts'
import { askDesk } from './desk.ts'
import { isSecondEntry } from './incidents.tsx'
import { t } from './texts.ts'
import { wallTimeOf } from './times.ts'

type Props = { desk: DeskData; reload: () => Promise<void> }

const routes = {
  notice: 'notice',
  takeBack: 'paper',
  strike: 'elector',
  putBack: 'elector',
  withdraw: 'withdrawal',
  standsAgain: 'withdrawal',
} as const
type Act = keyof typeof routes

/** Somebody whom an act can concern: the fields that name them in its request, and what it would do. */
type Subject = {
  name: string
  id?: number
  body:
    | { member: number; entitled?: boolean }
    | { member: number; receivedOn: string; answers: [] }
    | { item: number; answer: number; stands: boolean }
  effect: () => string
}

function subjectsOf(
  act: Exclude<Act, 'notice'>,
  { voters, turnout, struck, questions, terms, secret, presiding, now, zone, incidents }: DeskData,
): Subject[] {
  if (act === 'putBack')
    return struck.map((one) => ({ ...one, body: { member: one.id }, effect: () => t('putBack.about') }))
  if (act === 'takeBack') {
    const receivedOn = wallTimeOf(now, zone).slice(0, 10)
    return voters
      .filter(({ onPaper }) => onPaper.length > 0)
      .map(({ id, name, onPaper }) => ({
        id,
        name,
        body: { member: id, receivedOn, answers: [] },
        effect: () => t('takeBack.about', { n: onPaper.length }),
      }))
  }
  if (act === 'strike')
    return voters.map(({ id, name, answered }) => ({
      id,
      name: isSecondEntry(incidents, id) ? t('strike.secondEntry', { name }) : name,
      body: { member: id, entitled: false },
      effect: () =>
        [
          secret && answered > 0 ? t('strike.secret') : t('strike.about', { n: answered }),
          presiding?.member === id && t('strike.chair'),
          secret?.tellers.some((one) => one.id === id) && t('strike.teller'),
          mayEndEarly(terms) && t('strike.wholePeriod'),
        ]
          .filter(Boolean)
          .join(' '),
    }))
  const stands = act === 'standsAgain'
  const effect = (): string => `${t(`${act}.about`)} ${t('withdraw.voters', { n: turnout.voted })}`
  return questions.flatMap(({ item, question, answers, election }) =>
    namesOn({ answers, election }).flatMap((name, answer) =>
      election && (election.withdrawn ?? []).includes(answer) === stands
        ? [{ name: `${name} – ${question}`, body: { item, answer, stands }, effect }]
        : [],
    ),
  )
}

const isUpkeep = ({ departed, incidents }: DeskData, { id = 0 }: Subject): boolean =>
  departed.some((one) => one.id === id) || isSecondEntry(incidents, id)

const keyOf = ({ body }: Subject): string => JSON.stringify(body)

/** Member numbers tell namesakes apart. */
function SubjectField({
  subjects,
  chosen,
  onChoose,
}: {
  subjects: Subject[]
  chosen: string
  onChoose: (key: string) => void
}): JSX.Element {
  const numbers = new Map<number | undefined, string | null>(
    useLoaded('/people').data?.map(({ id, number }) => [id, number]),
  )
  return (
    <Field label={t('correct.who')}>
      <select value={chosen} onChange={({ currentTarget }) => onChoose(currentTarget.value)}>
        <option value="">–</option>
        {subjects.map((one) => (
          <option key={keyOf(one)} value={keyOf(one)}>
            {numbers.get(one.id) ? `${one.name} (${numbers.get(one.id)})` : one.name}
          </option>
        ))}
      </select>
    </Field>
  )
}

/** Asks whom an act concerns and why, and says what it does to answers. A notice concerns everybody. */
function Correction({
  act,
  desk,
  reload,
  onDone,
}: Props & { act: Act; onDone: (isDone: boolean) => void }): JSX.Element | null {
  const draft = useDraft(useOwnDrafts(), `${act} ${desk.meeting}`, { chosen: '', text: '' }, (typed) => [
    typed.text,
  ])
  const [chosen, choose] = draft.field('chosen')
  const [text, setText] = draft.field('text')
  const subjects = act === 'notice' ? null : subjectsOf(act, desk)
  if (subjects?.length === 0) return null
  const subject = chosen === '' ? undefined : subjects?.find((one) => keyOf(one) === chosen)
  const send = async (): Promise<void> => {
    onDone(false)
    const request = subject ? { ...subject.body, reason: text } : { text }
    await sendOnce(draft, request, (body) => askDesk(desk.meeting, routes[act], body))
    draft.discard()
    await reload()
    onDone(true)
  }
  return (
    <Asking
      label={t(act)}
      title={t(act)}
      yes={t('correct.yes')}
      isIncomplete={text.trim() === '' || (subjects !== null && !subject)}
      draft={draft}
      onYes={send}
    >
      {subjects && <SubjectField subjects={subjects} chosen={chosen} onChoose={choose} />}
      <p role="status">
        {subjects
          ? subject?.effect()
          : t('notice.about', { length: longLimits.notice, max: longLimits.notices })}
      </p>
      {act === 'strike' && subject && !isUpkeep(desk, subject) && <BoxAhead lead="box.taken" when="close" />}
      {(act === 'withdraw' || act === 'standsAgain') && <BoxAhead lead="always.candidates" />}
      <Field label={t(subjects ? 'abandon.reason' : 'notice.text')}>
        <LimitedArea
          rows={subjects ? 2 : 4}
          dir="auto"
          limit={subjects ? longLimits.reason : longLimits.notice}
          value={text}
          onInput={({ currentTarget }) => setText(currentTarget.value)}
        />
      </Field>
      {!subjects && <p class="hint">{t('correct.about')}</p>}
    </Asking>
  )
}

export const correctionsOf = ({ actions }: DeskData): Act[] =>
  (Object.keys(routes) as Act[]).filter((act) => actions.includes(routes[act]))

/** What an officer can put right without calling the vote off. */
export function Corrections({ desk, reload }: Props): JSX.Element | null {
  const [isDone, setDone] = useState(false)
  const acts = correctionsOf(desk)
  return acts.length === 0 ? null : (
    <>
      {acts.map((act) => (
        <Correction key={act} act={act} desk={desk} reload={reload} onDone={setDone} />
      ))}
      <p role="status">{isDone && t('correct.done')}</p>
    </>
  )
}

export const CorrectionsCard = (props: Props): JSX.Element => (
  <section class="card stack corrections">
    <h3>{t('correct')}</h3>
    {props.desk.actions.includes('newElector') && (
      <a class="button" href={`#vote/${props.desk.meeting}/add`}>
        {t('add')}
      </a>
    )}
    <Corrections {...props} />
  </section>
)
