import assert from 'node:assert/strict'
import { test } from 'node:test'
import { voteFlags } from './running-votes.ts'
import { leftBy, schemaOf080, schemaOf090, upgrade } from './saved-votes.ts'
import { openReceiver, readStatements, withoutProse } from './statements.ts'

const label = 'The numbers are first preferences. Later ones counted too.'

test('an STV result that 0.8.0 has published keeps its words and figures, until it is published anew', async (t) => {
  const name = `ranked-${schemaOf080}`
  const left = leftBy(name)
  const [{ id, title }] = left.meetings
  const { calls, flags, close } = await openReceiver()
  t.after(close)
  const club = await upgrade(t, name, [...voteFlags, ...flags])
  const path = `/meetings/${id}/published`
  const pageNow = async (): Promise<string> => (await club.request('GET', `/result/${id}`, {})).text
  const wordsOf = (text: string): string => text.replace(/\s+/g, ' ')

  assert.deepEqual((await club.ok('GET', path)).counts, [null])
  const released = left.statements[title]
  const now = (await readStatements(club, left, calls))[title]
  assert.deepEqual(withoutProse(now), withoutProse(released))
  assert.equal(wordsOf(now.page), wordsOf(released.page).replace('Ann ✓', `${label} Ann ✓`))
  assert.doesNotMatch(await pageNow(), /<progress|<svg/)

  await club.ok('DELETE', path)
  const { result, counts } = await club.ok('GET', path)
  assert.deepEqual(
    counts[0].count.rows.map((row) => row.name),
    ['Ann', 'Eve', 'Ben', 'Cy', 'Dan'],
  )
  await club.ok('PUT', path, { code: result.code, hasCounts: true })
  assert.match(await pageNow(), /Elected at stage 4/)
  const again = (await readStatements(club, left, calls))[title]
  assert.deepEqual(withoutProse(again), withoutProse(released))
})

test('`hasCounts` adds the stages to a result that 0.8.0 has published', async (t) => {
  const name = `ranked-${schemaOf080}`
  const [{ id }] = leftBy(name).meetings
  const club = await upgrade(t, name, voteFlags)
  const path = `/meetings/${id}/published`
  const { result } = await club.ok('GET', path)
  await club.ok('PUT', path, { code: result.code, hasCounts: true })
  assert.match((await club.request('GET', `/result/${id}`, {})).text, /Elected at stage 4/)
})

test('an STV result that 0.9.0 has published keeps its count', async (t) => {
  const name = `ranked-${schemaOf090}`
  const left = leftBy(name)
  const [{ title }] = left.meetings
  const { calls, flags, close } = await openReceiver()
  t.after(close)
  const club = await upgrade(t, name, [...voteFlags, ...flags])

  const released = left.statements[title]
  assert.match(released.page, /Elected at stage 4/)
  const now = (await readStatements(club, left, calls))[title]
  assert.deepEqual(withoutProse(now), withoutProse(released))
  assert.match(now.page, /Elected at stage 4/)
})
