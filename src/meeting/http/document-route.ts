import type { HttpBindings } from '@hono/node-server'
import { create as contentDisposition } from 'content-disposition'
import type { Context } from 'hono'
import type { MeetingCaller } from '../../access/caller.ts'
import type { Route } from '../../access/route.ts'
import type { ConnectionLimits } from '../../edge/http/connection-limits.ts'
import { type Brand, brandOf } from '../../edge/branding/brand.ts'
import { streamOf } from '../../edge/http/body.ts'
import { allowSavedPage } from '../../edge/http/own-page.ts'
import { documentHeaders } from '../../edge/html/document.ts'
import { baseName } from '../documents/record/file-name.ts'
import type { RecordHead } from '../store/record.ts'
import { notice, recordPolicy } from '../documents/record/page.ts'
import { readerHeaders, refuseThrottled } from './readers.ts'
import { chooseWords, type Words } from '../documents/record/words.ts'
import type { HttpDeps, KeyDeclaration, KeyRequest } from './route.ts'

/** An opened document, ready to stream. */
export type OpenedDocument = {
  head: RecordHead
  write: (words: Words, brand: Brand | null) => AsyncGenerator<string | Uint8Array>
}

/** Why a document that exists cannot be made as it was asked for. */
export type Refused = { status: 403 | 422; refusal: string }

/** A document about a meeting, at an address of its own. */
type DocumentForm = KeyDeclaration<MeetingCaller['type'], string> &
  Readonly<{
    /**
     * The file name's suffix, after the meeting's name and date; null for a page, which is displayed instead.
     */
    file: string | null
    type: string
    /** Set if the saved teller.html reads it. */
    isForTellers?: true
    /** The Content-Security-Policy of a page. */
    policy?: (brand: Brand | null) => string
    /** Returns null if the meeting has no such document. */
    open: (request: KeyRequest, query: URLSearchParams) => Promise<OpenedDocument | Refused | null>
  }>

export type DocumentName = Pick<DocumentForm, 'path' | 'summary' | 'file' | 'type'>

/** Pages only link to documents, so these have no signature. */
export type DocumentRoute = Route<HttpDeps, never>

export const pageType = 'text/html; charset=utf-8'
export const docxType = 'application/vnd.openxmlformats-officedocument.wordprocessingml.document'
export const tableType = 'text/csv; charset=utf-8; header=present'

/**
 * Declares a document of a meeting. It comes from the database alone, so a process that does not serve the meetings
 * serves it too.
 */
export function documentRoute(declared: DocumentForm): DocumentRoute {
  const { file, type, policy = recordPolicy, isForTellers, open } = declared

  async function serve(c: Context, deps: HttpDeps): Promise<Response> {
    const { connectionLimits, readers } = deps
    if (isForTellers) allowSavedPage(c)
    const words = chooseWords(c.req.header('accept-language') ?? '')
    const brand = brandOf(c)
    const refuse = (status: 403 | 404 | 500 | 503, title: string, text: string): Response =>
      file === null
        ? c.body(notice(words, [title, text], brand), status, pageHeaders(words, policy(brand)))
        : c.text(`${text}\n`, status, fileHeaders)
    const found = await readers.admit(
      c,
      declared,
      async (caller) => {
        const opened = await open({ ...deps, c, caller }, new URL(c.req.url).searchParams)
        return opened && { ...opened, meeting: caller.meeting }
      },
      () => 'unknown',
    )
    if (found === 'throttled') return refuseThrottled(c, fileHeaders)
    if (found === 'unknown') return refuse(404, words('refusedTitle'), words('refused'))
    if (found === 'held') return refuse(403, words('unannouncedTitle'), words('unannounced'))
    if (found === 'unreadable') return refuse(500, words('unreadableTitle'), words('unreadable'))
    if (found === 'unavailable') {
      c.header('retry-after', '5')
      return refuse(503, words('unavailableTitle'), words('unavailable'))
    }
    if ('refusal' in found) return c.text(`${found.refusal}\n`, found.status, fileHeaders)
    const fail = (error: unknown): void => readers.failed(found.meeting, error)
    return give(c, found, { words, brand, policy: policy(brand), file, type, fail, connectionLimits })
  }

  return { ...declared, method: 'GET', serve }
}

type Giving = Readonly<{
  words: Words
  brand: Brand | null
  policy: string
  file: string | null
  type: string
  fail: (error: unknown) => void
  connectionLimits: ConnectionLimits
}>

/** Streams the document as fast as the client reads it. */
function give(c: Context, { head, write }: OpenedDocument, giving: Giving): Response {
  const { words, brand, policy, file, type, fail, connectionLimits } = giving
  const { socket, httpVersion } = (c.env as HttpBindings).incoming
  const body = streamOf(write(words, brand), {
    // A client that is still reading does not count as idle.
    onRead: () => connectionLimits.requested(socket),
    // Abort the response, so that nobody mistakes a partial document for a complete one.
    onError(error) {
      fail(error)
      socket.destroy()
    },
  })
  return c.body(body, 200, {
    ...(file === null ? pageHeaders(words, policy) : fileHeaders),
    'content-type': type,
    // Without this header the adapter reads ahead. HTTP/1.0 has no chunks: closing the connection ends the body.
    ...(httpVersion === '1.0' ? {} : { 'transfer-encoding': 'chunked' }),
    ...(file === null ? {} : { 'content-disposition': contentDisposition(`${baseName(head)} ${file}`) }),
  })
}

/** Records are private and can change, so they are not cached. */
const fileHeaders = { ...readerHeaders, vary: 'accept-language' }

export const pageHeaders = ({ language }: Words, policy: string): Record<string, string> => ({
  ...fileHeaders,
  ...documentHeaders(policy),
  'content-language': language,
})
