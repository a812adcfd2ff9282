import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { join as joinPath } from 'node:path'
import { after, before, suite, test } from 'node:test'
import { readDecisions } from '../../src/association/decisions.ts'
import { listDecisions } from '../../src/meeting/documents/decision-list.ts'
import { createEmptyDatabase } from '../support/association.ts'
import { ask } from '../support/assembly.ts'
import { ChatClient } from '../support/chat-client.ts'
import { runCommand } from '../support/command.ts'
import { connect, createDatabase } from '../support/database.ts'
import { appendMessage, DocumentClient, initMessage } from '../support/document-client.ts'
import { join } from '../support/meeting-client.ts'
import { answerTo, shown } from '../support/meeting-fixture.ts'
import { presenceFolder } from '../support/presence-client.ts'
import { stampOf } from '../support/secret-vote.ts'
import { runPlenum, startPlenum } from '../support/server.ts'
import { dumpPath, readDump } from './dump-files.ts'
import { doorFlags, signingFlags, v1 } from './evening.ts'
import { type DumpAge, dumpsOf, schemaOf050 } from './saved-votes.ts'
import { within } from './within.ts'

// Each dump was made by a release (make-dump.ts), and is never changed.

/** `asOf` is the time of the download. */
const parse = (text: string): unknown => ({ ...JSON.parse(text), asOf: null })

async function assertDownloads(plenum, downloads) {
  for (const [path, then] of Object.entries(downloads)) {
    const { status, body } = await plenum.get(path)
    assert.equal(status, 200, path)
    if (path.endsWith('.json')) assert.deepEqual(within(parse(body), parse(then)), parse(then), path)
    else assert.equal(body, then, path)
  }
}

async function verify(text: string): Promise<string> {
  const file = joinPath(await presenceFolder(), 'file.json')
  await writeFile(file, text)
  const { code, stdout, stderr } = await runCommand(['verify', file])
  assert.equal(code, 0, stdout + stderr)
  return stdout
}

