import { type FloorData, handInWords } from '../../../../meeting/parts/floor/data.ts'

export { isInHall } from '../../../../meeting/parts/floor/data.ts'
export type { FloorData, Request, RequestKind } from '../../../../meeting/parts/floor/data.ts'

/** The latest floor data, with its arrival time on the monotonic clock. */
export type Floor = FloorData & { toldAt: number }

export type FloorCommand =
  | { type: 'raise'; kind: FloorData['yourKinds'][number]; note: string }
  | { type: 'lower'; earlier?: true; user?: number; kind?: FloorData['yourKinds'][number] }
  | { type: 'call'; user: number }
  | { type: 'enqueue'; user: number }
  | { type: 'enqueue'; name: string }
  | { type: 'pause'; paused: boolean }
  | { type: 'endspeech' }
  | { type: 'queue'; open: boolean }
  | { type: 'speakingtime'; seconds: number }
  | { type: 'hands'; yes: boolean }
  | { type: 'hands'; question: string | null }

/** A speech's deadline on the monotonic clock, or null if no time is running. */
export type SpeechEnd = { speech: number; endsAt: number } | null

/** Updates a speech's end from a new frame. Among frames about the same speech the least delayed one wins. */
export function endOf({ speaker, toldAt }: Floor, before: SpeechEnd): SpeechEnd {
  if (!speaker || speaker.left === null || speaker.paused) return null
  const endsAt = toldAt + speaker.left
  return {
    speech: speaker.number,
    endsAt: before?.speech === speaker.number ? Math.min(before.endsAt, endsAt) : endsAt,
  }
}

/** The remaining seconds at which the speaking time is announced. */
const marks = [30, 0] as const
export type Mark = (typeof marks)[number]

/**
 * Returns the time mark passed between two readings of the remaining seconds, or null. No mark is announced twice or
 * long after it passed.
 */
export function markPassed(before: number | null, left: number | null): Mark | null {
  if (before === null || left === null) return null
  return marks.find((mark) => before > mark && left <= mark && left > mark - 5) ?? null
}

type Heard = {
  /** For each member whom the page saw on the floor, the id of the last line at that time. */
  spoke: ReadonlyMap<number, number>
  /** Whether several people go by this name, so that a line with it does not say who is meant. */
  isShared: (name: string) => boolean
}

/** The members who asked for the floor in a line, have not spoken since, and are not in the queue. */
export function handsWritten(
  lines: readonly { id: number; from: number | string; name: string; text: string }[],
  isKnown: (user: number) => boolean,
  { spoke, isShared }: Heard,
): number[] {
  const found = new Map<number, string>()
  for (const { id, from, name, text } of lines) {
    if (typeof from !== 'number') continue
    if (handInWords.test(text) && !isKnown(from) && id > (spoke.get(from) ?? 0)) found.set(from, name)
    // A system line says that they got the floor, perhaps before the page was opened.
    else if (name === '')
      for (const [user, called] of found)
        if (text === `${called} has the floor` && !isShared(called)) found.delete(user)
  }
  return Array.from(found.keys())
}
