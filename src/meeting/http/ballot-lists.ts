import type { Context } from 'hono'
import { minutesReaders, participants } from '../../access/caller.ts'
import { readRankedPapers } from '../store/ranked-papers.ts'
import { readerHeaders } from './readers.ts'
import { keyRoute } from './route.ts'

const isRanked = (c: Context): boolean => c.req.path.endsWith('.blt')

/** The routes at which a meeting's ballots are published. */
export const ballotListRoutes = [
  keyRoute({
    method: 'GET',
    path: 'roots/:poll{[0-9]{1,9}}',
    summary: "Gives the root that the transcript names for a secret vote's ballots.",
    allows: participants,
    unknown: 'The record names no root for this vote',
    handle: ({ c, lists, caller }) => lists.root(caller.meeting, Number(c.req.param('poll'))),
  }),
  keyRoute({
    method: 'GET',
    // Two patterns in one place would make Hono choose its slow router for all routes.
    path: 'ballots/:file{[0-9]{1,9}\\.(?:json|blt)}',
    summary: 'Downloads the ballots of a secret vote as `POLL.json`, or of a ranked one as `POLL.blt`.',
    allows: minutesReaders,
    unknown: (c) =>
      isRanked(c) ? 'No ranked election of this number has been counted' : 'There is no such ballot',
    async handle({ c, sql, read, lists, caller: { meeting } }): Promise<Response | null> {
      const poll = Number.parseInt(c.req.param('file') ?? '', 10)
      if (isRanked(c)) {
        const file = await read(() => readRankedPapers(sql, meeting, poll))
        return (
          file &&
          c.text(file.blt, 200, {
            ...readerHeaders,
            'content-disposition': `attachment; filename="${poll}.blt"`,
          })
        )
      }
      const list = await lists.json(meeting, poll)
      return list && c.body(list, 200, { ...readerHeaders, 'content-type': 'application/json' })
    },
  }),
] as const
