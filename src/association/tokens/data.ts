// What the API sends about tokens. The page imports this file.

export const maxTokenName = 40

/** `maker` is null for the command line. */
export type TokenData = Readonly<{
  id: number
  name: string
  mayWrite: boolean
  /** Whether it reads the meetings and votes that are not for all members. */
  readsGroups: boolean
  readsMembers: boolean
  maker: string | null
  createdAt: string
  usedAt: string | null
}>
