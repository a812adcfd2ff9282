import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openAssociation } from '../../support/association.ts'

test('replacing the club rules breaks off their downloads, and logs no fault', async (t) => {
  const club = await openAssociation(t)
  const store = (file: Buffer) => club.ok('PUT', '/club-rules?name=Rules&day=2020-01-01', file)
  const [ada] = await club.addMembers([{ name: 'Ada' }])
  const meeting = await club.schedule(ada)
  const key = (await club.keys(meeting)).get(ada)
  // The sockets' buffers cannot hold so much.
  await store(Buffer.alloc(20_000_000, '%PDF-old'))
  const downloads = await Promise.all([
    fetch(`${club.origin}/organise/api/club-rules.pdf`, { headers: { cookie: club.cookie } }),
    fetch(`${club.origin}/meeting/${meeting}/${key}/club-rules.pdf`),
  ])
  await store(Buffer.from('%PDF-new'))
  for (const download of downloads) {
    assert.equal(download.status, 200)
    await assert.rejects(download.arrayBuffer())
  }
  assert.equal((await club.call('GET', '/club-rules.pdf')).text, '%PDF-new')
  assert.doesNotMatch(club.plenum.stderr.join('\n'), /unexpected|recordFailed/)
})
