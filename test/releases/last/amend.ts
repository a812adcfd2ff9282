/** Replaces one expectation in a test of the release. The test then runs to its end, so that it hides nothing. */
export type Amendment = Readonly<{ file: string; before: string; after: string; reason: string }>

export function amend(source: string, { file, before, after }: Amendment): string {
  const parts = source.split(before)
  if (parts.length !== 2)
    throw new Error(`${file} has this ${parts.length - 1} times instead of once: ${before}`)
  return parts.join(after)
}
