import { byteOrderMark, row } from '../../../edge/files/csv.ts'
import type { MeetingRecord } from '../../store/record.ts'

/** Streams a record's lines as CSV (docs/clients/record.md). */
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
      .map(({ id, question, answers, tally, voters, by, opened, ended, ending, decision }) =>
        answers
          .map((answer, index) =>
            row(
              id,
              question,
              plainTime(opened),
              ended === null ? '' : plainTime(ended),
              ending ?? '',
              by.name ?? '',
              decision?.outcome?.declared ? '' : voters,
              answer,
              decision?.outcome?.assent ? '' : (tally?.[index] ?? ''),
            ),
          )
          .join(''),
      )
      .join('')
}

/** Formats a time for spreadsheets, which would treat one with an offset as text. */
export const plainTime = (moment: string): string => moment.slice(0, 19).replace('T', ' ')
