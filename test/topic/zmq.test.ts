// runner: deno
import { fileURLToPath } from 'node:url'
import { freePort } from '../../demo/port.ts'
import { startBroker } from '../support/broker.ts'
import { sourceContract } from '../support/source-contract.ts'
import { python } from '../support/zmq-peer.ts'

const rightPassword = 'secret word'
const relay = fileURLToPath(new URL('../support/zmq-relay.py', import.meta.url))
const publishers = await freePort()

sourceContract('ZeroMQ', {
  skip: python ? false : 'python3-zmq is not installed',
  start: () =>
    startBroker({
      command: python ?? '',
      prepare: async ({ port }) => ({ args: [relay, String(port), String(publishers), rightPassword] }),
    }),
  kinds: [
    {
      name: 'a relay',
      url: (port, topic, password = rightPassword) =>
        `zmq://plenum:${encodeURIComponent(password)}@127.0.0.1:${port}?prefix=${topic}&publish=127.0.0.1:${publishers}`,
      retains: false,
      waits: true,
    },
  ],
})
