// A ranked count on the public page. Its preview is page/client/organise/ranked-count.tsx.
import { type Markup, markup } from '../../../edge/html/markup.ts'
import {
  type CountRow,
  type CountTable,
  type ExplainedCount,
  rowTitle,
  widthIn,
} from '../../../secretariat/result-data.ts'

const hint = (text: string): Markup => markup`<p class="hint">${text}</p>`

function rowMarkup(row: CountRow, count: ExplainedCount): Markup {
  const { hasWon, change, note, bar } = row
  const width = widthIn(count)
  const quota =
    count.quota === null
      ? null
      : markup`<line x1="${width(count.quota)}" x2="${width(count.quota)}" y2="100%"/>`
  const picture =
    bar &&
    markup`<span>${bar.figure}</span><svg aria-hidden="true"><rect y="20%" height="60%" width="${width(bar.total)}"/><rect y="20%" height="60%" width="${width(bar.firsts)}"/>${quota}</svg>`
  return markup`<li data-won="${String(hasWon)}"><bdi>${rowTitle(row)}</bdi>${picture}<small dir="auto"><b>${change}</b> ${note}</small></li>`
}

function tableMarkup({ lines, head, rows }: CountTable): Markup {
  const body = rows.map(
    ([name = '', ...cells]) =>
      markup`<tr><th scope="row" dir="auto">${name}</th>${cells.map((cell) => markup`<td>${cell}</td>`)}</tr>`,
  )
  return markup`${lines.map(hint)}<table><tr>${head.map((cell) => markup`<th scope="col">${cell}</th>`)}</tr>${body}</table>`
}

/** `figures` is the decision's line of first preferences, which is folded away with the workings. */
export function countMarkup(count: ExplainedCount, figures: string): Markup {
  const { summary, rows, legend, workings } = count
  const firsts = hint(figures)
  return markup`${hint(summary)}${hint(legend)}<ul class="count-rows">${rows.map((row) => rowMarkup(row, count))}</ul>
${workings ? markup`<details class="workings"><summary>${workings.title}</summary>${workings.tables.map(tableMarkup)}${hint(workings.note)}${firsts}</details>` : firsts}`
}
