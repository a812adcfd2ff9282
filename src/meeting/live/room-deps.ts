import type { Retry } from '../../db/contention.ts'
import type { Metrics } from '../../edge/metrics/metrics.ts'
import type { Nodes } from '../../hub/nodes/nodes.ts'
import type { PageCache } from '../../hub/page-cache.ts'
import type { Log } from '../events.ts'
import type { MeetingConfig } from '../flags.ts'
import type { Timing } from '../commands/batch.ts'
import type { StoreDeps } from '../store/meeting-store.ts'
import type { Zone } from '../store/site.ts'

/** What a meeting's room needs from its process. */
export type MeetingRoomDeps = Timing &
  Pick<MeetingConfig, 'crowd' | 'signer' | 'publicUrl'> &
  Pick<StoreDeps, 'sql' | 'retry' | 'epoch' | 'clock' | 'together'> & {
    /** Retries reads of the record; shared by all rooms. */
    retryReading: Retry
    /** The nodes that serve meetings together; null if this process serves all of them. */
    nodes: Nodes | null
    ratePerSecond: () => number
    version: string
    zone: () => Zone
    log: Log
    metrics: Metrics
    /** Shared by all rooms. */
    pages: PageCache
    /** A write was refused because another process serves the meetings. */
    onFenced: () => void
    /** The room is empty and has no work in progress, so it may be discarded. */
    onIdle: () => void
    /** The room has closed because of a bug, and its connections are gone. */
    onFailed: () => void
  }
