import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { setTimeout as wait } from 'node:timers/promises'

export type Link = Readonly<{ roundTripMs: number; kbit: number }>

/** `cut` ends the open connections, as a phone does in a pocket. */
export type SlowLink = {
  port: number
  requests: number
  bytesDown: number
  cut: () => void
  close: () => void
}

const packetBytes = 1460

/**
 * A TCP proxy to a port of this machine. A new connection costs a round trip, and all connections share one downlink.
 * It has no slow start, and loses nothing.
 */
export async function openSlowLink(target: number, { roundTripMs, kbit }: Link): Promise<SlowLink> {
  const sockets = new Set<Socket>()
  let freeAt = 0
  /** `leaves` says when a packet of this size has been put on the wire. */
  const carry = (from: Socket, to: Socket, leaves: (bytes: number) => number): void => {
    let last: Promise<unknown> = Promise.resolve()
    const deliver = (bytes: number, act: () => void): void => {
      const at = leaves(bytes) + roundTripMs / 2
      last = last.then(() => (at > performance.now() ? wait(at - performance.now()) : null)).then(act)
    }
    sockets.add(from.setNoDelay())
    from.on('data', (data: Buffer) => {
      for (let start = 0; start < data.length; start += packetBytes) {
        const packet = data.subarray(start, start + packetBytes)
        deliver(packet.length, () => to.write(packet))
      }
    })
    from.on('close', () => deliver(0, () => to.end()))
    from.on('error', () => undefined)
  }
  const server = createServer((near) => {
    const far = connect(target, '127.0.0.1')
    const openAt = performance.now() + roundTripMs
    near.on('data', (data: Buffer) => {
      if (/^(?:GET|POST) /.test(data.toString('latin1', 0, 5))) link.requests++
    })
    carry(near, far, () => Math.max(performance.now(), openAt))
    carry(far, near, (bytes) => {
      link.bytesDown += bytes
      return (freeAt = Math.max(freeAt, performance.now()) + (bytes * 8) / kbit)
    })
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const link: SlowLink = {
    port: (server.address() as AddressInfo).port,
    requests: 0,
    bytesDown: 0,
    cut() {
      for (const socket of sockets) socket.destroy()
    },
    close() {
      server.close()
      link.cut()
    },
  }
  return link
}
