import { readFile } from 'node:fs/promises'
import { pageTable } from '../../src/association/api/join/table.ts'
import { closeCodes as chatCodes } from '../../src/chat/protocol.ts'
import { commands } from '../../src/server/settings/commands.ts'
import { flags } from '../../src/server/settings/flags.ts'
import { doors } from '../../src/doors.ts'
import { serverEvents } from '../../src/edge/log/events.ts'
import { closeCodeOf, closeCodes, disconnects, kickedForGood } from '../../src/meeting/model/disconnects.ts'
import { byes } from '../../src/presence/commands.ts'
import { closeCodes as topicCodes } from '../../src/topic/protocol.ts'
import type { Database } from '../support/database.ts'
import { callApi, PresenceClient, presenceFlags } from '../support/presence-client.ts'
import { allRoutes } from '../support/routes.ts'
import { type Plenum, runPlenum, startPlenum } from '../support/server.ts'
import { TopicClient } from '../support/topic-client.ts'
import { until } from '../support/until.ts'
import { doorFlags, Evening, signingFlags } from './evening.ts'
import { listRouteFields } from './route-fields.ts'

export const recordFile = new URL('interface.txt', import.meta.url)

export const readRecord = async (): Promise<string[]> =>
  (await readFile(recordFile, 'utf8')).trim().split('\n')

/** Lists what programs can rely on in this version, one fact a line. */
export async function listInterface(db: Database): Promise<Set<string>> {
  return new Set([
    ...listTables(),
    ...(await listRoutes()),
    ...listRouteFields(),
    ...(await listServed(db)),
    ...(await listSleeping(db)),
    ...(await listStatuses(db)),
  ])
}

function* listTables(): Generator<string> {
  for (const { name } of commands) yield `command ${name}`
  for (const { name, env, value, default: normal } of flags) {
    yield `flag -${name} ${env} ${value === null ? 'alone' : 'with a value'}`
    if (normal) yield `flag -${name} default ${normal}`
  }
  for (const events of [serverEvents, ...doors.map(({ events }) => events)])
    for (const [name, { values }] of Object.entries(events)) {
      yield `event ${name}`
      for (const [field, kind] of Object.entries(values))
        yield `event ${name} ${field}: ${kind.replace('?', '')}`
    }
  for (const [door, codes] of Object.entries({ meeting: closeCodes, chat: chatCodes, topic: topicCodes }))
    for (const [name, code] of Object.entries(codes)) yield `close ${door} ${code} ${name}`
  for (const word of [...Object.values(disconnects), kickedForGood])
    yield `close meeting ${closeCodeOf(word)} ${word}`
  for (const [name, { code }] of Object.entries(byes)) yield `close presence ${code} ${name}`
}

async function listRoutes(): Promise<string[]> {
  const { everyones, operators } = await allRoutes()
  // A parameter may be renamed, and its pattern widened.
  const plain = (path: string): string => path.replace(/:\w+(?:\{.*?\}(?=\/|$))?/g, '*')
  // Those for signing in are served only with a provider.
  return [...everyones, ...operators, ...pageTable].map(
    ({ method, path }) => `route ${method} ${plain(path)}`,
  )
}

async function listStatuses({ url }: Database): Promise<string[]> {
  const cases = [
    'version',
    'help',
    'migrate',
    'meetings',
    'status',
    'check -origin *',
    'check',
    'unban 1 1',
    '-unknown',
  ]
  const lines = []
  for (const args of cases) {
    const { code } = await runPlenum(args.split(' '), { env: { PLENUM_DBURL: url } })
    lines.push(`exit ${code} plenum ${args}`)
  }
  return lines
}

