import { existsSync } from 'node:fs'
import { readdirSync, readFileSync, readlinkSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { Agent, request } from 'node:http'
import { connect, createServer, type Socket } from 'node:net'
import { join } from 'node:path'
import { once } from 'node:events'
import { WebSocket } from 'ws'
import { freePort } from '../../demo/port.ts'
import { type Broker, hasProgram, startBroker } from '../../test/support/broker.ts'
import { hasRabbit, startRabbit } from '../../test/support/rabbitmq.ts'
import { until } from '../../test/support/until.ts'
import { isTiny } from '../size.ts'
import type { Endpoint } from './readers.ts'

/** A server that relays a bus to browsers, with a function for publishing. */
export type TopicServer = Readonly<{
  /** The processes whose CPU time is counted. */
  pids: readonly number[]
  endpoint: Endpoint
  publish: (topic: string, body: string) => void
  stop: () => Promise<void>
}>

/** The installed brokers that serve browsers directly, and servers that do so on behalf of others. */
export const anchors: Readonly<Record<string, () => Promise<TopicServer>>> = {
  ...(hasProgram('nats-server') && { 'nats-server': startNats }),
  ...(hasProgram('mosquitto') && { mosquitto: startMosquitto }),
  ...(hasRabbit && !isTiny && { 'Web-STOMP': startWebStomp }),
  ...(existsSync('/usr/lib/nginx/modules/ngx_nchan_module.so') && { nchan: startNchan }),
  ...(hasProgram('pushpin') && { pushpin: startPushpin }),
}

async function startNats(): Promise<TopicServer> {
  const web = await freePort()
  const broker = await startBroker({
    command: 'nats-server',
    otherPorts: [web],
    async prepare({ folder, port }) {
      const file = join(folder, 'nats.conf')
      await writeFile(
        file,
        `listen: "127.0.0.1:${port}"\nwebsocket { listen: "127.0.0.1:${web}", no_tls: true }\nmax_connections: 20000`,
      )
      return { args: ['-c', file] }
    },
  })
  const socket = await open(broker.port)
  socket.write('CONNECT {"verbose":false}\r\n')
  return serverOf(broker, {
    endpoint: { port: web, path: '/', protocol: '', hello: ['CONNECT {"verbose":false}\r\n', 'SUB > 1\r\n'] },
    publish: (topic, body) => socket.write(`PUB ${topic} ${body.length}\r\n${body}\r\n`),
  })
}

async function startMosquitto(): Promise<TopicServer> {
  const web = await freePort()
  const broker = await startBroker({
    command: 'mosquitto',
    otherPorts: [web],
    async prepare({ folder, port }) {
      const file = join(folder, 'mosquitto.conf')
      const listeners = `listener ${port} 127.0.0.1\nlistener ${web} 127.0.0.1\nprotocol websockets\n`
      await writeFile(file, `user root\nallow_anonymous true\nset_tcp_nodelay true\n${listeners}`)
      return { args: ['-c', file] }
    },
  })
  const entry = '\x10\x0c\0\x04MQTT\x04\x02\0\0\0\0'
  const socket = await open(broker.port)
  socket.write(entry, 'latin1')
  return serverOf(broker, {
    endpoint: { port: web, path: '/mqtt', protocol: 'mqtt', hello: [entry, '\x82\x06\0\x01\0\x01#\0'] },
    publish(topic, body) {
      const length = 2 + topic.length + body.length
      const head = Buffer.from([0x30, (length & 127) | 128, length >> 7, 0, topic.length])
      socket.write(Buffer.concat([head, Buffer.from(topic + body)]))
    },
  })
}

async function startWebStomp(): Promise<TopicServer> {
  const [web, stomp] = [await freePort(), await freePort()]
  const broker = await startRabbit({
    plugins: ['rabbitmq_web_stomp'],
    settings: `web_stomp.tcp.ip = 127.0.0.1\nweb_stomp.tcp.port = ${web}\nstomp.listeners.tcp.1 = 127.0.0.1:${stomp}\n`,
  })
  const entry =
    'CONNECT\naccept-version:1.2\nhost:/\nlogin:plenum\npasscode:secret word\nheart-beat:0,0\n\n\0'
  const publisher = new WebSocket(`ws://127.0.0.1:${web}/ws`, 'v12.stomp')
  await once(publisher, 'open')
  publisher.send(entry)
  const subscription = 'SUBSCRIBE\nid:0\ndestination:/exchange/amq.topic/#\nack:auto\n\n\0'
  return serverOf(broker, {
    endpoint: { port: web, path: '/ws', protocol: 'v12.stomp', hello: [entry, subscription] },
    publish: (topic, body) => publisher.send(`SEND\ndestination:/exchange/amq.topic/${topic}\n\n${body}\0`),
  })
}

async function startNchan(): Promise<TopicServer> {
  const broker = await startBroker({
    command: 'nginx',
    async prepare({ folder, port }) {
      const file = join(folder, 'nginx.conf')
      await writeFile(
        file,
        `load_module /usr/lib/nginx/modules/ngx_nchan_module.so;
        daemon off; worker_processes 1; pid ${folder}/pid; error_log stderr; user root;
        events { worker_connections 15000; }
        http {
          access_log off; client_body_temp_path ${folder}; tcp_nodelay on;
          server {
            listen 127.0.0.1:${port} backlog=4096;
            location /sub { nchan_subscriber websocket; nchan_channel_id all; }
            location /pub { nchan_publisher; nchan_channel_id all; }
          }
        }`,
      )
      return { args: ['-p', folder, '-c', file] }
    },
  })
  const publish = poster(broker.port, '/pub')
  return serverOf(broker, {
    endpoint: { port: broker.port, path: '/sub', protocol: '', hello: [] },
    publish: (_topic, body) => publish(body),
  })
}

async function startPushpin(): Promise<TopicServer> {
  const web = await freePort()
  const broker = await startBroker({
    command: 'pushpin',
    otherPorts: [web],
    async prepare({ folder, port }) {
      const file = join(folder, 'pushpin.conf')
      // With the target `test`, a request for /ws gets the channel `test` without any backend.
      await writeFile(join(folder, 'routes'), '* test\n')
      const endpoints = ['push_in_spec', 'push_in_sub_specs', 'stats_spec', 'command_spec']
      await writeFile(
        file,
        `[global]\ninclude={libdir}/internal.conf\nrundir=${folder}\nipc_prefix=p
        [runner]\nservices=condure,pushpin-proxy,pushpin-handler\nhttp_port=127.0.0.1:${web}
        logdir=${folder}\nlog_level=1\nclient_maxconn=15000
        [proxy]\nroutesfile=${folder}/routes
        [handler]\npush_in_http_addr=127.0.0.1\npush_in_http_port=${port}\nmessage_rate=1000000\nmessage_hwm=1000000
        ${endpoints.map((name) => `${name}=ipc://${folder}/${name}`).join('\n')}`.replace(/^ +/gm, ''),
      )
      return { args: [`--config=${file}`] }
    },
  })
  const pids = siblingsOf(listenersAt(web)[0] ?? -1)
  const publish = poster(broker.port, '/publish/')
  return {
    pids,
    endpoint: { port: web, path: '/ws', protocol: '', hello: [] },
    publish: (_topic, body) =>
      publish(JSON.stringify({ items: [{ channel: 'test', formats: { 'ws-message': { content: body } } }] })),
    stop: () => stopAll(broker, pids),
  }
}

/** Posts to a server on this machine, in order. */
export function poster(
  port: number,
  path: string,
  headers: Record<string, string> = {},
): (body: string) => void {
  const agent = new Agent({ keepAlive: true, maxSockets: 1 })
  return (body) => {
    request({ agent, port, path, headers, method: 'POST' }, (response) => response.resume()).end(body)
  }
}

function serverOf(broker: Broker, given: Pick<TopicServer, 'endpoint' | 'publish'>): TopicServer {
  return {
    ...given,
    // Some servers pass their socket to other processes that start later.
    get pids() {
      return listenersAt(given.endpoint.port)
    },
    stop: () => stopAll(broker, listenersAt(given.endpoint.port)),
  }
}

async function open(port: number): Promise<Socket> {
  const socket = connect({ port, host: '127.0.0.1', noDelay: true })
  socket.on('error', () => undefined)
  socket.resume()
  await once(socket, 'connect')
  return socket
}

/** Killing a broker would leave its child processes running. */
async function stopAll(broker: Broker, pids: readonly number[]): Promise<void> {
  await broker.stop()
  for (const pid of pids)
    try {
      process.kill(pid)
    } catch {
      // It was the broker itself.
    }
}

/** The processes that listen on a port (Linux). */
function listenersAt(port: number): number[] {
  const place = `:${port.toString(16).toUpperCase().padStart(4, '0')} `
  const line = ['tcp', 'tcp6']
    .flatMap((name) => readFileSync(`/proc/net/${name}`, 'latin1').split('\n'))
    .find((line) => line.includes(place) && line.includes(' 0A '))
  const link = `socket:[${line?.trim().split(/\s+/)[9]}]`
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .filter((pid) => linksOf(pid).includes(link))
    .map(Number)
}

/** All processes with the same parent as this one, including itself. */
function siblingsOf(pid: number): number[] {
  const parentOf = (pid: string): string => {
    try {
      return readFileSync(`/proc/${pid}/stat`, 'latin1').replace(/.*\) /, '').split(' ')[1] ?? ''
    } catch {
      return ''
    }
  }
  const parent = parentOf(String(pid))
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name) && parentOf(name) === parent)
    .map(Number)
}

