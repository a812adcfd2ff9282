import { useLayoutEffect, useRef } from 'preact/hooks'
import { useTools } from '../../live/hooks.ts'
import type { State } from '../../live/state.ts'
import { unrecordedName } from './names.ts'

/** The preparation and its forms go when another officer opens the meeting. The desk then shows these words. */
export function useRescueAtOpening({ meeting }: State, typed: readonly (string | undefined)[]): void {
  const { client, vault } = useTools()
  const words = useRef(typed)
  words.current = meeting?.state === 'pending' ? typed.filter(Boolean) : []
  function rescue(): void {
    if (words.current.length > 0 && client.state.meeting?.state === 'open')
      vault.write(unrecordedName, [...vault.read<string[]>(unrecordedName, []), ...words.current])
  }
  useLayoutEffect(() => rescue, [])
}
