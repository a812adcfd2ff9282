import assert from 'node:assert/strict'
import { test } from 'node:test'
import { digestText } from '../../src/meeting/parts/ballot/texts.ts'
import { verifyBoth } from '../support/verifiers.ts'
import { listDumps } from './dump-files.ts'
import { leftBy } from './saved-votes.ts'

// An extract's file contains its text, so it verifies whatever words a reprint would have.

const schemas = listDumps().flatMap((file) => /^extracts-(\d+)\.json$/.exec(file)?.[1] ?? [])
assert.notEqual(schemas.length, 0)

for (const schema of schemas)
  for (const { title, language, code, file } of leftBy(`extracts-${schema}`))
    test(`the saved extract of “${title}” in ${language}, of schema ${schema}, verifies`, async () => {
      const { status, texts } = await verifyBoth(file, { digest: code, key: file.extract.key })
      assert.equal(status, 0, texts.join('\n'))
      for (const text of texts) assert.match(text, /igned by key.*is the code of this extract/s)
      const checkCode = digestText(file.extract.digest)
      for (const text of texts) assert.ok(text.includes(`the check code ${checkCode}`), text)
    })
