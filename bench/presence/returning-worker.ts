import { once } from 'node:events'
import { tokenOf } from '../../test/support/presence-client.ts'
import { BenchPage, kinds, openAll } from './page.ts'

// Pages in a process of their own, so that opening them does not delay the pages whose events are timed. For each order
// the first `count` users connect to the `ports` in turn, and the answer is how many seconds that took.

export type Order = { count: number; ports: number[] }

process.on('disconnect', () => process.exit())
const tokens: string[] = []
for (;;) {
  // oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- process is an EventEmitter
  const [{ count, ports }] = (await once(process, 'message')) as [Order]
  while (tokens.length < count) tokens.push(await tokenOf(`user-${tokens.length}`))
  const { seconds } = await openAll(count, 300, async (n) => {
    await BenchPage.open(ports[n % ports.length] ?? 0, kinds['plenum.v1'], tokens[n])
  })
  process.send?.(seconds)
}
