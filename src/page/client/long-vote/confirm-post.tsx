import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { DeskData, VoteData } from '../../../meeting/long/data.ts'
import type { DeskPost } from '../../../meeting/long/secret/data.ts'
import { MainButton } from '../ballot/step.tsx'
import { Encrypting, PostalEntry, withProgress } from '../forms/count/postal-entry.tsx'
import { PostalSheet } from '../forms/count/postal-sheet.tsx'
import { t } from '../forms/count/texts.ts'
import { read, request } from '../kit/request.ts'
import type { VoteClient } from './client.ts'

type Props = { client: VoteClient; data: VoteData; linkPath: string }

/** The server answers once it has encrypted the papers. */
const confirmationMs = 120_000

/** Shows what an organiser has entered, and confirms it. */
export function ConfirmPost({ client, data, linkPath }: Props): JSX.Element | null {
  const [post, setPost] = useState<DeskPost | null>(null)
  /** The version that the reader says they have checked. */
  const [checked, setChecked] = useState<number | null>(null)
  const [isRefused, setRefused] = useState(false)
  const [isSending, setSending] = useState(false)
  const load = async (): Promise<void> => {
    const answer = await read(`${linkPath}/vote.desk`)
    if (answer.ok) setPost(((await answer.json()) as DeskData).post ?? null)
  }
  // The page's own next look tries again.
  useEffect(() => void load().catch(() => null), [data.now])
  if (!post) return null
  const { entry, isOwn, mayConfirm } = post
  if (!entry || !mayConfirm)
    return <p class="notice">{t(isOwn && !entry?.isOutdated ? 'post.own' : 'post.awaited')}</p>
  const { version } = entry
  // The client takes each answer for a member's data, and this route answers with the officers'.
  const confirm = async (): Promise<void> => {
    const sent = {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ version }),
    }
    setSending(true)
    const confirmation = request(`${linkPath}/vote.postconfirm`, sent, confirmationMs)
    const answer = await withProgress(confirmation, load).catch(() => null)
    setSending(false)
    setRefused(answer?.ok !== true)
    await client.refresh()
  }
  return (
    <section class="postal-entry" aria-label={t('post.title')}>
      <h2>{t('post.title')}</h2>
      <p>{t('count.check', { name: entry.by })}</p>
      <PostalEntry post={post} questions={data.questions} />
      <PostalSheet title={data.title} post={post} questions={data.questions} />
      <label class="choice">
        <input
          type="checkbox"
          checked={checked === version}
          onChange={({ currentTarget }) => setChecked(currentTarget.checked ? version : null)}
        />
        {t('post.checked')}
      </label>
      {isRefused && <p role="alert">{t('post.unconfirmed')}</p>}
      <Encrypting post={post} />
      <MainButton
        label={t('count.confirm')}
        onPress={checked === version && !isSending ? () => void confirm() : null}
      />
    </section>
  )
}
