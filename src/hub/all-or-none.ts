type Closable = { close: () => void }

/**
 * Opens resources that belong together. `open` passes each to `keep` as soon as it exists. If `open` rejects, they are
 * closed in reverse order and the error is rethrown.
 */
export async function allOrNone<T>(
  open: (keep: <One extends Closable>(one: One) => One) => Promise<T>,
): Promise<T> {
  const kept: Closable[] = []
  try {
    return await open((one) => {
      kept.push(one)
      return one
    })
  } catch (error) {
    for (const one of kept.reverse()) one.close()
    throw error
  }
}
