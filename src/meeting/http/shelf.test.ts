import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Shelf } from './shelf.ts'

test("those who ask during a reading share the next, and one meeting's failure is its own", async () => {
  const shelf = new Shelf()
  const reads: number[] = []
  const { promise: held, resolve: release } = withResolvers()
  const { promise: begun, resolve: begin } = withResolvers()
  const open = (meeting: number) =>
    shelf.open(
      null as never,
      async () => {
        reads.push(meeting)
        begin()
        await held
        if (meeting === 2) throw new Error('unreadable')
        return null as never
      },
      meeting,
      null,
    )
  const first = open(1)
  await begun
  const later = Promise.allSettled([open(2), ...Array.from({ length: 50 }, () => open(1))])
  release()
  assert.equal(await first, null)
  assert.deepEqual(
    (await later).map(({ status }) => status),
    ['rejected', ...Array.from({ length: 50 }, () => 'fulfilled')],
  )
  assert.deepEqual(reads, [1, 2, 1])
})

function withResolvers() {
  let resolve = () => {}
  return { promise: new Promise<void>((done) => (resolve = done)), resolve }
}
