import { createInterface } from 'node:readline'
import { openSource, parseSourceUrl } from '../../src/topic/sources/open.ts'
import { NotPublished, type Source } from '../../src/topic/source.ts'
import type { Told, SourceRequest } from './source-process.ts'

// This process runs sources on either runtime. It reads requests and writes events, one per line.

const sources = new Map<number, Source>()
const say = (told: Told): void => void process.stdout.write(`${JSON.stringify(told)}\n`)

for await (const line of createInterface({ input: process.stdin }))
  void grant(JSON.parse(line) as SourceRequest)
process.exit(0)

async function grant(request: SourceRequest): Promise<void> {
  const { source: n } = request
  const source = sources.get(n)
  switch (request.type) {
    case 'open':
      return open(n, request)
    case 'pause':
      return source?.pause()
    case 'resume':
      return source?.resume()
    case 'publish': {
      const answers = request.messages.map(async ([topic, body]) =>
        source?.publish?.(topic, Buffer.from(body)),
      )
      const errors = (await Promise.allSettled(answers)).map((answer) => {
        if (answer.status === 'fulfilled') return null
        const error: unknown = answer.reason
        if (!(error instanceof NotPublished)) throw error
        return { text: error.message, again: error.again }
      })
      return say({ source: n, type: 'published', errors })
    }
    case 'stop':
      await source?.stop()
      return say({ source: n, type: 'stopped' })
  }
}

async function open(n: number, { url, options }: Extract<SourceRequest, { type: 'open' }>): Promise<void> {
  const source = await openSource(parseSourceUrl(url), { ...options, clock: Date.now })
  sources.set(n, source)
  source.start({
    messages(batch) {
      for (const { topic, body, id, sequence } of batch)
        say({ source: n, type: 'message', topic: String(topic), body: body.toString(), id, sequence })
    },
    dropped: (fault, count) => say({ source: n, type: 'dropped', fault, count }),
    up: (stream) =>
      say({
        source: n,
        type: 'up',
        tag: stream?.tag ?? null,
        end: stream?.end ?? 0,
        connections: source.connections(),
      }),
    down: (reason) => say({ source: n, type: 'down', reason, connections: source.connections() }),
    gap: () => say({ source: n, type: 'gap' }),
    caughtUp: () => say({ source: n, type: 'caughtUp' }),
    trouble: (endpoint, reason) => say({ source: n, type: 'trouble', endpoint, reason }),
  })
}
