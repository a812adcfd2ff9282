import assert from 'node:assert/strict'
import { freePort } from '../../../demo/port.ts'
import { Association, createEmptyDatabase } from '../../support/association.ts'
import { openMailServer } from '../../support/mail-server.ts'
import { connectProgram } from '../../support/program.ts'
import { runPlenum, startPlenum } from '../../support/server.ts'
import { atHome, inHall } from './people.ts'

export type Club = Awaited<ReturnType<typeof openClub>>

export const addressOf = (name: string): string => `${name.toLowerCase()}@example.org`

/** Founds an association on any bundle. It uses only commands and routes, since the tables differ between releases. */
export async function openClub(t: { after: (end: () => Promise<void>) => void }, bundle: string) {
  const db = await createEmptyDatabase()
  t.after(() => db.drop())
  const listen = `127.0.0.1:${await freePort()}`
  const origin = `http://${listen}`
  async function run(...args: string[]): Promise<string> {
    const { code, stdout, stderr } = await runPlenum([...args, '-dburl', db.url, '-origin', origin], {
      bundle,
    })
    assert.equal(code, 0, stderr)
    return stdout
  }
  const [link] = /http\S+#\S+/.exec(await run('init'))
  const organiser = new Association(db, origin, link)
  const flags = ['-rate', '0', '-closeafter', '1']
  organiser.plenum = await startPlenum({ bundle, database: db.url, listen, origin, poll: 0.5, flags })
  t.after(() => organiser.plenum.kill())
  organiser.cookie = await organiser.signIn()
  await organiser.ok('PUT', '/association', {
    name: 'Rowers',
    language: 'en',
    zone: 'UTC',
    organiser: 'Olga',
  })
  const smtp = await openMailServer(t, { authOptional: true })
  await organiser.ok('PUT', '/mail', { ...smtp.settings, security: 'none', password: '' })
  const program = await connectProgram(organiser, 'Script', true)
  const listed = [...inHall, ...atHome].map((name) => ({
    name,
    email: addressOf(name),
    joined: '2020-01-01',
  }))
  await program.ok('PUT', '/members', { members: listed })
  const { members } = await organiser.ok('GET', '/members')
  const ids: Record<string, number> = Object.fromEntries(members.map(({ name, id }) => [name, id]))
  return { organiser, program, run, ids, mails: smtp.received }
}
