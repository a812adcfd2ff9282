import { showsKey } from '../../edge/handles/key-cookie.ts'
import { isOneOf, keyHolders, minutesReaders } from '../../access/caller.ts'
import type { Brand } from '../../edge/branding/brand.ts'
import { recordData } from '../documents/record/data.ts'
import { recordPage, type RecordReader } from '../documents/record/page.ts'
import { lineTable, pollTable } from '../documents/record/table.ts'
import type { Words } from '../documents/record/words.ts'
import { inOwnZone } from '../documents/record/zone.ts'
import { type MeetingRecord, openRecord } from '../store/record.ts'
import {
  type DocumentName,
  type DocumentRoute,
  documentRoute,
  pageType,
  tableType,
} from './document-route.ts'

type Write = (
  record: MeetingRecord,
  words: Words,
  brand: Brand | null,
  reader: RecordReader,
) => AsyncGenerator<string>

const recordRoute = ({ write, ...form }: DocumentName & { write: Write }): DocumentRoute =>
  documentRoute({
    ...form,
    allows: minutesReaders,
    async open({ c, sql, read, caller }) {
      const stored = await openRecord(sql, read, caller.meeting)
      // Files are for programs, and each of their times has its offset.
      const record = stored && form.file === null ? await inOwnZone(sql, read, stored) : stored
      const reader = { mayAttend: isOneOf(caller, keyHolders), isKeyShown: showsKey(c) }
      return record && { head: record.head, write: (words, brand) => write(record, words, brand, reader) }
    },
  })

/** The permanent record of a meeting, as a page and as files (docs/clients/record.md). */
export const recordRoutes = [
  recordRoute({
    path: 'record',
    summary: 'Shows the transcript.',
    file: null,
    type: pageType,
    write: recordPage,
  }),
  recordRoute({
    path: 'record.csv',
    summary: "Downloads the transcript's lines.",
    file: 'record.csv',
    type: tableType,
    write: lineTable,
  }),
  recordRoute({
    path: 'record.polls.csv',
    summary: "Downloads the transcript's polls.",
    file: 'polls.csv',
    type: tableType,
    write: pollTable,
  }),
  recordRoute({
    path: 'record.json',
    summary: 'Downloads the transcript for programs.',
    file: 'record.json',
    type: 'application/json',
    write: recordData,
  }),
] as const
