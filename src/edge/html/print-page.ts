// A page of sheets to print, below a button and advice that are not printed.
import { commonStyle, inlinePolicy } from './document.ts'
import { beginning, ending } from './html.ts'
import { type Markup, markup } from './markup.ts'
import { printScript } from './print-script.ts'

/** The sizes fit both A4 and Letter. */
export const sheetStyle = `${commonStyle}
@page { margin: 12mm; }
.tools { position: sticky; left: 0; display: flex; flex-wrap: wrap; align-items: start; gap: .5rem 1rem; max-width: 206mm; margin: 0 auto; padding: 1rem; }
.tools > div { display: grid; flex: 1 1 14rem; align-content: center; gap: .5rem; min-height: 2.75rem; }
.caution { padding: .5rem .75rem; border-radius: .6rem; background: var(--call-soft); color: var(--call); }
.sheet { box-sizing: content-box; width: 184mm; margin: 0 auto 1rem; padding: 10mm; background: #fff; color: #000; font-size: 10.5pt; line-height: 1.35; break-after: page; }
.sheet:last-of-type { break-after: auto; }
@media print { :root { background: #fff; } .tools { display: none; } .sheet { margin: 0 auto; padding: 0; } }
`

export const printPolicyFor = (style: string): string => inlinePolicy(style, printScript)

export const sheet = (look: string, content: Markup | readonly Markup[]): Markup =>
  markup`<section class="sheet ${look}">${content}</section>\n`

/** `style` begins with `sheetStyle`. `button` has the words on the button. */
type PrintPage = Readonly<{
  language: string
  title: string
  style: string
  button: string
  advice: Markup | readonly Markup[]
  sheets: readonly Markup[]
}>

export function printPage({ language, title, style, button, advice, sheets }: PrintPage): string {
  const body = markup`<header class="tools"><button type="button" id="print" class="main">${button}</button>
<div>${advice}</div></header>\n<main>${sheets}</main>`
  return `${beginning(language, title, style)}${body.text}<script>${printScript}</script>\n${ending}`
}
