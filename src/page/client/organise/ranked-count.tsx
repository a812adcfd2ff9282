// The preview of a ranked count. The public page has it from association/api/join/count-markup.ts.
import type { JSX } from 'preact'
import { type CountTable, type ExplainedCount, rowTitle, widthIn } from '../../../secretariat/result-data.ts'

const hint = (text: string): JSX.Element => <p class="hint">{text}</p>

const Table = ({ lines, head, rows }: CountTable): JSX.Element => (
  <>
    {lines.map(hint)}
    <table>
      <tr>
        {head.map((cell, n) => (
          <th key={n} scope="col">
            {cell}
          </th>
        ))}
      </tr>
      {rows.map(([name, ...cells], row) => (
        <tr key={row}>
          <th scope="row" dir="auto">
            {name}
          </th>
          {cells.map((cell, n) => (
            <td key={n}>{cell}</td>
          ))}
        </tr>
      ))}
    </table>
  </>
)

export function RankedCount({ count, figures }: { count: ExplainedCount; figures: string }): JSX.Element {
  const { summary, rows, quota, legend, workings } = count
  const width = widthIn(count)
  return (
    <>
      {hint(summary)}
      {hint(legend)}
      <ul class="count-rows">
        {rows.map((row) => (
          <li key={row.name} data-won={String(row.hasWon)}>
            <bdi>{rowTitle(row)}</bdi>
            {row.bar && <span>{row.bar.figure}</span>}
            {row.bar && (
              <svg aria-hidden="true">
                <rect y="20%" height="60%" width={width(row.bar.total)} />
                <rect y="20%" height="60%" width={width(row.bar.firsts)} />
                {quota !== null && <line x1={width(quota)} x2={width(quota)} y2="100%" />}
              </svg>
            )}
            <small dir="auto">
              <b>{row.change}</b> {row.note}
            </small>
          </li>
        ))}
      </ul>
      {workings ? (
        <details class="workings">
          <summary>{workings.title}</summary>
          {workings.tables.map((table, n) => (
            <Table key={n} {...table} />
          ))}
          {hint(workings.note)}
          {hint(figures)}
        </details>
      ) : (
        hint(figures)
      )}
    </>
  )
}