export function testDataDumps(age: DumpAge): void {
  for (const name of dumpsOf('schema', age, 'sql'))
    suite(`a database of ${name}`, () => {
      const { meeting, chat, document, assembly, downloads } = JSON.parse(readDump(`${name}.json`))
      let db
      let plenum
      let early

      before(async () => {
        db = await createDatabase({ isNew: true })
        // A dump changes the settings of its session.
        const restoring = connect(db.url)
        await restoring.unsafe(`drop schema public cascade; create schema public; ${readDump(`${name}.sql`)}`)
        await restoring.end()
        // As if the upgrade had taken no time.
        await db.sql`update plenum.poll set closes_at = now() + interval '5 minutes' where ended_at is null`
        early = await runPlenum(['rules', String(meeting.id), '-dburl', db.url])
        plenum = await startPlenum({ database: db.url, flags: [...doorFlags, ...(await signingFlags())] })
      })
      after(async () => {
        await plenum?.kill()
        await db.drop()
      })

      test('a command works before the migration, or says to migrate', () => {
        assert.match(
          early.stderr,
          /has no rules|at version \d+, and this Plenum needs \d+; run "plenum migrate"/,
        )
      })

      test('what was finished is downloaded as it was', async () => {
        await assertDownloads(plenum, downloads)
      })

      test('a running poll goes on with its votes, and a ban holds', async () => {
        const [chair, member, banned] = await Promise.all(
          meeting.keys.map((key) => join(plenum, meeting.id, key, v1)),
        )
        assert.equal(await answerTo(banned), 'refused')
        assert.deepEqual((await shown(chair)).tally, [1, 0])
        await shown(member)
        assert.equal(await ask(member, { type: 'vote', question: meeting.question, vote: 1 }), 'done')
        assert.deepEqual((await chair.next('pollend')).data.tally, [1, 1])
      })

      test('a key of the chat works, and its room has its lines', async () => {
        const client = new ChatClient(plenum, chat.key, { query: 'ids=1' })
        await client.hears(chat.lines.at(-1).message)
        assert.deepEqual(within(client.lines, chat.lines), chat.lines)
      })

      test('a document has its bytes and keys, and a token its rights', async () => {
        const client = await new DocumentClient(plenum).opened()
        client.send(initMessage(document.token))
        assert.equal(String((await client.hears('append')).data), document.contents)
        const { keys } = await client.hears('keys')
        assert.deepEqual(
          keys.map(({ name, value }) => [name, value]),
          [document.key],
        )
        client.send(appendMessage(Buffer.byteLength(document.contents), 'more'))
        assert.equal((await client.hears('answer')).status, 2)
      })

      if (!assembly) return

      test('its minutes and ballots verify, as they were saved and as they are served', async () => {
        const paths = Object.keys(downloads).filter((path) => /minutes|ballots/.test(path))
        assert.equal(paths.length, 2)
        for (const path of paths)
          for (const text of [downloads[path], (await plenum.get(path)).body])
            assert.match(await verify(text), path.includes('minutes') ? /^ok +Signed by key/m : /^ok /m)
      })

      test('its approved minutes have a short version only if they had one when they were approved', async () => {
        const path = Object.keys(downloads).find((one) => one.includes('minutes'))!
        assert.ok(JSON.parse(downloads[path]).notes.some(({ kind }) => kind === 'approval'))
        const { body } = await plenum.get(path.replace('.json', '?form=short'))
        const hadShort = Number(name.split('-')[1]) >= schemaOf050
        assert.equal(body.includes('Rules in force'), !hadShort)
        assert.equal(body.includes('Full version'), hadShort)
        assert.doesNotMatch(body, /Short version/)
      })

      test('the list of decisions is derived from its minutes', async () => {
        const { facts } = JSON.parse(
          downloads[Object.keys(downloads).find((path) => path.includes('minutes'))!],
        )
        // These are databases of a site, for which the server lists nothing.
        const { decisions } = await db.sql.begin(async (tx) => {
          await tx`insert into plenum.association default values`
          await listDecisions(tx, facts.meeting.id)
          const list = await readDecisions(tx, { language: 'en', limit: null })
          await tx`delete from plenum.association`
          return list
        })
        const { question, decision } = facts.polls.findLast(
          (poll) => poll.decision?.kind === 'motion' && poll.decision.outcome && !poll.annulled,
        )
        const listed = decisions.findLast(({ subject }) => subject.includes(question))
        assert.equal(
          listed?.verdict,
          decision.outcome.carried ? 'carried' : 'rejected',
          JSON.stringify(decisions),
        )
      })

      test('an assembly that was stopped amid a secret vote goes on, and gets minutes that verify', async () => {
        const chair = await join(plenum, assembly.id, assembly.keys[0], v1)
        await shown(chair)
        const stamps = await Promise.all(
          assembly.ballots.map((ballot) => stampOf(plenum, assembly.poll, ballot)),
        )
        assert.deepEqual(stamps.slice(0, 2), assembly.stamps)
        assert.deepEqual((await chair.next('pollend')).data.tally, [3, 2, 0])
        assert.equal(await ask(chair, { type: 'finish' }), 'done')
        const download = async (file) =>
          (await plenum.get(`/meeting/${assembly.id}/${assembly.keys[1]}/${file}`)).body
        assert.equal(JSON.parse(await download(`ballots/${assembly.poll}.json`)).ballots.length, 6)
        await verify(await download(`ballots/${assembly.poll}.json`))
        assert.match(await verify(await download('minutes.json')), /^ok +Signed by key/m)
        assert.deepEqual(
          plenum.logs.filter(({ level, event }) => level === 'error' || event === 'recordChanged'),
          [],
        )
      })
    })

  for (const name of dumpsOf('schema', age, 'backup'))
    test(`a backup of ${name} is restored, and what was finished is downloaded as it was`, async (t) => {
      const db = await createEmptyDatabase()
      const file = dumpPath(`${name}.backup`)
      const { code, stderr } = await runPlenum([
        'restore',
        file,
        '-dburl',
        db.url,
        '-files',
        await presenceFolder(),
      ])
      assert.equal(code, 0, stderr)
      const plenum = await startPlenum({ database: db.url, flags: [...doorFlags, ...(await signingFlags())] })
      t.after(async () => {
        await plenum.kill()
        await db.drop()
      })
      await assertDownloads(plenum, JSON.parse(readDump(`${name}.json`)).downloads)
    })
}
