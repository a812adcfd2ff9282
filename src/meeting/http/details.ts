import type { HttpBindings } from '@hono/node-server'
import { minutesReaders, deskUsers } from '../../access/caller.ts'
import { readConvening } from '../preparation/convening.ts'
import { clubRulesFile, readClubRules } from '../../secretariat/club-rules.ts'
import { listPapers, PaperRemoved, pdfHeaders, readPaper } from '../../secretariat/papers.ts'
import { streamOf } from '../../edge/http/body.ts'
import { readDeclaredVotes, readVoidVotes } from '../store/load.ts'
import { readNextTerms } from '../store/next-terms.ts'
import { shownResult } from '../voting/poll.ts'
import { readerHeaders, toId } from './readers.ts'
import { type KeyRequest, keyRoute } from './route.ts'

const rulesReaders = [...deskUsers, 'actingOrganiser', 'readingOrganiser'] as const

function pdfAnswer(
  { c, readers, connectionLimits, caller }: KeyRequest,
  file: Readonly<{ name: string; bytes: number }>,
  pieces: AsyncGenerator<Buffer>,
): Response {
  const { socket } = (c.env as HttpBindings).incoming
  const body = streamOf(pieces, {
    onRead: () => connectionLimits.requested(socket),
    onError(error) {
      if (!(error instanceof PaperRemoved)) readers.failed(caller.meeting, error)
      socket.destroy()
    },
  })
  return c.body(body, 200, { ...readerHeaders, ...pdfHeaders(file) })
}

export const detailRoutes = [
  keyRoute({
    method: 'GET',
    path: 'papers/:paper',
    summary: 'Downloads a paper.',
    allows: minutesReaders,
    whileHeld: 'open',
    unknown: 'There is no such paper',
    async handle(request): Promise<Response | null> {
      const { c, sql, read, caller } = request
      const id = toId(c.req.param('paper') ?? '')
      const paper = (await read(() => listPapers(sql, caller.meeting))).find((one) => one.id === id)
      return paper ? pdfAnswer(request, paper, readPaper(sql, paper, read)) : null
    },
  }),
  keyRoute({
    method: 'GET',
    path: 'club-rules.json',
    summary: "Gives the date of the association's rules; null if it has stored none.",
    allows: rulesReaders,
    unknown: 'There is no such meeting',
    handle: async ({ sql, read }) => ({ day: (await read(() => readClubRules(sql)))?.day ?? null }),
  }),
  keyRoute({
    method: 'GET',
    path: 'club-rules.pdf',
    summary: "Downloads the association's rules.",
    allows: rulesReaders,
    unknown: 'The association has stored no rules',
    async handle(request): Promise<Response | null> {
      const { sql, read } = request
      const rules = await read(() => readClubRules(sql))
      return rules && pdfAnswer(request, rules, clubRulesFile(sql, rules, read))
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
  keyRoute({
    method: 'GET',
    path: 'void-votes.json',
    summary: 'Lists the last vote of each item, where that was cancelled or annulled, as in `pollend`.',
    allows: deskUsers,
    unknown: 'There is no such meeting',
    handle: async ({ sql, read, caller }) =>
      (await read(() => readVoidVotes(sql, caller.meeting))).map(shownResult),
  }),
  keyRoute({
    method: 'GET',
    path: 'declared-votes.json',
    summary: 'Lists the declarations of which a count can still be demanded, as in `pollend`.',
    allows: deskUsers,
    unknown: 'There is no such meeting',
    handle: async ({ sql, read, caller }) =>
      (await read(() => readDeclaredVotes(sql, caller.meeting))).map(shownResult),
  }),
  keyRoute({
    method: 'GET',
    path: 'next-terms.json',
    summary: "Gives the terms that stay chosen for each item's next vote.",
    allows: deskUsers,
    unknown: 'There is no such meeting',
    handle: ({ sql, read, caller }) => read(() => readNextTerms(sql, caller.meeting)),
  }),
] as const
