// Sealed minutes are read by this rule, so it must not change.

/** Without their numbers, bullets and closing marks. */
export const sentencesIn = (text: string): string[] =>
  text
    .replace(/^ *(?:\(?(?:\d{1,2}|[a-z])[.)]|[-*•])\s/gm, '')
    .split(/[.;](?:\s|$)|\n/)
    .map((sentence) => sentence.trim())
    .filter(Boolean)

/** Only whole sentences count, in their order: a part of one can say the opposite. */
export function hasSentences(text: string, words: string): boolean {
  const linesOf = (all: string): string => `\n${sentencesIn(all).join('\n')}\n`
  return sentencesIn(words).length > 0 && linesOf(text).includes(linesOf(words))
}
