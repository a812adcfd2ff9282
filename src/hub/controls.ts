/** Makes each line break a newline, and removes the other control characters except tab. Pages import this file. */
export function withoutControls(text: string): string {
  // Word writes its non-breaking hyphen as U+001E.
  const lines = text.replaceAll('\u001e', '-').replace(/\r\n?|[\v\f\u0085]/g, '\n')
  // oxlint-disable-next-line no-control-regex -- control characters are what it is about
  return lines.replace(/[\u0000-\u0008\u000b-\u001f\u007f-\u009f]/g, '')
}

/** Trims a text, but keeps the empty cells with which a pasted table begins or ends. */
export function trimAroundCells(text: string): string {
  const trimmed = text.trim()
  const lines = trimmed.split('\n')
  const start = text.length - text.trimStart().length
  const before = lines[1]?.includes('\t') ? text.slice(0, start).split('\n').at(-1) : ''
  const endsWithCell = lines.at(-2)?.includes('\t') && text[start + trimmed.length] === '\t'
  return (before ?? '').replace(/[^\t]/g, '') + trimmed + (endsWithCell ? '\t' : '')
}

/** Word's bullets are letters of a symbol font, which other fonts show as empty boxes. */
export const withPlainSigns = (text: string): string =>
  text.replace(/[\u2028\u2029]/g, '\n').replace(/^([ \t]*)[\uf000-\uf0ff](?=\s)/gm, '$1•')
