// Draws a ranked count, for the public page and its preview alike. Pages import this file.
import type { CountRow, CountTable, ExplainedCount } from './result-data.ts'

/** Makes an element, as Preact's `h` does. */
type MakeElement<Node> = (
  tag: string,
  attributes: Record<string, string>,
  ...children: (Node | string)[]
) => Node

function rowView<Node>(row: CountRow, { rows, quota }: ExplainedCount, h: MakeElement<Node>): Node {
  const { place, name, hasWon, change, note, bar } = row
  const longest = Math.max(1, quota ?? 0, ...rows.map((one) => one.bar?.total ?? 0))
  const width = (votes: number): string => `${((100 * votes) / longest).toFixed(1)}%`
  const rect = (votes: number): Node => h('rect', { y: '20%', height: '60%', width: width(votes) })
  const line = quota === null ? '' : h('line', { x1: width(quota), x2: width(quota), y2: '100%' })
  return h(
    'li',
    { 'data-won': String(hasWon) },
    h('bdi', {}, `${place === null ? '' : `${place}. `}${name}${hasWon ? ' ✓' : ''}`),
    bar ? h('span', {}, bar.figure) : '',
    bar ? h('svg', { 'aria-hidden': 'true' }, rect(bar.total), rect(bar.firsts), line) : '',
    h('small', { dir: 'auto' }, h('b', {}, change), note),
  )
}

function tableView<Node>({ head, rows }: CountTable, h: MakeElement<Node>): Node {
  const body = rows.map(([name = '', ...cells]) =>
    h('tr', {}, h('th', { scope: 'row', dir: 'auto' }, name), ...cells.map((cell) => h('td', {}, cell))),
  )
  return h('table', {}, h('tr', {}, ...head.map((cell) => h('th', { scope: 'col' }, cell))), ...body)
}

/** `figures` is the decision's line of first preferences, which is folded away with the workings. */
export function countView<Node>(count: ExplainedCount, figures: string, h: MakeElement<Node>): Node {
  const { summary, rows, legend, workings } = count
  const hint = (text: string): Node => h('p', { class: 'hint' }, text)
  const list = h('ul', { class: 'count-rows' }, ...rows.map((row) => rowView(row, count, h)))
  const tables = (workings?.tables ?? []).flatMap((table) => [...table.lines.map(hint), tableView(table, h)])
  const rest = workings
    ? h(
        'details',
        { class: 'workings' },
        h('summary', {}, workings.title),
        ...tables,
        hint(workings.note),
        hint(figures),
      )
    : hint(figures)
  return h('div', {}, hint(summary), hint(legend), list, rest)
}
