import { byteOrderMark, plainTime, row } from '../record/table.ts'
import type { MinutesFacts } from './facts.ts'

/** The attendance as CSV (docs/chair/record.md), with a row for each stay. */
export const attendanceTable = ({ attendance }: MinutesFacts): string =>
  [
    byteOrderMark + row('member', 'name', 'entitled', 'came', 'left', 'proxy'),
    ...attendance.flatMap(({ id, name, isEntitled, stays }) =>
      stays.map(({ came, went, via }) =>
        row(id, name, isEntitled ? 'yes' : 'no', plainTime(came), went ? plainTime(went) : '', via ?? ''),
      ),
    ),
  ].join('')

/** Returns the questions as CSV, with one row per answer. */
export const questionTable = ({ polls }: MinutesFacts): string =>
  [
    byteOrderMark +
      row('number', 'question', 'kind', 'mode', 'ended', 'carried', 'needed', 'electors', 'answer', 'votes'),
    ...polls.flatMap(({ question, answers, tally, ended, decision, present }) => {
      const { number = '', kind = 'plain', mode = 'named', outcome } = decision ?? {}
      const carried =
        outcome?.carried === undefined || outcome.carried === null ? '' : outcome.carried ? 'yes' : 'no'
      return answers.map((answer, n) =>
        row(
          ...[number, question, kind, mode, ended ? plainTime(ended) : '', carried],
          ...[outcome?.needed ?? '', outcome?.electors ?? present ?? '', answer, tally?.[n] ?? ''],
        ),
      )
    }),
  ].join('')