async function listServed({ url, sql }: Database): Promise<string[]> {
  const more = ['-bus', 'postgres', '-topic', 'local:', '-topic-publish', 'org.example.notes']
  const plenum = await startPlenum({
    database: url,
    flags: [...doorFlags, ...more, ...(await signingFlags()), ...(await presenceFlags())],
  })
  try {
    const evening = new Evening(plenum, sql)
    await evening.meetings()
    await evening.chat()
    await evening.document()
    await evening.assemblies()
    const answers = { status: JSON.parse((await plenum.get('/__meetingstatus')).body) }
    const clients = [...evening.clients, ...(await playTopics(plenum)), ...(await playPresence(plenum))]
    return [
      ...frameFieldsOf(clients),
      ...Object.entries(evening.downloads).flatMap(([path, body]) => {
        const name = `download ${path.split('/').slice(4).join('/').replace(/\d+/, '*')} `
        if (path.endsWith('.json')) return fieldsOf(JSON.parse(body), name)
        const [heading] = body.replace('\uFEFF', '').split('\r\n')
        return heading.split(',').map((column, n) => `${name}column ${n + 1} ${column}`)
      }),
      ...fieldsOf(answers.status, 'answer /__meetingstatus '),
      ...metricsOf((await plenum.get('/metrics')).body),
    ]
  } finally {
    await plenum.kill()
  }
}

/** The evening's own server has a long grace, during which a lost connection shows in no frame. */
async function listSleeping({ url, sql }: Database): Promise<string[]> {
  const plenum = await startPlenum({ database: url, flags: ['-rate', '0', '-grace', '0'] })
  try {
    const evening = new Evening(plenum, sql)
    await evening.sleepingPhones()
    return frameFieldsOf(evening.clients)
  } finally {
    await plenum.kill()
  }
}

async function playTopics(plenum: Plenum): Promise<Evening['clients']> {
  const topic = 'org.example.notes'
  const [old, typed] = [await TopicClient.old(plenum, topic), await TopicClient.v1(plenum)]
  await typed.ask({ type: 'subscribe', topics: [topic] })
  await typed.ask({ type: 'publish', topic, body: 'Hello' })
  await typed.ask({ type: 'publish', topic: 'org.example.other', body: 'Hello' })
  await until('both have the message', () => old.messages.length > 0 && typed.messages.length > 0)
  return [
    ['topic', old],
    ['topic plenum.v1', typed],
  ]
}

async function playPresence(plenum: Plenum): Promise<Evening['clients']> {
  const ann = await PresenceClient.join(plenum, 'ann', { watch: ['ben'] })
  await ann.ask({ type: 'watch', users: ['ben'] })
  await ann.ask({ type: 'watch', users: ['eve'] })
  const ben = await PresenceClient.join(plenum, 'ben')
  await until('the arrival is told', () => ann.of('presence').length > 0)
  const sent = await callApi(plenum, 'send', { user: 'ben', event: ['hello'] })
  await ben.hears(1)
  await callApi(plenum, 'logout', { user: 'ben' })
  await ben.ended()
  return [
    ['presence', ann],
    ['presence', ben],
    ['presence send', { frames: [sent.body] }],
  ]
}

const frameFieldsOf = (clients: Evening['clients']): string[] =>
  clients.flatMap(([wire, { frames }]) =>
    frames.flatMap((frame) => fieldsOf(frame, `frame ${wire} ${frame.type ?? '-'} `)),
  )

/** The paths to the values in `value`, with their types. Ids that serve as names become `*`. */
function fieldsOf(value: unknown, path: string): string[] {
  if (value === null || value === undefined) return []
  if (Buffer.isBuffer(value)) return [`${path}: bytes`]
  if (Array.isArray(value)) return value.flatMap((item) => fieldsOf(item, `${path}[]`))
  if (typeof value !== 'object') return [`${path}: ${typeof value}`]
  return Object.entries(value).flatMap(([name, item]) =>
    fieldsOf(item, `${path}.${name.replace(/^\d+$/, '*')}`),
  )
}

function metricsOf(text: string): string[] {
  const kinds = Array.from(text.matchAll(/^# TYPE (\w+ \w+)$/gm), ([, kind]) => `metric ${kind}`)
  const labels = Array.from(text.matchAll(/^(\w+)\{(.*)\} \S+$/gm)).flatMap(([, name, pairs]) =>
    Array.from(pairs.matchAll(/(\w+)="[^"]*"/g), ([, label]) => `metric ${name} label ${label}`),
  )
  return [...kinds, ...labels]
}
