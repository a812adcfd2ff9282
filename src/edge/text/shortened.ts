// Pages import this file, so it must import nothing server-only.

/** At most `max` characters. A text that is cut ends in an ellipsis, and never in a part of a number. */
export function shortened(text: string, max: number): string {
  const letters = Array.from(text)
  if (letters.length <= max) return text
  const start = letters.slice(0, max - 1).join('')
  const cutsNumber = /^[.,'’\s]?\d/.test(text.slice(start.length))
  return `${cutsNumber ? start.replace(/(?:\d[.,'’\s]?){1,20}$/, '') : start}…`
}

/** Whether `short` is this text, or what `shortened` has left of it. */
export const isShortFor = (short: string, text: string): boolean =>
  short === text || (short.endsWith('…') && text.startsWith(short.slice(0, -1)))
