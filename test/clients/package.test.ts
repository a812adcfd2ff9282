import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { promisify } from 'node:util'
import { makeTarball } from '../../release/tarball.ts'
import { invite } from '../support/chat-client.ts'
import { createDatabase } from '../support/database.ts'
import { root } from '../support/manual.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { presenceFlags, tokenOf } from '../support/presence-client.ts'
import { builtBundle, denoBinary, startPlenum } from '../support/server.ts'
import { scaledTimeout } from '../support/timeouts.ts'

const project = await mkdtemp(join(tmpdir(), 'plenum-stranger-'))
after(() => rm(project, { recursive: true }))
const env = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^(npm_|NODE_TEST)/.test(name)),
)
const run = (file: string, ...args: string[]) =>
  promisify(execFile)(file, args, { cwd: project, env, timeout: scaledTimeout(30_000) })

await writeFile(join(project, 'package.json'), '{ "type": "module" }')
const tarball = await makeTarball(root, builtBundle, project)
await run('npm', 'install', '--offline', '--omit=optional', '--no-audit', '--no-fund', `./${tarball}`)

// It has to end by itself, so a client that has left keeps no timer.
const program = `
import * as chats from 'plenum/chat'
import * as documents from 'plenum/document'
import * as meetings from 'plenum/meeting'
import * as presences from 'plenum/presence'
import * as buses from 'plenum/topics'
import given from './given.json' with { type: 'json' }

const { server, key, session, token } = given
const meeting = meetings.connect({ url: server + '/ws/meeting', meeting: given.meeting, key })
meeting.onmessage = ({ from, message }) => from > 0 && console.log('meeting', message)
await meeting.say('Hello')
const chat = chats.connect({ url: server + '/ws/chat', key: session })
await chat.say(' ').catch((error: unknown) => error instanceof chats.Refusal && console.log('chat', error.code))
const shared = documents.connect({ url: server + '/socket', id: session })
await shared.append('drawn')
console.log('document', shared.length)
const topics = buses.connect({ url: server + '/ws/topics', topics: ['news'] })
const news = new Promise<buses.Message>((resolve) => (topics.onmessage = resolve))
await topics.publish('news', [1])
console.log('topics', (await news).json)
const presence = presences.connect({ url: server + '/ws/presence', token: () => token })
console.log('presence', (await presence.watch(['ada'])).join())
for (const client of [meeting, chat, shared, topics, presence]) client.leave()
`
await writeFile(join(project, 'program.ts'), program)
const writeGiven = (given: object) => writeFile(join(project, 'given.json'), JSON.stringify(given))

test('the installed modules talk to every door, on Node and on Deno', async (t) => {
  const db = await createDatabase()
  const doors = ['-chat', '-document', '-topic', 'local:', '-topic-publish', '#']
  const plenum = await startPlenum({
    database: db.url,
    flags: [...doors, ...(await presenceFlags(['-presence-watch', 'all']))],
  })
  t.after(() => plenum.kill().then(() => db.drop()))
  for (const [file, ...flags] of [[process.execPath], [denoBinary, 'run', '--quiet', '--allow-net']]) {
    const meeting = await createMeetingFixture(db.sql, plenum, 1)
    const [session, token] = [await invite(db.sql, 'Ada', 1), await tokenOf('ada')]
    await writeGiven({
      server: plenum.socketUrl(''),
      meeting: meeting.id,
      key: meeting.key(0),
      session,
      token,
    })
    const { stdout } = await run(file, ...flags, 'program.ts')
    assert.equal(stdout, 'meeting Hello\nchat refused\ndocument 5\ntopics [1]\npresence ada\n', file)
  }
})

test('that program compiles with the published types, and wrong uses do not', async () => {
  await writeGiven({ server: '', meeting: 1, key: '', session: '', token: '' })
  const wrong = [
    "chats.connect({ key: 'without a url' })",
    'buses.connect()',
    'presences.connect({})',
    'meeting.vote(meeting.poll, 0)',
    'shared.append(7)',
    'chat.state.user',
  ]
  await writeFile(join(project, 'wrong.ts'), program + wrong.join('\n'))
  const tsc = join(root, 'node_modules/typescript/bin/tsc')
  const compile = (file: string) =>
    run(process.execPath, tsc, '--noEmit', '--strict', '--module', 'nodenext', '--resolveJsonModule', file)
  await compile('program.ts')
  const { stdout } = await compile('wrong.ts').catch((error) => error)
  const firstLine = program.split('\n').length
  assert.deepEqual(
    Array.from(stdout.matchAll(/^wrong\.ts\((\d+),/gm), ([, line]) => line - firstLine),
    wrong.map((_, n) => n),
  )
})
