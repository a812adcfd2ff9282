import { once } from 'node:events'
import { get, type IncomingMessage } from 'node:http'
import { setTimeout as wait } from 'node:timers/promises'
import { freePort } from '../../demo/port.ts'
import { newKey } from '../../src/meeting/cli/rehearsal/association.ts'
import { newId } from '../../test/support/costly/document.ts'
import { DocumentClient, initMessage } from '../../test/support/document-client.ts'
import { countHeap } from '../../test/support/heap-count.ts'
import { hostileFrames } from '../../test/support/hostile.ts'
import { elsewhere } from '../../test/support/meeting-fixture.ts'
import { Random, seed } from '../../test/support/random.ts'
import { openRawWebSocket, upgradeRequest } from '../../test/support/raw-connection.ts'
import { rawConnection } from '../../test/support/raw-request.ts'
import { heldBytes, peakResident } from '../process.ts'
import type { Outcome, Scenario } from '../scenario.ts'
import { shortened, sized } from '../size.ts'

const mebibyte = 2 ** 20
const [wrongKeys, frames] = sized([1000, 10_000], [3, 20])

export const leftovers: Scenario = {
  name: 'leftovers',
  about: `memory after a second round of ${wrongKeys} wrong keys and ${frames} hostile frames`,
  async play(stage) {
    const profileListen = `127.0.0.1:${await freePort()}`
    const plenum = await stage.plenum({ flags: ['-behindproxy', '-profilelisten', profileListen] })
    const { id, keys, members } = await stage.meeting(2)
    const path = `/ws/meeting/${id}/${[...keys.values()][1]}/${2 ** 31 - 1}`
    const knowledge = { users: members.map(({ id }) => id), poll: 1, question: 'Well?', isAssembly: false }
    const random = new Random(seed)
    const round = async (): Promise<{ live: number; resident: number }> => {
      // Past a limit each refusal is delayed, so they are asked for side by side.
      const guesses = Array.from({ length: wrongKeys }, async () => {
        const request = upgradeRequest(`/ws/meeting/${id}/${newKey()}/0`, elsewhere())
        const { socket, ended } = rawConnection(plenum.port, [request])
        // The server would wait for the answer to its close frame.
        socket.on('data', (data) => data.includes('"disconnect"') && socket.destroy())
        await ended
      })
      await Promise.all(guesses)
      for (let left = frames; left > 0;) {
        const client = await openRawWebSocket(plenum.port, path)
        for (let fatal = false; !fatal && left > 0; left--) {
          const next = hostileFrames(random, knowledge)
          client.connection.write(next.bytes)
          fatal = next.fatal || !(await client.reachesServer())
        }
        client.connection.socket.destroy()
      }
      const resident = (await heldBytes(plenum.pid)) / mebibyte
      return { resident, live: (await countHeap(profileListen)).MiB }
    }
    // The first round fills the caches and compiles the code, so it is the floor.
    const [first, second] = [await round(), await round()]
    return {
      figures: {
        'live MB, first round': first.live,
        'live MB': second.live,
        'resident MB, first round': first.resident,
        'resident MB': second.resident,
      },
      goals: [
        { name: 'live, of the first round', value: second.live / first.live, atMost: 1.1 },
        { name: 'resident, of the first round', value: second.resident / first.resident, atMost: 2 },
      ],
      lost: 0,
      repeated: 0,
    }
  },
}

export const stalledRecord: Scenario = {
  name: 'stalled-record',
  about: '30 ask for a record of 40,000 lines and do not read it',
  async play(stage) {
    const meeting = await stage.meeting(2)
    await stage.sql`
      insert into membership_meetingmessagelog (t, message, meeting_id)
      values (now() - interval '1 day', 'This meeting is now open', ${meeting.id})`
    await stage.record(meeting, sized(40_000, 100))
    const plenum = await stage.plenum()
    const path = `/meeting/${meeting.id}/${[...meeting.keys.values()][0]}/record.json`
    const { body } = await plenum.get(path)
    return await stalled(plenum.pid, 30, Buffer.byteLength(body), async () => {
      const [response] = (await once(get(plenum.url(path), { agent: false }), 'response')) as [
        IncomingMessage,
      ]
      stage.after(async () => response.destroy())
    })
  },
}

export const stalledDocument: Scenario = {
  name: 'stalled-document',
  about: '5 open a document of 100 MB and do not read it',
  async play(stage) {
    const plenum = await stage.plenum({ flags: ['-document'] })
    const id = newId()
    const parts = sized(100, 2)
    await stage.sql`
      with made as (insert into plenum.document (id, length) values (${id}, ${parts * mebibyte}) returning number)
      insert into plenum.document_part
      select number, n * 1048576, decode(repeat(md5(n::text), 65536), 'hex') from made, generate_series(0, ${parts - 1}::int) n`
    return await stalled(plenum.pid, 5, parts * mebibyte, async () => {
      const client = await new DocumentClient(plenum).opened()
      client.send(initMessage(id))
      client.ws.pause()
      stage.after(async () => client.leave())
    })
  },
}

/** Compares the growth of a server with what it would take to buffer `bytes` for each reader. */
async function stalled(
  pid: number,
  readers: number,
  bytes: number,
  ask: () => Promise<void>,
): Promise<Outcome> {
  const before = await heldBytes(pid)
  const asked = Promise.all(Array.from({ length: readers }, ask))
  const { peak } = await peakResident(
    pid,
    asked.then(() => wait(shortened(5000))),
  )
  const [grown, buffered] = [peak - before, readers * bytes]
  return {
    figures: { 'MB asked for': buffered / mebibyte, 'memory growth, MB': grown / mebibyte },
    goals: [{ name: 'growth, of what was asked for', value: grown / buffered, atMost: 0.5 }],
    lost: 0,
    repeated: 0,
  }
}
