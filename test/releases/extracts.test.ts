import assert from 'node:assert/strict'
import { test } from 'node:test'
import { verifyBoth } from '../support/verifiers.ts'
import { listDumps } from './dump-files.ts'
import { voteFlags } from './running-votes.ts'
import { leftBy, upgrade } from './saved-votes.ts'
import { readExtracts } from './statements.ts'

// An extract's code covers its words, so no rewording is allowed here.
// If a message has changed, put its former words into src/meeting/documents/short/released-words.

const schemas = listDumps().flatMap((file) => /^extracts-(\d+)\.json$/.exec(file)?.[1] ?? [])
assert.notEqual(schemas.length, 0)

for (const schema of schemas)
  test(`the extracts of schema ${schema} keep their words and codes, and their files verify`, async (t) => {
    const dump = `settled-${schema}`
    const released = leftBy(`extracts-${schema}`)
    const reprinted = await readExtracts(await upgrade(t, dump, voteFlags), leftBy(dump).meetings)
    assert.equal(reprinted.length, released.length)

    for (const [n, { title, language, code, file }] of released.entries())
      await t.test(`“${title}” in ${language}`, async () => {
        assert.equal(reprinted[n].file.extract.text, file.extract.text)
        assert.deepEqual(reprinted[n], { title, language, code, file })
        const { status, texts } = await verifyBoth(file, { digest: code, key: file.extract.key })
        assert.equal(status, 0, texts.join('\n'))
        for (const text of texts) assert.match(text, /igned by key.*is the code of this extract/s)
      })
  })
