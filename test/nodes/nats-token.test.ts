import { test } from 'node:test'
import { hasNats, startNatsWith } from '../support/nats-server.ts'
import { openNodes, talkAcross } from '../support/nodes.ts'
import { currentRuntime } from '../support/server.ts'

test(
  'nodes sign in to their bus with a token',
  { skip: !hasNats && 'there is no nats-server' },
  async (t) => {
    const nats = await startNatsWith('authorization { token: "s3cret" }')
    t.after(() => nats.stop())
    await talkAcross(
      await openNodes(t, [currentRuntime(), 'node'], { bus: `nats://s3cret@127.0.0.1:${nats.port}` }),
    )
  },
)
