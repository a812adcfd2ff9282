import { useEffect, useState } from 'preact/hooks'
import { request } from '../../kit/request.ts'
import { pagePath } from '../../live/addresses.ts'
import { withKey } from '../../live/hooks.ts'
import { useFetched } from './fetched.ts'

type Apologies = Readonly<{
  /** Null until they are read. */
  apologies: { id: number }[] | null
  isSaving: boolean
  hasFailed: boolean
  storeApology: (member: number, isSent: boolean) => Promise<void>
}>

/** Those who have sent apologies. They are read again whenever `version` changes, and not at all while it is null. */
export function useApologies(version: number | null): Apologies {
  const [saved, setSaved] = useState({ times: 0, hasFailed: false })
  const [isSaving, setSaving] = useState(false)
  const apologies = useFetched('apologies', version === null ? null : `${version} ${saved.times}`)
  useEffect(() => setSaving(false), [apologies])

  async function storeApology(member: number, isSent: boolean): Promise<void> {
    setSaving(true)
    const body = new URLSearchParams({ member: String(member), sent: isSent ? 'yes' : 'no' })
    const answer = await request(withKey(`${pagePath}/apologies`), { method: 'POST', body }).catch(() => null)
    setSaved(({ times }) => ({ times: times + 1, hasFailed: !answer?.ok }))
  }

  return { apologies, isSaving, hasFailed: saved.hasFailed, storeApology }
}
