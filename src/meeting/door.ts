import type { Door, MainDoor } from '../hub/door.ts'
import { meetingEvents, meetingMetrics, type MeetingStats } from './events.ts'
import { type MeetingConfig, meetingFlags } from './flags.ts'
import { meetingSchema } from './schema.ts'
import type { Hub } from './serve.ts'

/** Web meetings of an association that runs pgeu-system. */
export const meetingDoor = {
  name: 'meeting',
  title: 'the meetings',
  rooms: 'meetings',
  flags: meetingFlags,
  schema: meetingSchema,
  events: meetingEvents,
  metrics: meetingMetrics,
  connections: 'the rest',
  serving: 'one owner a room',
  load: async () => (await import('./serve.ts')).meetingCode,
  report: (hub) => ({ meetings: hub?.meetings.overview() ?? [] }),
  figures: (stats) => ({
    queuedCommands: stats?.queuedCommands ?? 0,
    ...(stats?.people ?? { here: 0, away: 0 }),
  }),
} as const satisfies Door<MeetingConfig, MeetingStats, Hub> & MainDoor
