/**
 * `secretary` and `member` are played by the demo. `free` is a seat for a person, and `away` somebody who gave a proxy.
 * `leaning` is the place of the answer that they prefer: enough prefer the first that no vote ends in a tie.
 */
export type Person = Readonly<{
  id: string
  name: string
  part: 'chair' | 'secretary' | 'member' | 'free' | 'away'
  leaning?: number
  /** The `id` of the member whose proxy they hold. */
  holds?: string
  greeting?: string
}>

/** The members of the sample association. A demo's folder stores their ids in this order. */
export const people: readonly Person[] = [
  { id: 'asa', name: 'Åsa Lindström', part: 'chair' },
  {
    id: 'zoe',
    name: 'Zoë van den Berg',
    part: 'secretary',
    greeting: 'Good evening! I’m taking the minutes. Ready when you are, Åsa.',
  },
  {
    id: 'siobhan',
    name: "Siobhán O'Brien",
    part: 'member',
    holds: 'ivan',
    greeting: 'Hello! Ivan can’t make it, so I have his proxy.',
  },
  { id: 'jose', name: 'José Núñez', part: 'member' },
  { id: 'lukasz', name: 'Łukasz Żółkiewski', part: 'member' },
  { id: 'eleni', name: 'Eleni Papadopoulou', part: 'member', leaning: 1 },
  { id: 'oksana', name: 'Oksana Kovalchuk', part: 'member', holds: 'francois' },
  { id: 'haruto', name: 'Haruto Sato', part: 'member', leaning: 2, greeting: 'Good evening from the train.' },
  { id: 'ivan', name: 'Ivan Petrov', part: 'away' },
  { id: 'francois', name: 'François Lefèvre', part: 'away' },
  { id: 'grete', name: 'Grete Müller-Weiß', part: 'member', leaning: 1 },
  { id: 'giulia', name: "Giulia D'Angelo", part: 'free' },
  { id: 'sean', name: 'Sean Smith', part: 'free' },
]
