import { useEffect, useState } from 'preact/hooks'
import type { MinutesFacts } from '../../../../meeting/minutes/facts.ts'
import type { NextTerms } from '../../../../meeting/voting/chosen-terms.ts'
import { pagePath } from '../../live/addresses.ts'
import { withKey } from '../../live/hooks.ts'
import type { Result } from '../../live/protocol.ts'
import { read } from '../../kit/request.ts'

type Answers = {
  apologies: { id: number }[]
  'declared-votes.json': Result[]
  'minutes.json': { facts: MinutesFacts }
  'minutes.changes': Record<number, string[]>
  'next-terms.json': NextTerms
  'own-link': { isChair: boolean }
  'void-votes.json': Result[]
}

const retryMs = 3000

/** Reads JSON from below the page's address, and again whenever `version` changes. With null it asks nothing. */
export function useFetchedVersion<Name extends keyof Answers>(
  name: Name,
  version: string | null,
): { data: Answers[Name] | null; isOutdated: boolean } {
  const [last, setLast] = useState<{ data: Answers[Name]; version: string } | null>(null)
  useEffect(() => {
    if (version === null) return
    let isWanted = true
    const load = async (): Promise<void> => {
      const found = await read(withKey(`${pagePath}/${name}`))
        .then((answer) => (answer.ok ? (answer.json() as Promise<Answers[Name]>) : null))
        .catch(() => null)
      if (!isWanted) return
      if (found) setLast({ data: found, version })
      else setTimeout(() => void (isWanted && load()), retryMs)
    }
    void load()
    return () => void (isWanted = false)
  }, [version])
  return { data: last?.data ?? null, isOutdated: last?.version !== version }
}

export const useFetched = <Name extends keyof Answers>(
  name: Name,
  version: string | null,
): Answers[Name] | null => useFetchedVersion(name, version).data
