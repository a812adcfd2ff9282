import type { RankedCount, Stage } from '../../../counting/ranked.ts'
import type { Election } from '../../assembly/data.ts'
import { lotsIn } from '../../voting/ranks.ts'
import { type Block, lines, table } from './block.ts'
import type { MinutesPoll } from '../../minutes/facts.ts'
import type { MinutesTexts } from './wording.ts'
import { namesOn } from '../../voting/marks.ts'

/** How many columns of numbers fit on a sheet beside the names. */
const columns = { stages: 4, pairs: 10 }

type Column = { head: string; cells: readonly string[] }

/** Sets columns of numbers beside their rows' names, in as many tables as their width needs. */
const tablesOf = (corner: string, rows: readonly string[], all: readonly Column[], width: number): Block[] =>
  Array.from({ length: Math.ceil(all.length / width) }, (_, n) => all.slice(n * width, (n + 1) * width)).map(
    (some) => ({
      type: 'table',
      head: [corner, ...some.map(({ head }) => head)],
      rows: rows.map((row, n) => [row, ...some.map(({ cells }) => cells[n] ?? '')]),
      look: 'wide',
    }),
  )

/** The numbers are exact decimals, which a number format would round. */
const exact = (number: string, t: MinutesTexts): string => number.replace('.', t.number(0.5).charAt(1))

export function stageLines(
  names: readonly string[],
  people: readonly string[],
  stages: readonly Stage[],
  t: MinutesTexts,
): string[] {
  return stages.map(({ step, candidate, elected }, n) => {
    const done = t('stageLine', { number: n + 1, step, name: names[candidate ?? -1] ?? '' })
    const reached = t.list(elected.flatMap((one) => people[one] ?? []))
    return reached === '' ? done : `${done} ${t('elected', { names: reached })}`
  })
}

function stageBlocks(
  names: readonly string[],
  people: readonly string[],
  stages: readonly Stage[],
  t: MinutesTexts,
): Block[] {
  const texts = stageLines(names, people, stages, t)
  const all = stages.map(({ votes, exhausted, quota }, n) => ({
    head: t('stage', { number: n + 1 }),
    cells: [...votes, exhausted, quota].map((number) => exact(number, t)),
  }))
  const rows = [...names, t('exhausted'), t('quota')]
  return [{ type: 'lines', texts }, ...tablesOf(t('name'), rows, all, columns.stages)]
}

function pairBlocks(
  names: readonly string[],
  { pairs = [], order = [] }: RankedCount,
  t: MinutesTexts,
): Block[] {
  const rows = order.map((name, n) => `(${n + 1}) ${names[name]}`)
  const all = order.map((column, n) => ({
    head: `(${n + 1})`,
    cells: order.map((row) => (row === column ? '–' : exact(pairs[row]?.[column] ?? '', t))),
  }))
  return [{ type: 'lines', texts: [t('pairs')] }, ...tablesOf(t('name'), rows, all, columns.pairs)]
}

/** The command that counts the saved papers to the same result. */
function commandFor(poll: number, { method, unranked }: Election, ranked: RankedCount): string {
  const lots = lotsIn(ranked).map((name) => name + 1)
  return [
    `plenum count ${poll}.blt -method ${method}`,
    ...(unranked ? [`-unranked ${unranked}`] : []),
    ...(lots.length > 0 ? [`-lots ${lots.join()}`] : []),
  ].join(' ')
}

/** A ranked count's stages, pairs or points, and where its papers are. Other polls have no such blocks. */
export function rankedBlocks({ id, answers, decision }: MinutesPoll, t: MinutesTexts): Block[] {
  const ranked = decision?.outcome?.election?.ranked
  if (!ranked || !decision.election) return []
  const { points, order = [] } = ranked
  const sums = points ? order.map((n) => [answers[n] ?? '', t.number(points[n] ?? 0)]) : []
  return [
    ...(ranked.stages.length > 0
      ? stageBlocks(answers, namesOn({ answers, election: decision.election }), ranked.stages, t)
      : []),
    ...(ranked.pairs ? pairBlocks(answers, ranked, t) : []),
    ...table([t('name'), t('points')], sums, 'counts'),
    ...lines(
      ranked.settled.map((tie) =>
        t('settled', { by: tie.by, pick: tie.for, name: answers[tie.picked] ?? '' }),
      ),
    ),
    {
      type: 'link',
      path: `ballots/${id}.blt`,
      label: t('file.ballots'),
      command: commandFor(id, decision.election, ranked),
    },
  ]
}
