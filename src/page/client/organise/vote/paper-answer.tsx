import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { Choice } from '../../../../meeting/assembly/data.ts'
import { type DeskData, mayEndEarly, type SentPaper } from '../../../../meeting/long/data.ts'
import { markedIn } from '../../../../meeting/voting/marks.ts'
import { isRanked } from '../../../../meeting/voting/ranks.ts'
import { noMarks, Paper } from '../../ballot/paper.tsx'
import { howTo } from '../../ballot/terms.ts'
import { Field, Form, Refused, useAction } from '../hooks.ts'
import { OneMember } from './one-member.tsx'
import { t } from './texts.ts'
import { wallTimeOf } from './times.ts'
import { phaseHas } from '../../../../meeting/voting/phase-kinds.ts'

type Props = {
  desk: DeskData
  /** The place to which its way out leads, such as `vote/3`. */
  back: string
  onSend: (paper: SentPaper) => Promise<unknown>
  reload: () => Promise<void>
}

/** Enters answers that came on paper, one member after another. */
export function PaperAnswer({ desk, back, onSend, reload }: Props): JSX.Element {
  const { voters, forms = [], zone, now } = desk
  const [form, setForm] = useState<string | undefined>()
  const questions =
    forms.length > 1 ? (forms.find(({ code }) => code === form)?.questions ?? []) : desk.questions
  const today = wallTimeOf(now, zone).slice(0, 10)
  const action = useAction(t)
  const [member, choose] = useState<number | null>(null)
  const [receivedOn, setDay] = useState(today)
  const [choices, setChoices] = useState<Readonly<Record<number, Choice | null>>>({})
  const [voidItems, setVoidItems] = useState<number[]>([])
  const [entered, setEntered] = useState<string | null>(null)
  const voter = voters.find(({ id }) => id === member)
  const mark = (item: number, choice: Choice | null, isVoid = false): void => {
    setChoices({ ...choices, [item]: choice })
    setVoidItems([...voidItems.filter((one) => one !== item), ...(isVoid ? [item] : [])])
  }
  const enter = async (): Promise<void> => {
    const answers = questions.flatMap(({ item, version }) => {
      const choice = choices[item] ?? null
      // With this, a request that the network has held up cannot undo a later one.
      const replaces = voter?.onPaper.find((one) => one.item === item)?.at ?? null
      return choice === null ? [] : [{ item, choice, version, replaces }]
    })
    setEntered(null)
    if (!voter) throw new Refused('nobodyChosen')
    if (forms.length > 1 && form === undefined) throw new Refused('whichForm')
    if (answers.length === 0) throw new Refused('nothingMarked')
    const takenBack = desk.incidents.filter(
      (one) => one.type === 'paperTakenBack' && one.member === member,
    ).length
    try {
      await onSend({
        member: voter.id,
        receivedOn,
        answers,
        form,
        takenBack,
        voidItems: voidItems.filter((item) => choices[item]),
        defersEnd: mayEndEarly(desk.terms) && phaseHas(desk.phase, 'takesAnswers'),
      })
    } finally {
      // After a refusal too, the next attempt has to know what is stored.
      await reload()
    }
    setEntered(voter.name)
    choose(null)
    setChoices({})
    setForm(undefined)
  }
  const beside = (
    <>
      <a class="button" href={`#${back}`}>
        {t('back')}
      </a>
      <p role="status">{entered !== null && t('paper.entered', { name: entered })}</p>
    </>
  )
  return (
    <Form action={action} submit={t('paper.submit')} onSubmit={enter} beside={beside}>
      <OneMember label={t('paper.who')} people={voters} chosen={member} onChoose={choose} />
      {voter?.way && <p class="caution">{t('paper.hasVoted', { name: voter.name, way: voter.way })}</p>}
      <Field label={t('paper.day')} hint={t('paper.about')}>
        <input
          required
          type="date"
          max={today}
          value={receivedOn}
          onInput={({ currentTarget }) => setDay(currentTarget.value)}
        />
      </Field>
      {forms.length > 1 && (
        <Field label={t('paper.form')}>
          <select
            value={form ?? '-'}
            onChange={({ currentTarget }) => {
              setForm(currentTarget.value)
              setChoices({})
            }}
          >
            <option value="-" hidden>
              …
            </option>
            {forms.map(({ code }) => (
              <option key={code} value={code}>
                {code || t('paper.noVersion')}
              </option>
            ))}
          </select>
        </Field>
      )}
      {form !== undefined && form !== forms[0]?.code && (
        <p class="caution">{t(desk.kind === 'long' ? 'refused.outdatedForm' : 'paper.oldForm')}</p>
      )}
      {questions.map((question) => {
        const { item, label, answers, election } = question
        const choice = choices[item] ?? null
        return (
          <fieldset key={item} class="stack">
            <legend dir="auto">{`${label}. ${question.question}`}</legend>
            {election && <p class="hint">{howTo(election, answers.length)}</p>}
            <Paper
              name={`paper-${item}`}
              terms={question}
              choice={choice}
              onChoose={(chosen) => mark(item, chosen)}
            />
            {election && choice === null && (
              <button type="button" class="link" onClick={() => mark(item, noMarks(question))}>
                {t('paper.blank')}
              </button>
            )}
            {isRanked(election?.method) && !(choice && voidItems.includes(item)) && (
              <button type="button" class="link" onClick={() => mark(item, noMarks(question), true)}>
                {t('paper.void')}
              </button>
            )}
            {Array.isArray(choice) && markedIn(choice) === 0 && (
              <p role="status">{t(voidItems.includes(item) ? 'paper.isVoid' : 'paper.isBlank')}</p>
            )}
            {choice !== null && (
              <button type="button" class="link" onClick={() => mark(item, null)}>
                {t('paper.clear')}
              </button>
            )}
          </fieldset>
        )
      })}
    </Form>
  )
}
