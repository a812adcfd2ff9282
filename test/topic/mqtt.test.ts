import assert from 'node:assert/strict'
import { test } from 'node:test'
import { hasMosquitto, startMosquitto } from '../support/mosquitto.ts'
import { playTls, sourceContract } from '../support/source-contract.ts'
import { until } from '../support/until.ts'

const url = (port: number, filter: string, password = 'secret word'): string =>
  `mqtt://plenum:${encodeURIComponent(password)}@127.0.0.1:${port}?filter=${filter}`

sourceContract(
  'MQTT',
  {
    skip: !hasMosquitto && 'no Mosquitto here',
    start: startMosquitto,
    kinds: [{ name: 'topics', url, retains: false, waits: false }],
  },
  (place) => {
    test('mqtts connects over TLS to a trusted broker', () =>
      playTls(place(), url(place().broker.tlsPort, 'secure').replace('mqtt:', 'mqtts:')))

    test('a topic with a wildcard is refused, without closing any connection', async () => {
      const source = await place().open(url(place().broker.port, 'a/+/c'))
      const refusal = { text: 'MQTT has no such topics', again: false }
      assert.deepEqual(await source.publish(['a/#', '1']), refusal)
      assert.deepEqual(await source.publish(['$CONTROL/dynamic-security/v1', '{}']), {
        text: 'the message bus has such topics for itself',
        again: false,
      })
      assert.equal(await source.publish(['a/b/c', '2']), null)
      await until('it is heard', () => source.bodies('a/b/c').includes('2'))
    })
  },
)
