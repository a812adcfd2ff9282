import type { SignaturesOf } from '../../access/route.ts'
import { apologyRoutes } from './apologies.ts'
import { ballotListRoutes } from './ballot-lists.ts'
import { ballotPapersRoute, preparedPapersRoute } from './ballot-papers.ts'
import { detailRoutes } from './details.ts'
import { electedRoutes } from './elected.ts'
import { electionRoutes } from './election.ts'
import { extractRoutes } from './extract.ts'
import { minutesRoutes } from './minutes.ts'
import { noteRoute } from './notes.ts'
import { ownLinkRoutes } from './own-link.ts'
import { recordRoutes } from './record.ts'
import { reportRoute } from './report.ts'
import { resultNotesRoute } from './result-notes.ts'
import { sendingRoutes } from './send-minutes.ts'
import { deskRoutes } from './vote-desk.ts'
import { voterRoutes } from './vote.ts'
import { writeUpRoutes } from './write-up.ts'

/** The routes below /meeting/ID/KEY/ that check the key. */
export const meetingTable = [
  ...voterRoutes,
  ...deskRoutes,
  reportRoute,
  ...electionRoutes,
  ...recordRoutes,
  ...minutesRoutes,
  noteRoute,
  ...writeUpRoutes,
  ...sendingRoutes,
  ...extractRoutes,
  resultNotesRoute,
  ...electedRoutes,
  ...detailRoutes,
  ...apologyRoutes,
  ...ownLinkRoutes,
  ...ballotListRoutes,
  ballotPapersRoute,
  preparedPapersRoute,
] as const

export type MeetingApi = SignaturesOf<typeof meetingTable>
