import { useState } from 'preact/hooks'
import type { Vault } from '../kit/vault.ts'
import type { Choice } from '../live/assembly/protocol.ts'
import { useTools } from '../live/hooks.ts'

type Marking = Readonly<{
  forAll: Choice | null
  apart: Readonly<Record<number, Choice | null>>
  /** Whose paper is shown, if they are marked one by one. */
  turn: number | null
}>

/** The marks of a ballot that is not cast. The browser keeps them until it is, or until its vote has ended. */
type Draft = Marking & { poll: number }

const name = 'marks'

export const draftIn = (vault: Vault): Draft | null => vault.read<Draft | null>(name, null)

export const dropDraft = (vault: Vault): void => vault.write(name, null)

/** The marks on the user's papers, which survive a reload, and the function that changes some. */
export function useMarks(poll: number, first: Marking): [Marking, (change: Partial<Marking>) => void] {
  const { vault } = useTools()
  const [marks, set] = useState<Marking>(() => {
    const draft = draftIn(vault)
    return draft?.poll === poll ? draft : first
  })
  return [
    marks,
    (change) =>
      set((before) => {
        const draft: Draft = { ...before, ...change, poll }
        vault.write(name, draft)
        return draft
      }),
  ]
}
