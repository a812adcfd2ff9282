import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { InvitationList } from '../../../../association/invitations/data.ts'
import { useLoaded } from '../api.ts'
import { Fault } from '../controls.tsx'
import type { SectionProps } from '../section.ts'
import { ByMail } from './by-mail.tsx'
import { InvitedList, type Search } from './invited-list.tsx'
import { OnPaper } from './on-paper.tsx'
import { Period } from './period.tsx'
import { t } from './texts.ts'

export { MailSettings } from './mail-settings.tsx'

const isOnlyHere = (url: string): boolean => /^(?:localhost|127\.[\d.]+|\[::1\])$/.test(new URL(url).hostname)

const cautionAbout = (url: string): 'onlyHere' | 'plainHttp' | null =>
  isOnlyHere(url) ? 'onlyHere' : url.startsWith('http:') ? 'plainHttp' : null

/** Sends one meeting's links, and shows what became of them. */
export function Invitations({
  association,
  onChange,
  meeting,
}: SectionProps & { meeting: number }): JSX.Element {
  const path = `/meetings/${meeting}/invitations`
  const [search, setSearch] = useState<Search>({ group: 'all', search: '', from: 0 })
  const query = new URLSearchParams({ ...search, from: String(search.from) }).toString()
  const { data, fault, reload } = useLoaded<InvitationList>(`${path}?${query}`)
  const isSending = (data?.counts.waiting ?? 0) > 0
  useEffect(() => {
    const timer = setInterval(() => void (document.hidden || reload()), isSending ? 1500 : 5000)
    return () => clearInterval(timer)
  }, [reload, isSending])
  const hasBegun = data !== null && data.counts.unsent < data.counts.all
  useEffect(() => {
    if (hasBegun && !association.hasInvited) void onChange()
  }, [hasBegun])
  const caution = cautionAbout(association.url)
  if (!data) return <Fault>{fault}</Fault>
  return (
    <>
      <Fault>{fault}</Fault>
      {caution && <p class="caution">{t(caution, { url: association.url })}</p>}
      {!data.isOver && data.convening && <Period convening={data.convening} />}
      {!data.isOver && <ByMail path={path} list={data} onChange={reload} />}
      {!data.isOver && !data.mailsOnly && <OnPaper path={path} counts={data.counts} />}
      <InvitedList path={path} list={data} search={search} onSearch={setSearch} onChange={reload} />
    </>
  )
}
