import type { SealData } from './data.ts'

/** The state is the record's newest seal. Only the sealer changes it; no command does. */
export type MinutesTypes = {
  command: never
  fact: { type: 'sealed'; seal: SealData }
  state: SealData | null
  stored: SealData | null
  write: never
}
