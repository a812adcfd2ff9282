import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createEmptyDatabase } from '../support/association.ts'
import { ChatClient, invite } from '../support/chat-client.ts'
import { appendMessage, DocumentClient, initMessage } from '../support/document-client.ts'
import { PresenceClient, presenceFlags } from '../support/presence-client.ts'
import { startPlenum } from '../support/server.ts'

const doors = {
  async chat(plenum, sql) {
    const ann = await new ChatClient(plenum, await invite(sql, 'Ann', 1)).joined()
    ann.say('Hello')
    assert.equal((await ann.hears('Hello')).user, 'Ann')
  },
  async document(plenum) {
    const client = await new DocumentClient(plenum).opened()
    client.send(initMessage('sketch'))
    await client.hears('append')
    client.send(appendMessage(0, 'drawn'))
    assert.equal((await client.hears('answer')).status, 1)
  },
  async presence(plenum, sql) {
    await PresenceClient.join(plenum, 'ann')
    assert.deepEqual([...(await sql`select user_id from plenum.presence`)], [{ user_id: 'ann' }])
  },
}

for (const [door, use] of Object.entries(doors))
  test(`-${door} alone serves on an empty database, without init`, async (t) => {
    const db = await createEmptyDatabase()
    const flags = door === 'presence' ? await presenceFlags() : [`-${door}`]
    const plenum = await startPlenum({ database: db.url, flags })
    t.after(async () => {
      await plenum.kill()
      await db.drop()
    })
    await use(plenum, db.sql)
  })
