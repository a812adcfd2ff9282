import assert from 'node:assert/strict'
import { test } from 'node:test'
import { describeSource, readSourceUrl } from './bus-url.ts'

const forms = {
  local: { defaultPort: null, parameters: [] },
  amqp: { defaultPort: 5672, parameters: ['bind', 'queue'] },
  zmq: { defaultPort: 0, isHostOptional: true, parameters: ['bind'] },
}
const read = (text: string) => readSourceUrl(text, forms)

test('a URL gives the address of the bus, the credentials and the parameters', () => {
  const url = read('amqp://fedora:p%40%2Fss:w@[::1]:5671,b.example.org/%2Fpublic?bind=#&queue=a+b')
  assert.deepEqual(url, {
    scheme: 'amqp',
    user: 'fedora',
    password: 'p@/ss:w',
    endpoints: [
      { host: '::1', port: 5671 },
      { host: 'b.example.org', port: 5672 },
    ],
    path: '/public',
    parameters: new Map([
      ['bind', '#'],
      ['queue', 'a+b'],
    ]),
  })
  assert.equal(describeSource(url), 'amqp://[::1]:5671,b.example.org:5672')
  const { user, password, path } = read('amqp://fedora:@host/')
  assert.deepEqual([user, password, path], ['fedora', '', null])
  assert.equal(describeSource(read('local:')), 'local:')
  const { user: listener, endpoints } = read('zmq://u:p@?bind=:9941')
  assert.deepEqual([listener, endpoints, read('zmq://?bind=:1').endpoints], ['u', [], []])
})

test('an invalid URL is refused with a message that does not quote it', () => {
  for (const [text, reason] of [
    ['secret://host', /^the URL has to begin with local:, amqp:\/\/, zmq:\/\/$/],
    ['local:secret', /nothing but parameters/],
    ['amqp:secret', /have to follow/],
    ['amqp://', /hosts are written/],
    ['zmq://secret', /hosts are written as "host:port" or/],
    ['amqp://u:secret@host:99999', /hosts are written/],
    ['amqp://u:123/secret@host', /%2F/],
    ['amqp://u:secret%@host', /the password has a "%"/],
    ['amqp://u:secret@host?secret=1', /there are bind, queue/],
    ['amqp://u:secret@host?bind=a&bind=b', /"bind" is given twice/],
    ['local:?secret', /there are none/],
  ] as const)
    assert.throws(
      () => read(text),
      (error: Error) => reason.test(error.message) && !error.message.includes('secret'),
      text,
    )
})
