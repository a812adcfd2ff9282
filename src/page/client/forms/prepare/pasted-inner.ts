import {
  type Doubt,
  type Invitation,
  readInvitation,
} from '../../../../meeting/parts/agenda/invitation/invitation.ts'
import { lineBreak, linesOf } from '../../../../meeting/parts/agenda/invitation/lines.ts'

/** Indents a list that counts from 1 between two items that follow each other, as in 3, 4, 1, 2, 5. */
function withInnerListsIndented(text: string): string {
  const numbered = linesOf(text).filter(({ marker }) => marker?.isArabic && marker.style !== '1')
  const level = numbered.filter(({ indent }) => indent <= (numbered[0]?.indent ?? 0) + 1)
  const values = level.map(({ marker }) => marker?.value ?? 0)
  const inner = new Set<number>()
  for (const [at, value] of values.entries()) {
    let length = 0
    while (values[at + length + 1] === length + 1) length++
    if (values[at + length + 1] !== value + 1) continue
    for (const { number } of level.slice(at + 1, at + length + 1)) inner.add(number)
  }
  return text
    .split(lineBreak)
    .map((line, at) => (inner.has(at + 1) ? line.replace(/^[> ]*/, '$&    ') : line))
    .join('\n')
}

/** Reads an invitation as a page does. `text` is what was read; its lines keep their numbers. */
export function readPasted(pasted: string): { text: string; read: Invitation | Doubt } {
  const read = readInvitation(pasted)
  if (!('doubt' in read) || read.doubt !== 'several') return { text: pasted, read }
  const text = withInnerListsIndented(pasted)
  return { text, read: readInvitation(text) }
}
