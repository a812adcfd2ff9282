import type * as chat from '../../src/page/client/chat/module/api.ts'
import type * as meeting from '../../src/page/client/meeting/module/api.ts'
import type * as document from '../../src/page/client/sketch/module/api.ts'
import type * as topics from '../../src/page/client/topics/module/api.ts'
import { invite } from '../../test/support/chat-client.ts'
import { importModule } from '../../test/support/modules.ts'
import type { Plenum } from '../../test/support/server.ts'
import { until } from '../../test/support/until.ts'
import type { Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import type { Stage } from '../stage.ts'
import { playTenfold, type Steps } from '../tenfold.ts'

const usualCount = sized(300, 2)

/** A connected module. It gets back what it sends. */
type Sender = Readonly<{
  client: { readonly state: { phase: string }; leave: () => void }
  send: (text: string) => Promise<void>
}>

let lastRoom = 0

const doors: Record<string, (stage: Stage, plenum: Plenum) => Promise<Sender>> = {
  async meeting(stage, plenum) {
    const { connect } = (await importModule('meeting')) as typeof meeting
    const { id, keys } = await stage.meeting(1)
    const [key = ''] = keys.values()
    const client = connect({ url: plenum.socketUrl('/ws/meeting'), meeting: id, key })
    return { client, send: (text) => client.say(text) }
  },
  async chat(stage, plenum) {
    const { connect } = (await importModule('chat')) as typeof chat
    const key = await invite(stage.sql, 'Robot', ++lastRoom)
    const client = connect({ url: plenum.socketUrl('/ws/chat'), key })
    return { client, send: (text) => client.say(text) }
  },
  async document(_, plenum) {
    const { connect } = (await importModule('document')) as typeof document
    const client = connect({ url: plenum.socketUrl('/socket'), id: `log-${++lastRoom}` })
    return { client, send: (text) => client.append(text) }
  },
  async topics(_, plenum) {
    const { connect } = (await importModule('topics')) as typeof topics
    const client = connect({ url: plenum.socketUrl('/ws/topics'), topics: ['club.#'] })
    return { client, send: (text) => client.publish('club.news', text) }
  },
}

/** Returns the CPU of this process, in which the modules run. */
async function sendThroughEach(stage: Stage, plenum: Plenum, count: number): Promise<Steps> {
  const steps = new Map<string, number>()
  const texts = Array.from({ length: count }, (_, n) => `Nachricht ${n}: ${'ü'.repeat(n % 90)}\n`)
  async function measure(step: string, work: () => Promise<unknown>): Promise<void> {
    const before = process.cpuUsage()
    await work()
    const { user, system } = process.cpuUsage(before)
    steps.set(step, (user + system) / 1e6)
  }
  for (const [door, open] of Object.entries(doors)) {
    const { client, send } = await open(stage, plenum)
    try {
      await until(`the ${door} is online`, () => client.state.phase === 'online')
      await measure(`${door}, one by one`, async () => {
        for (const text of texts) await send(text)
      })
      await measure(`${door}, all at once`, () => Promise.all(texts.map(send)))
    } finally {
      client.leave()
    }
  }
  return steps
}

export const modules: Scenario = {
  name: 'modules',
  about: `each client module sends ${usualCount} texts, and ten times as many; the CPU is the module's`,
  async play(stage) {
    const plenum = await stage.plenum({
      flags: ['-chat', '-document', '-topic', 'local:', '-topic-publish', '#'],
    })
    // This compiles the modules' code.
    await sendThroughEach(stage, plenum, usualCount)
    return await playTenfold(usualCount, (count) => sendThroughEach(stage, plenum, count))
  },
}
