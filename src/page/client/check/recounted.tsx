import type { JSX } from 'preact'
import type { Published } from '../../../meeting/parts/ballot/published.ts'
import { isRanked, rankingText } from '../../../meeting/voting/ranks.ts'
import { answerText, verdictText } from '../../../meeting/documents/minutes/verdict.ts'
import { restatedRows } from '../../../meeting/documents/minutes/restated.ts'
import type { Findings, FoundBallot } from '../../../meeting/minutes/check-file.ts'
import type { MinutesFacts, MinutesPoll } from '../../../meeting/minutes/facts.ts'
import { minutesTexts as words, reasonTexts, t } from './texts.ts'
import { type Passing, passingsOn } from '../../../meeting/voting/seats.ts'

const labelled = (label: string, text: string | number): string =>
  words('labelled', { label, text: typeof text === 'number' ? t.number(text) : text })

const tallyText = (answers: readonly string[], tally: readonly (number | null)[]): string =>
  answers.map((answer, n) => labelled(answerText(answer, words), tally[n] ?? '–')).join(' · ')

function pollText(poll: MinutesPoll, passings: Passing[]): string {
  const { ending, answers, tally } = poll
  if (ending === null || ending === 'aborted') return words(ending === null ? 'underWay' : 'aborted')
  return verdictText(poll, words, reasonTexts, { passings }) ?? tallyText(answers, tally ?? [])
}

/** Why a vote resolves nothing, or not all that it carried. */
function standingLines({ polls, standings }: MinutesFacts, { id, decision }: MinutesPoll): string[] {
  const { replacedBy, replacedItems = [], whole } = standings?.votes.find(({ poll }) => poll === id) ?? {}
  const questionOf = (poll: number): string => polls.find((one) => one.id === poll)?.question ?? ''
  if (replacedBy !== undefined) return [t('replaced', { question: questionOf(replacedBy) })]
  if (whole && whole !== 'included' && decision?.outcome?.carried) return [words(`standing.${whole}`)]
  return replacedItems.map(({ by }) => t('replacedInPart', { question: questionOf(by) }))
}

function listLines({ answers, tally, against, blank, unread = 0, election, onPaper }: Published): string[] {
  const votes = tallyText(answers, tally)
  return [
    isRanked(election?.method) ? labelled(words('firsts'), votes) : votes,
    ...(against && election?.method === 'each'
      ? [labelled(words('against'), tallyText(answers, against))]
      : []),
    ...(blank > 0 ? [labelled(words('blank'), blank)] : []),
    ...(unread > 0 ? [labelled(t('void'), unread)] : []),
    ...(onPaper ? [t('onPaper', { n: onPaper })] : []),
  ]
}

/** The results of a file whose numbers the check has computed too. */
export function Recounted({
  findings: { facts, list, restated = [] },
}: {
  findings: Findings
}): JSX.Element | null {
  const votes = list
    ? [{ isDeclared: false, question: list.question, lines: listLines(list) }]
    : (facts?.polls ?? []).map((poll) => ({
        isDeclared: poll.decision?.manner === 'declared',
        question: poll.question,
        lines: [
          pollText(poll, passingsOn(poll.item, facts?.long?.incidents ?? [])),
          ...(facts ? standingLines(facts, poll) : []),
        ],
      }))
  const changes = (facts ? restatedRows(facts, restated, words) : []).map(([subject, sealed, now]) => ({
    question: subject,
    lines: [labelled(words('restated.sealed'), sealed), labelled(words('restated.now'), now)],
  }))
  return (
    <>
      <VoteList title={t('recounted')} votes={votes.filter(({ isDeclared }) => !isDeclared)} />
      <VoteList title={t('onlyDeclared')} votes={votes.filter(({ isDeclared }) => isDeclared)} />
      <VoteList title={words('restated')} votes={changes} />
    </>
  )
}

type VoteListProps = { title: string; votes: readonly { question: string; lines: string[] }[] }

function VoteList({ title, votes }: VoteListProps): JSX.Element | null {
  if (votes.length === 0) return null
  return (
    <section>
      <h2>{title}</h2>
      <ul class="recounted">
        {votes.map(({ question, lines }, n) => (
          <li key={n}>
            <p dir="auto">{question}</p>
            {lines.map((line) => (
              <strong key={line}>{line}</strong>
            ))}
          </li>
        ))}
      </ul>
    </section>
  )
}

function choiceText({ list: { answers, election }, says }: FoundBallot): string {
  if (says === 'unread') return t('void')
  if (typeof says === 'number') return answerText(answers[says] ?? '', words)
  if (!says?.some((mark) => mark !== 0)) return words('blank')
  if (isRanked(election?.method)) return rankingText(answers, says)
  return says
    .flatMap((mark, n) =>
      mark === 0 ? [] : [words(mark > 0 ? 'forName' : 'againstName', { name: answers[n] ?? '' })],
    )
    .join(' · ')
}

/** What a secret ballot says. It is folded, as others may be looking on. */
export const Choice = ({ ballot }: { ballot: FoundBallot }): JSX.Element => (
  <details>
    <summary>{t('showChoice')}</summary>
    <p dir="auto">{choiceText(ballot)}</p>
  </details>
)
