import type { HttpBindings } from '@hono/node-server'
import { create as contentDisposition } from 'content-disposition'
import { minutesReaders, deskUsers } from '../../access/caller.ts'
import { readConvening } from '../preparation/convening.ts'
import { listPapers, readPaper } from '../../secretariat/papers.ts'
import { streamOf } from '../../edge/http/body.ts'
import { readerHeaders, toId } from './readers.ts'
import { keyRoute } from './route.ts'

export const detailRoutes = [
  keyRoute({
    method: 'GET',
    path: 'papers/:paper',
    summary: 'Downloads a paper.',
    allows: minutesReaders,
    whileHeld: 'open',
    unknown: 'There is no such paper',
    async handle({ c, sql, read, readers, connectionLimits, caller: { meeting } }): Promise<Response | null> {
      const id = toId(c.req.param('paper') ?? '')
      const paper = (await read(() => listPapers(sql, meeting))).find((one) => one.id === id)
      if (!paper) return null
      const { socket } = (c.env as HttpBindings).incoming
      const body = streamOf(readPaper(sql, paper, read), {
        onRead: () => connectionLimits.requested(socket),
        onError(error) {
          readers.failed(meeting, error)
          socket.destroy()
        },
      })
      return c.body(body, 200, {
        ...readerHeaders,
        'content-type': 'application/pdf',
        'content-length': String(paper.bytes),
        // Shown in the browser, a PDF's scripts and forms could tell others its address, which has the member's key.
        'content-disposition': contentDisposition(
          `${paper.name.replace(/\.pdf$/i, '').replace(/[/\\]/g, '-')}.pdf`,
        ),
      })
    },
  }),
  keyRoute({
    method: 'GET',
    path: 'convening.json',
    summary: "Says who was invited when and how; null on a site's database.",
    allows: deskUsers,
    unknown: 'There is no such meeting',
    forbidden: () => 'Only who chairs the meeting and its secretary may read this',
    handle: async ({ c, sql, read, caller }) =>
      (await read(() => readConvening(sql, caller.meeting))) ??
      (c.json(null, 200, readerHeaders) as Response),
  }),
] as const
