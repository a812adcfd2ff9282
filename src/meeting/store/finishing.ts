const underWay = new Map<number, Promise<unknown>>()

/**
 * Seals a meeting's end and writes its minutes, once this process is no longer doing that. The first reader comes while
 * the sealer is at it. Otherwise both would check the whole record, and then wait for each other's row until they time out.
 */
export async function finishing<Result>(meeting: number, work: () => Promise<Result>): Promise<Result> {
  const own = (underWay.get(meeting) ?? Promise.resolve()).then(work, work)
  underWay.set(meeting, own)
  try {
    return await own
  } finally {
    if (underWay.get(meeting) === own) underWay.delete(meeting)
  }
}
