// What the API sends about tokens. The page imports this file.

export const maxTokenName = 40

/** `maker` is null for the command line. */
export type TokenData = Readonly<{
  id: number
  name: string
  mayWrite: boolean
  maker: string | null
  createdAt: string
  usedAt: string | null
}>
