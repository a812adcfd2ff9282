/** One answer of a poll with its votes. */
export type Share = {
  answer: string
  votes: number
  /** Its fraction of all votes, from 0 to 1. */ part: number
}

export const sumOf = (tally: readonly (number | null)[]): number =>
  tally.reduce<number>((sum, votes) => sum + (votes ?? 0), 0)

/** Returns each answer's share of the votes, in order. */
export function sharesOf(answers: readonly string[], tally: readonly (number | null)[]): Share[] {
  const all = sumOf(tally)
  return answers.map((answer, index) => {
    const votes = tally[index] ?? 0
    return { answer, votes, part: all === 0 ? 0 : votes / all }
  })
}

/** Returns a poll's remaining whole seconds. Both arguments must use the same clock. */
export function secondsLeft(endsAt: number, now: number): number {
  return Math.max(0, Math.ceil((endsAt - now) / 1000))
}

/** A vote with over an hour left is one that the chair ends, and a clock would only hurry people. */
export const isCountedDown = (seconds: number): boolean => seconds <= 3600

/** Formats seconds as 4:05, or 1:04:05 from an hour on. */
export function clockText(seconds: number): string {
  const two = (n: number): string => String(n).padStart(2, '0')
  const [hours, minutes] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60]
  return hours > 0 ? `${hours}:${two(minutes)}:${two(seconds % 60)}` : `${minutes}:${two(seconds % 60)}`
}

/** Moves the focus to the ballot from anywhere. */
export const ballotKey = 'F8'
