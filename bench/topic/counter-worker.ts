import { connect as connectNats } from '@nats-io/transport-node'
import { connect as connectAmqp } from 'amqplib'
import { prefetch } from '../../src/topic/sources/amqp-acknowledger.ts'

// The floor for a broker: just its client library, used as Plenum uses it. Arguments: URL COUNT. It notifies
// its parent when it has subscribed, and after every COUNT messages.

const [, , address = '', every] = process.argv
const url = new URL(address)
let count = 0
const counted = (): void => {
  if (++count % Number(every) === 0) process.send?.(count)
}

if (url.protocol === 'nats:') {
  const connection = await connectNats({
    port: Number(url.port),
    user: url.username,
    pass: decodeURIComponent(url.password),
  })
  // The library decodes a subject only when it is asked for.
  connection.subscribe('org.>', {
    callback: (_error, { subject }) => {
      if (subject) counted()
    },
  })
  await connection.flush()
} else {
  const channel = await (await connectAmqp(address, { noDelay: true })).createChannel()
  await channel.prefetch(prefetch)
  const { queue } = await channel.assertQueue('', { exclusive: true, durable: false })
  await channel.bindQueue(queue, 'amq.topic', '#')
  await channel.consume(queue, (message) => {
    counted()
    if (message && count % (prefetch / 2) === 0) channel.ack(message, true)
  })
}
process.send?.(0)
process.on('disconnect', () => process.exit())
