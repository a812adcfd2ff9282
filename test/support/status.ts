import type { Plenum } from './server.ts'

export interface StatusPerson {
  uid: number
  name: string
  admin: boolean
  remote: string
}

export interface MeetingStatus {
  id: number
  state: 'pending' | 'open' | 'finished' | 'closed'
  members: StatusPerson[]
  disconnectedmembers: StatusPerson[]
}

export interface ServerStatus {
  upsince: string
  timestamp: string
  runtime: Record<string, unknown>
  meetings: MeetingStatus[]
}

/** Fetches the status that pgeu-system's status page reads. */
export async function serverStatus(plenum: Plenum): Promise<ServerStatus> {
  const { body } = await plenum.get('/__meetingstatus')
  return JSON.parse(body) as ServerStatus
}

/** Fetches one meeting's status, or undefined if the server has not loaded it. */
export async function meetingStatus(plenum: Plenum, meeting: number): Promise<MeetingStatus | undefined> {
  const { meetings } = await serverStatus(plenum)
  return meetings.find(({ id }) => id === meeting)
}
