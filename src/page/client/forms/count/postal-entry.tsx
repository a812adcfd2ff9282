import type { JSX } from 'preact'
import type { WrittenQuestion } from '../../../../meeting/long/data.ts'
import type { DeskPost } from '../../../../meeting/long/secret/data.ts'
import { Entered } from './entered.tsx'
import { t } from './texts.ts'

type Props = { post: DeskPost; questions: readonly WrittenQuestion[] }

/** The slips and the count of the postal ballots, for whoever confirms them. */
export function PostalEntry({ post, questions }: Props): JSX.Element {
  const { voters, slips, envelopes } = post
  const ticked = new Set(slips)
  const names = (hasVotedOnline: boolean): string[] =>
    voters.flatMap((one) => (ticked.has(one.id) && one.hasVotedOnline === hasVotedOnline ? one.name : []))
  const [opened, setAside] = [names(false), names(true)]
  return (
    <>
      <p dir="auto">{t('post.opened', { n: envelopes, names: t.list(opened) })}</p>
      {setAside.length > 0 && <p dir="auto">{t('post.setAside', { names: t.list(setAside) })}</p>}
      {envelopes > 0 && <PostalTotals post={post} questions={questions} />}
    </>
  )
}

export const PostalTotals = ({ post: { entry }, questions }: Props): JSX.Element => (
  <>
    {questions.map((question) => (
      <div key={question.item} class="postal-question" role="group" aria-label={question.question}>
        <b dir="auto">{question.question}</b>
        <Entered poll={question} count={entry?.counts.find(({ item }) => item === question.item) ?? {}} />
      </div>
    ))}
  </>
)

/** Shows how far a confirmation has come, which takes a moment for each envelope. */
export function Encrypting({ post: { encrypted, envelopes } }: Pick<Props, 'post'>): JSX.Element | null {
  if (encrypted === undefined) return null
  return (
    <label class="postal-progress">
      {t('post.encrypting', { n: encrypted, of: envelopes })}
      <progress value={encrypted} max={envelopes} />
    </label>
  )
}

/** Calls `reload` every second until `confirmation` has settled. */
export function withProgress<Answer>(
  confirmation: Promise<Answer>,
  reload: () => Promise<void>,
): Promise<Answer> {
  const timer = setInterval(() => void reload().catch(() => null), 1000)
  return confirmation.finally(() => clearInterval(timer))
}
