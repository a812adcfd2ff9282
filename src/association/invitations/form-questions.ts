import { answerLabel, type AskedItem, type formTextsIn, isMarked, reasonTexts } from '../../meeting/api.ts'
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
.form .boxes { display: flex; flex-wrap: wrap; gap: 1mm 3mm; }
.form .names { display: grid; gap: 2mm; }
.form .boxes span { display: flex; align-items: center; gap: 1.2mm; }
.form i { flex: none; width: 4.5mm; height: 4.5mm; border: .3mm solid #000; }
.form .ranks i { width: 9mm; height: 6mm; }
.form .blank { min-height: 14mm; padding-top: 5mm; }
.form .law { font-size: 8pt; break-inside: avoid; }
`

const boxes = (labels: readonly string[]): Markup =>
  markup`<div class="boxes">${labels.map((label) => markup`<span><i></i><bdi>${label}</bdi></span>`)}</div>`

/** `byRoles`: a motion has the words for, against and abstain, whatever its own answers are. */
function choicesOf({ draft }: AskedItem, f: FormTexts, byRoles: boolean): Markup {
  const usual = [f('for'), f('against'), f('abstain')]
  const { answers = usual, election, roles } = draft
  if (!election)
    return boxes(
      byRoles && roles
        ? roles.map((role) => usual[['yes', 'no'].indexOf(role)] ?? f('abstain'))
        : answers.map((answer, n) => answerLabel(answer, roles?.[n], reasonTexts(f.language))),
    )
  const { method, seats } = election
  const names = answers.map((name) =>
    method === 'each' ? markup`<div><bdi>${name}</bdi>${boxes(usual)}</div>` : boxes([name]),
  )
  return markup`<div class="names ${isMarked(method) ? '' : 'ranks'}"><small>${f('howTo', { method, seats })}</small>${names}</div>`
}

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
<td>${isBarred ? f('barred') : choicesOf(item, f, byRoles)}</td></tr>`
  })
  return markup`<table><thead><tr><th>${f('question')}</th><th>${f('vote')}</th></tr></thead><tbody>${rows}</tbody></table>`
}
