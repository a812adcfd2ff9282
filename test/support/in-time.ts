/** A longer wait would look like a hang to the runner. */
const maxSeconds = 150

/**
 * Plays a scene whose steps have to come before a deadline that the server keeps in real seconds. The scene sets that
 * deadline, and returns null if the clock shows that the machine was too slow. It is then played with twice the time.
 * An error is never a reason to play it again.
 */
export async function playInTime<Result>(
  firstSeconds: number,
  scene: (seconds: number) => Promise<Result | null>,
): Promise<Result> {
  for (let seconds = firstSeconds; seconds <= maxSeconds; seconds *= 2) {
    const result = await scene(seconds)
    if (result !== null) return result
  }
  throw new Error(`the scene missed every deadline of up to ${maxSeconds} seconds`)
}

/** Returns a function that says whether this many seconds have passed since now. */
export function startCountdown(seconds: number): () => boolean {
  const end = performance.now() + seconds * 1000
  return () => performance.now() >= end
}