function linksOf(pid: string): string[] {
  try {
    return readdirSync(`/proc/${pid}/fd`).map((fd) => {
      try {
        return readlinkSync(`/proc/${pid}/fd/${fd}`)
      } catch {
        return ''
      }
    })
  } catch {
    return []
  }
}

/** A minimal ZeroMQ publisher (RFC 23): it sends everything to everybody. */
export type Publisher = Readonly<{
  port: number
  /** Resolves when somebody has connected. */
  heard: () => Promise<void>
  publish: (topic: string, body: string) => void
  /** Sends many messages in one go, and resolves when they have been sent. */
  publishMany: (messages: readonly Buffer[]) => Promise<void>
  close: () => void
}>

export async function startPublisher(): Promise<Publisher> {
  const greeting = Buffer.alloc(64)
  greeting.set([0xff, 0, 0, 0, 0, 0, 0, 0, 0, 0x7f, 3, 0])
  greeting.write('NULL', 12)
  const ready = Buffer.from('\x04\x19\x05READY\x0bSocket-Type\0\0\0\x03PUB', 'latin1')
  const sockets = new Set<Socket>()
  const server = createServer((socket) => {
    socket.setNoDelay(true)
    socket.on('error', () => undefined)
    socket.on('close', () => sockets.delete(socket))
    socket.write(Buffer.concat([greeting, ready]))
    // Its subscription comes last.
    socket.once('data', () => sockets.add(socket))
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const address = server.address()
  return {
    port: typeof address === 'object' && address ? address.port : 0,
    heard: () => until('somebody subscribes', () => sockets.size > 0),
    publish: (topic, body) => {
      const message = zmqMessage(topic, body)
      for (const socket of sockets) socket.write(message)
    },
    async publishMany(messages) {
      const bytes = Buffer.concat(messages)
      for (const socket of sockets) await writeAll(socket, bytes)
    },
    close() {
      for (const socket of sockets) socket.destroy()
      server.close()
    },
  }
}

/** Resolves when the bytes have been sent. Unlike a wait for `drain`, it fails if the connection has ended. */
export function writeAll(socket: Socket, bytes: Buffer | string): Promise<void> {
  return new Promise((resolve, reject) => socket.write(bytes, (error) => (error ? reject(error) : resolve())))
}

/** Two parts, as on the wire. */
export function zmqMessage(topic: string, body: string): Buffer {
  const length = Buffer.byteLength(body)
  const head = Buffer.alloc(2 + topic.length + 9)
  head.set([1, topic.length])
  head.write(topic, 2)
  head[2 + topic.length] = 2
  head.writeBigUInt64BE(BigInt(length), 3 + topic.length)
  return Buffer.concat([head, Buffer.from(body)])
}
