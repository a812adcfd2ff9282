import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { promisify } from 'node:util'
import { createAssociation, createDatabase, createMeeting } from '../support/database.ts'
import { root } from '../support/manual.ts'
import { join as joinMeeting } from '../support/meeting-client.ts'
import { runPlenum, startPlenum } from '../support/server.ts'
import { copySource } from '../support/source-copy.ts'

const services = ['chat', 'document', 'topic', 'presence']

/** Builds a copy of the source that has neither the services' folders nor their entries in the list of doors. */
async function buildWithoutServices(folder: string): Promise<string> {
  await copySource(folder)
  await cp(join(root, 'tsconfig.json'), join(folder, 'tsconfig.json'))
  const list = join(folder, 'src/doors.ts')
  let listed = await readFile(list, 'utf8')
  for (const name of services) {
    await rm(join(folder, 'src', name), { recursive: true })
    listed = listed.replace(new RegExp(`^import \\{ ${name}Door .*\n`, 'm'), '').replace(`${name}Door,`, '')
  }
  await writeFile(list, listed)
  await promisify(execFile)(process.execPath, ['build/build.js'], { cwd: folder })
  return join(folder, 'dist/plenum.js')
}

test('the server builds and opens a meeting without chat, documents, topics and presence', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'plenum-services-'))
  t.after(() => rm(folder, { recursive: true, force: true }))
  const bundle = await buildWithoutServices(folder)
  const { code, stderr } = await runPlenum(['check', '-origin', '*', '-chat'], { bundle })
  assert.equal(code, 2)
  assert.match(stderr, /-chat/)

  const database = await createDatabase({ isNew: true })
  t.after(() => database.drop())
  const [chair] = await createAssociation(database.sql, 1)
  const meeting = await createMeeting(database.sql, { members: [chair], admins: [chair] })
  const plenum = await startPlenum({ database: database.url, bundle })
  t.after(() => plenum.kill())
  const desk = await joinMeeting(plenum, meeting.id, meeting.keys.get(chair.id))
  await desk.next('messages')
  desk.send({ type: 'open' })
  await desk.next('status', ({ data }) => data.isopen)
  desk.ws.close()
  assert.equal(await plenum.stop(), 0)
})
