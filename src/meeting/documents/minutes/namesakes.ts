import type { MinutesFacts } from '../../minutes/facts.ts'

type Naming = (name: string, id?: number) => string

/** Returns how to write a member's name: with their number, if another has the same. */
export function namingIn({ namesakes = [] }: Pick<MinutesFacts, 'namesakes'>): Naming {
  const numbers = new Map<number | undefined, string>(namesakes.map(({ id, number }) => [id, number]))
  return (name, id) => (numbers.has(id) ? `${name} (${numbers.get(id)})` : name)
}
