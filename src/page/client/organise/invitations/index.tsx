import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { type InvitationList, isOnlyHere } from '../../../../association/invitations/data.ts'
import { type Loaded, useLoaded } from '../api.ts'
import { Fault } from '../controls.tsx'
import type { InvitationsPath } from '../routes.ts'
import type { SectionProps } from '../section.ts'
import { ByMail } from './by-mail.tsx'
import { InvitedList, type Search } from './invited-list.tsx'
import { OnPaper, queryOf, usualLayout } from './on-paper.tsx'
import { t } from './texts.ts'
import { Contents } from './wording.tsx'

export { MailSettings } from './mail-settings.tsx'

/** What is wrong with the address with which links begin, if anything. */
export function LinksCaution({ url }: { url: string }): JSX.Element | null {
  const caution = isOnlyHere(url) ? 'onlyHere' : url.startsWith('http:') ? 'plainHttp' : null
  return caution && <p class="caution">{t(caution, { url })}</p>
}

/** Keeps the list up to date, more often while mails are going out. */
export function useList(address: InvitationsPath | `${InvitationsPath}?${string}`): Loaded<InvitationList> {
  const loaded = useLoaded(address)
  const { data, reload } = loaded
  const isSending = (data?.counts.waiting ?? 0) > 0
  useEffect(() => {
    const timer = setInterval(() => void (document.hidden || reload()), isSending ? 1500 : 5000)
    return () => clearInterval(timer)
  }, [reload, isSending])
  return loaded
}

/** Sends one meeting's links, and shows what became of them. */
export function Invitations({
  association,
  onChange,
  meeting,
}: SectionProps & { meeting: number }): JSX.Element {
  const path = `/meetings/${meeting}/invitations` as const
  const [search, setSearch] = useState<Search>({ group: 'all', search: '', from: 0 })
  const [layout, setLayout] = useState(usualLayout(association.language))
  const query = new URLSearchParams({ ...search, from: String(search.from) }).toString()
  const { data, fault, isLoading, reload } = useList(`${path}?${query}`)
  const hasBegun = data !== null && data.counts.unsent < data.counts.all
  // A chair who has opened the desk has used a link already, so every further change is looked at.
  useEffect(() => {
    if (hasBegun && !association.hasInvited) void onChange()
  }, [JSON.stringify([data?.counts, data?.convening?.ways])])
  if (!data) return <Fault>{fault}</Fault>
  const props = { path, url: association.url, list: data, onChange: reload }
  const { outdated, toUpdate, waiting } = data.counts
  const unmailed = data.server ? outdated - toUpdate : outdated
  return (
    <>
      <Fault>{fault}</Fault>
      <LinksCaution url={association.url} />
      {!data.isOver && outdated > 0 && waiting === 0 && (
        <p class="caution">
          {t(data.isVote ? 'vote.changed' : 'changed', { n: outdated })}{' '}
          {toUpdate > 0 && data.wording.opening + data.wording.closing !== '' && t('changed.wording')}{' '}
          {unmailed > 0 && !data.mailsOnly && t('changed.print')}
        </p>
      )}
      {!data.isOver && <ByMail {...props} />}
      {!data.isOver && <Contents {...props} />}
      {!data.isOver && !data.mailsOnly && <OnPaper {...props} layout={layout} onLayout={setLayout} />}
      <InvitedList
        {...props}
        layout={queryOf(layout)}
        isLoading={isLoading}
        search={search}
        onSearch={setSearch}
      />
    </>
  )
}

type DueProps = Loaded<InvitationList> & { meeting: number; url: string; hasMinutes: boolean }

/** What members have not been told yet: a change, or the minutes. */
export function MailsDue({ meeting, url, hasMinutes, data, reload }: DueProps): JSX.Element | null {
  const path = `/meetings/${meeting}/invitations` as const
  if (!data) return null
  if (data.isOver) return hasMinutes ? <ByMail path={path} url={url} list={data} onChange={reload} /> : null
  return data.counts.outdated === 0 ? null : (
    <p class="caution">
      {t(data.isVote ? 'vote.changed' : 'changed', { n: data.counts.outdated })}{' '}
      <a class="link" href={`#meeting/${meeting}/invitations`}>
        {t('changed.tell')}
      </a>
    </p>
  )
}
