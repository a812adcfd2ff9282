/** Rejects if `promise` takes longer than `milliseconds`. The work itself goes on. */
export async function inTime<T>(
  promise: Promise<T>,
  milliseconds: number,
  errorOf: (reason: string) => Error = (reason) => new Error(reason),
): Promise<T> {
  let timer: NodeJS.Timeout | undefined
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(errorOf(`no answer within ${milliseconds / 1000} s`)), milliseconds)
  })
  try {
    return await Promise.race([promise, late])
  } finally {
    clearTimeout(timer)
  }
}
