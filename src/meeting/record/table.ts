import type { MeetingRecord } from './record.ts'

/** Makes spreadsheet programs read the file as UTF-8. */
export const byteOrderMark = '\uFEFF'

/** Streams a record's lines as CSV (docs/chair/record.md). */
export async function* lineTable({ lines }: MeetingRecord): AsyncGenerator<string> {
  yield byteOrderMark + row('id', 'time', 'name', 'kind', 'text')
  for await (const page of lines())
    yield page
      .map(({ id, time, member, text }) =>
        row(id, plainTime(time), member?.name ?? '', member ? 'member' : 'system', text),
      )
      .join('')
}

/** The polls of a record as CSV, a row for each answer. */
export async function* pollTable({ polls }: MeetingRecord): AsyncGenerator<string> {
  yield (
    byteOrderMark +
    row('poll', 'question', 'opened', 'ended', 'ending', 'started_by', 'voters', 'answer', 'votes')
  )
  for await (const page of polls())
    yield page
      .map(({ id, question, answers, tally, voters, by, opened, ended, ending }) =>
        answers
          .map((answer, index) =>
            row(
              id,
              question,
              plainTime(opened),
              ended === null ? '' : plainTime(ended),
              ending ?? '',
              by.name ?? '',
              voters,
              answer,
              tally?.[index] ?? '',
            ),
          )
          .join(''),
      )
      .join('')
}

/** Formats a time for spreadsheets, which would treat one with an offset as text. */
export const plainTime = (moment: string): string => moment.slice(0, 19).replace('T', ' ')

export const row = (...cells: (string | number)[]): string => `${cells.map(cell).join()}\r\n`

/** Formats a cell according to RFC 4180. Text is always quoted. */
function cell(value: string | number): string {
  return typeof value === 'number' ? String(value) : `"${guarded(value).replaceAll('"', '""')}"`
}

/**
 * Prevents CSV formula injection with an apostrophe: at the start, and after semicolons, tabs and line
 * breaks, where spreadsheets in many locales start a new cell. Up to three spaces or quotes before the
 * formula are skipped, as some programs ignore them. The four escapes are the full-width =, +, - and @.
 */
function guarded(text: string): string {
  return text.replace(/(^|[;\t\r\n])(?=[\s"']{0,3}[=+\-@\uff1d\uff0b\uff0d\uff20]|(?<=^)[\t\r\n])/g, "$1'")
}
