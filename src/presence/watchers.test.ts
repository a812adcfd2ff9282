import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Endpoint } from './endpoint.ts'
import { Feed, type LogReaderDeps } from './feed.ts'
import { Watchers } from './watchers.ts'

/** A feed that counts its followers. */
class CountedFeed extends Feed {
  followers = 0

  override follow(deps: LogReaderDeps): () => void {
    const end = super.follow(deps)
    this.followers++
    return () => {
      this.followers--
      end()
    }
  }
}

test('a log is followed for as long as somebody watches, even if it could not be read at first', async () => {
  const feed = new CountedFeed()
  const beginnings: { fail: () => void; succeed: () => void }[] = []
  const watchers = new Watchers({
    feed,
    read: async () => [],
    lastSeq: () =>
      new Promise((resolve, reject) =>
        beginnings.push({ fail: () => reject(new Error('away')), succeed: () => resolve(0) }),
      ),
    readOnline: async () => ({ seq: 0, online: [] }),
    onError: () => undefined,
  })
  const [one, other] = [{ changed: () => undefined }, { changed: () => undefined }]
  const first = watchers.watch(one, 'domain', ['ada'])
  watchers.unwatch(one, 'domain', ['ada'])
  const second = watchers.watch(other, 'domain', ['ada'])
  beginnings[0]?.fail()
  await assert.rejects(first)
  beginnings[1]?.succeed()
  await second
  assert.equal(feed.followers, 1)
  watchers.unwatch(other, 'domain', ['ada'])
  await new Promise(setImmediate)
  assert.equal(feed.followers, 0)
  feed.close()
})

test('the wait for a client that never acknowledges can be cancelled', () => {
  const identity = { domain: 'd', user: 'u', client: 'c', domestic: true, watch: [], links: [] }
  const endpoint = new Endpoint(
    'sid',
    { ...identity, expiresAt: 1, credential: null, session: null, issuedAt: 0 },
    '',
  )
  endpoint.tell('["x"]', 0)
  const got: string[] = []
  endpoint.await(1, () => got.push('one'))
  endpoint.await(1, () => got.push('other'))()
  endpoint.got(1)
  assert.deepEqual(got, ['one'])
})
