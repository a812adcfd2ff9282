import type { SignaturesOf } from '../../access/route.ts'
import { activityRoutes } from './activity.ts'
import { associationRoutes } from './association.ts'
import { backupRoutes } from './backup.ts'
import { businessRoutes } from './business.ts'
import { clubRulesRoutes } from './club-rules.ts'
import { decisionRoutes } from './decisions.ts'
import { erasingRoutes } from './erasing.ts'
import { groupRoutes } from './groups.ts'
import { guestRoutes } from './guests.ts'
import { homeRoutes } from './home.ts'
import { invitationRoutes } from './invitations.ts'
import { legalRoutes } from './legal.ts'
import { mailRoutes } from './mail.ts'
import { meetingRoutes } from './meetings.ts'
import { accountRoutes } from './accounts.ts'
import { memberRoutes } from './members.ts'
import { organiserRoutes } from './organisers.ts'
import { paperRoutes } from './papers.ts'
import { publishingRoutes } from './publishing.ts'
import { seatRoutes } from './seats.ts'
import { tokenRoutes } from './tokens.ts'
import { twinRoutes } from './twins.ts'

/** The routes below /organise/api. */
export const organiserTable = [
  ...associationRoutes,
  ...legalRoutes,
  ...clubRulesRoutes,
  ...homeRoutes,
  ...memberRoutes,
  ...twinRoutes,
  ...accountRoutes,
  ...groupRoutes,
  ...seatRoutes,
  ...invitationRoutes,
  ...mailRoutes,
  ...organiserRoutes,
  ...tokenRoutes,
  ...activityRoutes,
  ...meetingRoutes,
  ...businessRoutes,
  ...guestRoutes,
  ...paperRoutes,
  ...decisionRoutes,
  ...publishingRoutes,
  ...erasingRoutes,
  ...backupRoutes,
] as const

export type OrganiserApi = SignaturesOf<typeof organiserTable>
