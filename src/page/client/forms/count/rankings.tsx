import type { JSX } from 'preact'
import { useId, useState } from 'preact/hooks'
import { choiceText, noMarks, Paper } from '../../ballot/paper.tsx'
import { type Asked, toCorrect } from '../../ballot/terms.ts'
import type { Choice } from '../../live/assembly/protocol.ts'
import type { EntryProps } from './entry.ts'
import { t } from './texts.ts'

/** The paper of an election, to copy one that was handed in. */
export function Copy({ poll, onTake }: { poll: Asked; onTake: (marks: number[]) => void }): JSX.Element {
  const [choice, choose] = useState<Choice | null>(null)
  const name = useId()
  const fault = toCorrect(poll, choice)
  const take = (): void => {
    onTake(Array.isArray(choice) ? choice : noMarks(poll))
    choose(null)
  }
  return (
    <fieldset class="hall-paper">
      <legend class="hidden">{poll.question}</legend>
      <Paper name={name} terms={poll} choice={choice} onChoose={choose} />
      <button type="button" disabled={fault !== null} onClick={({ detail }) => detail < 2 && take()}>
        {fault ?? t(choice === null ? 'papers.addBlank' : 'papers.add')}
      </button>
    </fieldset>
  )
}

/** Ranked papers, one by one. */
export function RankingsEntry({ poll, entry: { rankings = [] }, onChange }: EntryProps): JSX.Element {
  const rows = rankings.map((ranks, n) => (
    <li key={n} class="spread">
      <bdi>{t('papers.one', { n: n + 1, marks: choiceText(poll, ranks) })}</bdi>
      <button
        type="button"
        class="slim"
        onClick={({ detail }) => detail < 2 && onChange({ rankings: rankings.toSpliced(n, 1) })}
      >
        {t('papers.remove')}
      </button>
    </li>
  ))
  return (
    <>
      <Copy poll={poll} onTake={(ranks) => onChange({ rankings: [...rankings, ranks] })} />
      <ul class="rows hall-rows">{rows.toReversed()}</ul>
    </>
  )
}
