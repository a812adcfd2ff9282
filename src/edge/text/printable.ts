/** Quotes untrusted text for a terminal. */
export const printable = (text: string): string => harmless(JSON.stringify(text))

/** Escapes control, invisible and bidirectional characters. */
export function harmless(text: string): string {
  return text.replace(/[\p{C}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}]/gu, (one) =>
    Array.from(
      { length: one.length },
      (_, n) => `\\u${one.charCodeAt(n).toString(16).padStart(4, '0')}`,
    ).join(''),
  )
}
