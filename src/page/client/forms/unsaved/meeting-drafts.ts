// The drafts of an officer who is in a meeting.

import { useEffect, useLayoutEffect, useMemo, useState } from 'preact/hooks'
import type { StoredDrafts } from '../../kit/drafts/store.ts'
import { useTools } from '../../live/hooks.ts'
import { type DeskValueName, type DeskValues, readValue, valueDraft } from './desk-values.ts'
import { openMeetingDrafts } from './former.ts'

export function useMeetingDrafts(): StoredDrafts {
  const { client, vault } = useTools()
  const { you, meeting } = client.state
  return useMemo(() => openMeetingDrafts(you?.id ?? 0, meeting?.id ?? 0, vault), [you?.id, meeting?.id])
}

/** Like `useKept`, but it belongs to the person, and ends as their other drafts do. */
export function useDeskValue<Name extends DeskValueName>(
  name: Name,
  first: DeskValues[Name],
): [DeskValues[Name], (value: DeskValues[Name]) => void] {
  const drafts = useMeetingDrafts()
  const read = (): DeskValues[Name] => readValue(drafts, name) ?? first
  const [value, set] = useState(read)
  useEffect(() => drafts.watch(name, () => set(read)), [drafts])
  function keep(next: DeskValues[Name]): void {
    set(() => next)
    drafts.write(name, next === first ? null : valueDraft(name, next))
  }
  return [value, keep]
}

/** Which of the places that have words now have had some ever since the page found them. */
export function useRestored(withWords: readonly string[]): readonly string[] {
  const [found, setFound] = useState(withWords)
  const still = found.filter((place) => withWords.includes(place))
  useLayoutEffect(() => {
    if (still.length < found.length) setFound(still)
  }, [still.length])
  return still
}
