const perTurn = 4
const everyMs = 1
const waiting: (() => void)[] = []

/**
 * Paces heavy work by resolving for only `perTurn` callers per millisecond. This caps history pages at 256 MB
 * per second.
 */
export function turn(): Promise<void> {
  return new Promise((resolve) => {
    if (waiting.push(resolve) === 1) setImmediate(next)
  })
}

function next(): void {
  const now = waiting.splice(0, perTurn)
  if (waiting.length > 0) setTimeout(next, everyMs)
  for (const resolve of now) resolve()
}
