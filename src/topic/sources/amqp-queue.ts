import { randomUUID } from 'node:crypto'
import type { Channel, ConsumeMessage } from 'amqplib'
import type { Link, LinkHandlers } from './reconnecting-source.ts'
import type { SourceUrl } from '../../edge/network/bus-url.ts'

/** Receives each message, with its sequence number if it is from a stream. */
export type Take = (message: ConsumeMessage, sequence: number | null) => void
/** The part of a `Link` that differs between queues and streams. */
export type Reading = Pick<Link, 'stream' | 'continues'>

/** The length limit of our queue. Beyond it, the broker drops the oldest messages. */
const maxLength = 100_000
const lookMs = 1000
/**
 * A queue this long may have overflowed since the last check. The length never changes this much in a second.
 */
const suspicious = maxLength / 2

/** Binds a queue of this connection to the exchange, and consumes it. */
export async function readQueue(
  channel: Channel,
  { parameters }: SourceUrl,
  handlers: LinkHandlers,
  take: Take,
): Promise<Reading> {
  const name = parameters.get('queue') ?? ''
  const { queue } = await channel.assertQueue(name === 'uuid' ? randomUUID() : name, {
    exclusive: true,
    autoDelete: true,
    durable: false,
    maxLength,
  })
  await channel.bindQueue(queue, parameters.get('exchange') ?? 'amq.topic', parameters.get('bind') ?? '#')
  await channel.consume(queue, (message) => {
    if (message) take(message, null)
    else handlers.lost('the message bus has removed our queue')
  })
  const timer = setInterval(() => {
    channel.checkQueue(queue).then(
      ({ messageCount }) => messageCount > suspicious && handlers.gap(),
      () => undefined,
    )
  }, lookMs)
  channel.on('close', () => clearInterval(timer))
  return { stream: null, continues: false }
}
