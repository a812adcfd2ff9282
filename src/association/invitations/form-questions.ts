import { type AskedItem, choiceBoxes, type formTextsIn } from '../../meeting/api.ts'
import { type Markup, markup } from '../../edge/html/markup.ts'
import type { Holder } from './list.ts'
import { itemLine } from './notice.ts'

type FormTexts = ReturnType<typeof formTextsIn>

export const formStyle = `
.form header { height: auto; padding-top: 0; }
.form table { width: 100%; border-collapse: collapse; }
.form tr { break-inside: avoid; }
.form th, .form td { padding: 1.5mm 2mm; border: .2mm solid #000; text-align: start; vertical-align: top; overflow-wrap: anywhere; }
.form td p { margin-top: 1mm; font-size: 9pt; }
.form td:last-child { width: 68mm; }
.form .blank { min-height: 14mm; padding-top: 5mm; }
.form .law { font-size: 8pt; break-inside: avoid; }
`

/** Each question with its text, and boxes for its answers unless this member has no vote on it. */
export function questionsTable(
  items: readonly AskedItem[],
  { id }: Holder,
  f: FormTexts,
  byRoles = false,
): Markup {
  const rows = items.map((item) => {
    const { title, text, draft } = item
    const texts = [text, draft.question === title ? '' : draft.question].filter((one) => one !== '')
    const isBarred = draft.barred?.includes(id) || draft.class?.members.includes(id) === false
    return markup`<tr><td dir="auto"><b>${itemLine(item)}</b>${texts.map((one) => markup`<p>${one}</p>`)}</td>
<td>${isBarred ? f('barred') : choiceBoxes(draft, f, byRoles)}</td></tr>`
  })
  return markup`<table><thead><tr><th>${f('question')}</th><th>${f('vote')}</th></tr></thead><tbody>${rows}</tbody></table>`
}
