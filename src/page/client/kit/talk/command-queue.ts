/** A command for the server. A stuck command blocks only commands of the same type. */
type Given = { type: string }

/**
 * An unanswered command. It survives reloads, so its age is measured by the server's clock: the page's clock restarts
 * with each load, and the device's can be changed.
 */
export type Entry<Command extends Given> = {
  id: string
  command: Command
  /** The server's time in Unix milliseconds, or null if it was unknown. */
  madeAt: number | null
  /** When it was first sent, by the server's clock. */
  sentAt: number | null
  /** Whether it was sent on the current connection and has not been answered. */
  onWire: boolean
  /** The earliest time to send it, on the page's monotonic clock. */
  waitUntil: number
  /** Whether it needs the user's confirmation before it is sent. */
  asks: boolean
  /** The number of times the server asked for a retry on this connection. */
  tries: number
  /** The id that all commands of one press share. */
  press?: string
}

export type CommandQueue<Command extends Given> = readonly Entry<Command>[]

/** An instant on the page's monotonic clock and, if known, on the server's. */
export type Moment = { steady: number; server: number | null }

/** Returns how many milliseconds a command may be sent without asking the user again. */
export type FreshFor<Command extends Given> = (command: Command) => number

/** A stuck command is retried less often, but still within the five seconds allowed for recovery. */
const againMs = 2000
const stuckMs = 4000
/** After this many tries a command is shown as stuck, and blocks only commands of its own type. */
const stuckTries = 3

/** The state of a command that has not been sent on the current connection. */
export const untried = { onWire: false, waitUntil: 0, tries: 0 } as const

/** Appends a command to the queue. */
export const enqueue = <Command extends Given>(
  queue: CommandQueue<Command>,
  id: string,
  command: Command,
  { server }: Moment,
): CommandQueue<Command> => [...queue, { id, command, madeAt: server, sentAt: null, asks: false, ...untried }]

/** Whether several attempts have failed, so that it is unknown when the command will be done. */
export const isStuck = ({ tries }: Pick<Entry<Given>, 'tries'>): boolean => tries >= stuckTries

/**
 * The next command to send. Only one is in flight: with two, a resent vote could overrule a later one. Commands of
 * another kind overtake a stuck one, so that a line never keeps its sender from voting.
 */
export function due<Command extends Given>(
  queue: CommandQueue<Command>,
  { steady }: Moment,
): Entry<Command> | null {
  if (isUnderWay(queue)) return null
  const stuck = new Set<string>()
  for (const entry of queue) {
    if (entry.asks || stuck.has(entry.command.type)) continue
    if (entry.waitUntil <= steady) return entry
    if (!isStuck(entry)) return null
    stuck.add(entry.command.type)
  }
  return null
}

/** Marks the command with this id as sent. The time of its first send is kept. */
export const sent = <Command extends Given>(
  queue: CommandQueue<Command>,
  id: string,
  { server }: Moment,
): CommandQueue<Command> =>
  change(queue, id, (entry) => ({ ...entry, onWire: true, sentAt: entry.sentAt ?? server }))

/** Updates the queue after a disconnect. The fate of commands in flight is unknown. */
export const lost = <Command extends Given>(queue: CommandQueue<Command>): CommandQueue<Command> =>
  queue.map((entry) => ({ ...entry, onWire: false }))

/** Updates the queue after a rejoin. */
export const joined = <Command extends Given>(
  queue: CommandQueue<Command>,
  moment: Moment,
  freshFor: FreshFor<Command>,
): CommandQueue<Command> =>
  queue.map((entry) => ({ ...entry, ...untried, asks: entry.asks || isOld(entry, moment, freshFor) }))

/**
 * Whether the user must confirm a command before it is sent: the server may have forgotten it, or it has waited too
 * long. Nobody expects yesterday's words to be posted now.
 */
function isOld<Command extends Given>(
  { command, sentAt, madeAt }: Entry<Command>,
  { server }: Moment,
  freshFor: FreshFor<Command>,
): boolean {
  const since = sentAt ?? madeAt
  return server !== null && since !== null && server - since > freshFor(command)
}

export const answered = <Command extends Given>(
  queue: CommandQueue<Command>,
  id: string,
): CommandQueue<Command> => queue.filter((entry) => entry.id !== id)

/**
 * Handles a command that the server could not do, or whose outcome it does not know. It is retried unless it is too
 * old.
 */
export function again<Command extends Given>(
  queue: CommandQueue<Command>,
  id: string,
  moment: Moment,
  freshFor: FreshFor<Command>,
): CommandQueue<Command> {
  return change(queue, id, (entry) => {
    const tries = entry.tries + 1
    return {
      ...entry,
      tries,
      onWire: false,
      waitUntil: moment.steady + (tries < stuckTries ? againMs : stuckMs),
      asks: isOld(entry, moment, freshFor),
    }
  })
}

/** Requeues a command that the user confirmed, under `newId`, because the server may have forgotten the old id. */
export const resubmitted = <Command extends Given>(
  queue: CommandQueue<Command>,
  id: string,
  newId: string,
  { server }: Moment,
): CommandQueue<Command> =>
  change(queue, id, ({ command }) => ({
    id: newId,
    command,
    madeAt: server,
    sentAt: null,
    asks: false,
    ...untried,
  }))

/** Whether the answer to a command is awaited. */
export const isUnderWay = (queue: readonly Pick<Entry<Given>, 'onWire'>[]): boolean =>
  queue.some(({ onWire }) => onWire)

const change = <Command extends Given>(
  queue: CommandQueue<Command>,
  id: string,
  by: (entry: Entry<Command>) => Entry<Command>,
): CommandQueue<Command> => queue.map((entry) => (entry.id === id ? by(entry) : entry))
