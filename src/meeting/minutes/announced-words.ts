// What the facts say of an item at the opening. Sealed minutes are read by these, so they must not change.

import type { MinutesItem } from './facts.ts'

export const isLate = ({ acts = [] }: MinutesItem): boolean => acts.some(({ type }) => type === 'added')

export const announcedWords = ({
  acts = [],
  title,
  moved,
  text,
}: MinutesItem): { title: string; text: string } =>
  acts.find((act) => act.type === 'reworded') ?? { title, text: moved ?? text }

/** Those of them that the minutes do not print as the item's own. */
export function formerWords(item: MinutesItem): { title: string; text: string } {
  const { title, text } = announcedWords(item)
  return {
    title: [item.title, item.movedTitle, item.moved].includes(title) ? '' : title,
    text: [item.text, item.moved].includes(text) ? '' : text,
  }
}
