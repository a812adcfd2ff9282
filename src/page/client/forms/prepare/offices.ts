import { type Invited, maxTitle } from '../../../../meeting/parts/agenda/invitation/items.ts'
import { kindOf } from '../../../../meeting/voting/item-kinds.ts'
import { isUnfinished } from '../../../../meeting/parts/agenda/invitation/words.ts'

const marker = /^\s*(?:[-*+–•◦▪]|\(?[a-z][.)]|\d{1,2}(?:\.\d{1,2}\.?|\.? ?[a-z][.)]|[.)]))\s+(?=\S)/i
const letterInLine = /\s(?=\(?[a-z]\)\s)/
/** "Wahl a) des Vorsitzenden" is one phrase. */
const article = /^(?:des|der|eine[rs]|von|of|av|du|de|del) /

/** The title of an item, and the lines of its sub-items, whether they stand below it or run on in it. */
function partsOf({ title, text }: Invited): [head: string, parts: string[]] {
  const [head = '', ...inLine] = title.split(letterInLine)
  const below = text.split('\n').filter((line) => line.trim() !== '')
  const parts = [...inLine, ...below.flatMap((line) => line.trim().split(letterInLine))]
  return [head.replace(/ ?[:–-]$/, ''), parts]
}

function titleOf(head: string, part: string): string {
  const office = part.replace(marker, '').replace(/[,;]$|,? (?:und|and|et|och|y)$/, '')
  if (kindOf(office) === 'election') return office
  return isUnfinished(head) || article.test(office) ? `${head} ${office}` : `${head}: ${office}`
}

/** An election whose text is only a list becomes an item for each entry, which has its own candidates. Others stay. */
export function byOffice(item: Invited): Invited[] {
  const [head, parts] = partsOf(item)
  if (kindOf(head) !== 'election' || parts.length < 2 || !parts.every((part) => marker.test(part)))
    return [item]
  const items = parts.map((part) => ({ ...item, title: titleOf(head, part), text: '' }))
  return items.every(({ title }) => title.length <= maxTitle) ? items : [item]
}
