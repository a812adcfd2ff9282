/** Quotes untrusted text for a terminal, escaping control, invisible and bidirectional characters. */
export function printable(text: string): string {
  return JSON.stringify(text).replace(/[\p{C}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}]/gu, (one) =>
    Array.from(
      { length: one.length },
      (_, n) => `\\u${one.charCodeAt(n).toString(16).padStart(4, '0')}`,
    ).join(''),
  )
}
