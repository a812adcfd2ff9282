import { once } from 'node:events'
import { connect } from 'node:net'
import { jetstreamManager } from '@nats-io/jetstream'
import { connect as connectNats } from '@nats-io/transport-node'
import { connect as connectAmqp } from 'amqplib'
import { hasNats, startNats } from '../../test/support/nats-server.ts'
import { hasRabbit, startRabbit } from '../../test/support/rabbitmq.ts'
import { isTiny } from '../size.ts'
import { startPublisher, writeAll, zmqMessage } from './servers.ts'

export type Publication = readonly [topic: string, body: string]

/** A message bus for Plenum to read, with functions for publishing. */
export type Bus = Readonly<{
  url: string
  publish: (topic: string, body: string) => void
  /** Publishes a batch, and resolves when it has been sent. */
  publishMany: (said: readonly Publication[]) => Promise<void>
  /** Resolves when there is a subscriber, if the bus reveals that. */
  heard: () => Promise<void>
  stop: () => Promise<void>
}>

/** The buses installed on this machine. */
export const buses: Readonly<Record<string, () => Promise<Bus>>> = {
  ZeroMQ: startZeroMq,
  ...(hasNats && { NATS: () => startNatsBus('subject=org.%3E') }),
  // RabbitMQ takes longer to start than a tiny scenario does to run.
  ...(hasRabbit && !isTiny && { AMQP: startAmqp }),
}

async function startZeroMq(): Promise<Bus> {
  const { port, publish, publishMany, heard, close } = await startPublisher()
  return {
    url: `zmq://127.0.0.1:${port}`,
    publish,
    heard,
    publishMany: (said) => publishMany(said.map(([topic, body]) => zmqMessage(topic, body))),
    stop: async () => close(),
  }
}

/** JetStream retains messages, so cursors are the same on all nodes. */
export const startJetStream = (): Promise<Bus> => startNatsBus('stream=log')

async function startNatsBus(query: string): Promise<Bus> {
  const broker = await startNats()
  const { port } = broker
  const manager = await connectNats({ port, user: 'plenum', pass: 'secret word' })
  const { streams } = await jetstreamManager(manager)
  if (query === 'stream=log') await streams.add({ name: 'log', subjects: ['org.>'] })
  await manager.close()
  const socket = connect({ port, host: '127.0.0.1', noDelay: true })
  socket.on('error', () => undefined)
  // The server ends a connection that leaves its pings unanswered.
  socket.on('data', (data) => data.includes('PING') && socket.write('PONG\r\n'))
  socket.write('CONNECT {"verbose":false,"user":"plenum","pass":"secret word"}\r\n')
  const frameOf = ([topic, body]: Publication): string => `PUB ${topic} ${body.length}\r\n${body}\r\n`
  return {
    url: `nats://plenum:secret%20word@127.0.0.1:${port}?${query}`,
    publish: (...said) => socket.write(frameOf(said)),
    publishMany: (said) => writeAll(socket, said.map(frameOf).join('')),
    heard: async () => undefined,
    stop: () => broker.stop(),
  }
}

async function startAmqp(): Promise<Bus> {
  const broker = await startRabbit()
  const address = `amqp://plenum:secret%20word@127.0.0.1:${broker.port}`
  const connection = await connectAmqp(address)
  const channel = await connection.createChannel()
  const publish = (topic: string, body: string): boolean =>
    channel.publish('amq.topic', topic, Buffer.from(body))
  return {
    url: `${address}?bind=%23`,
    publish,
    async publishMany(said) {
      let isTaken = true
      for (const [topic, body] of said) isTaken = publish(topic, body)
      if (!isTaken) await once(channel, 'drain')
    },
    heard: async () => undefined,
    async stop() {
      await connection.close()
      await broker.stop()
    },
  }
}
