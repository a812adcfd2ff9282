import type { HttpBindings } from '@hono/node-server'
import { create as contentDisposition } from 'content-disposition'
import { Hono } from 'hono'
import { readConvening } from '../../secretariat/convening.ts'
import { listPapers, readPaper } from '../../secretariat/papers.ts'
import { streamOf } from '../../edge/http/body.ts'
import { address, denyReader, readerHeaders, toId } from '../documents/record/readers.ts'
import type { RecordRouteDeps } from '../documents/record/routes.ts'
import { mayAddNotes } from '../store/minutes-notes.ts'

/** Serves a meeting's papers to its key holders. */
export function paperRoutes({ sql, readers, connectionLimits }: RecordRouteDeps): Hono {
  return new Hono().get(`${address}/papers/:paper{[0-9]+}`, async (c) => {
    const id = toId(c.req.param('paper'))
    const found = await readers.open(c, async ({ meeting }) => {
      const paper = (await readers.read(() => listPapers(sql, meeting))).find((one) => one.id === id)
      return paper ? { ...paper, meeting } : null
    })
    if (typeof found === 'string') return denyReader(c, found, 'There is no such paper')
    const { socket } = (c.env as HttpBindings).incoming
    const body = streamOf(readPaper(sql, found, readers.read), {
      onRead: () => connectionLimits.requested(socket),
      onError(error) {
        readers.failed(found.meeting, error)
        socket.destroy()
      },
    })
    return c.body(body, 200, {
      ...readerHeaders,
      'content-type': 'application/pdf',
      'content-length': String(found.bytes),
      // Shown in the browser, a PDF's scripts and forms could tell others its address, which has the member's key.
      'content-disposition': contentDisposition(
        `${found.name.replace(/\.pdf$/i, '').replace(/[/\\]/g, '-')}.pdf`,
      ),
    })
  })
}

/** Tells the chair and the secretary who was invited when and how: null on a site's database. */
export const conveningRoutes = ({ sql, readers }: RecordRouteDeps): Hono =>
  new Hono().get(`${address}/convening.json`, async (c) => {
    const answer = await readers.open(c, async (reader) =>
      (await mayAddNotes(sql, readers.read, reader))
        ? c.json(await readers.read(() => readConvening(sql, reader.meeting)), 200, readerHeaders)
        : c.text('Only who chairs the meeting and its secretary may read this\n', 403, readerHeaders),
    )
    return typeof answer === 'string' ? denyReader(c, answer, 'There is no such meeting') : answer
  })
