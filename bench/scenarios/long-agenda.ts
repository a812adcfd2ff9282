import type { Plenum } from '../../test/support/server.ts'
import { Meter } from '../assembly/meter.ts'
import { Sitting } from '../assembly/sitting.ts'
import { median } from '../process.ts'
import type { Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import type { Stage } from '../stage.ts'

const [short, long] = sized([15, 150], [1, 2])
const attending = sized(20, 3)

/** The CPU seconds of the server and PostgreSQL for a meeting that votes on each of its motions. */
async function holdMeeting(stage: Stage, plenum: Plenum, motions: number): Promise<number> {
  const sitting = await Sitting.prepare(stage, [plenum], { attending, represented: 0 })
  const titles = Array.from({ length: motions }, (_, n) => `Motion ${n + 1}`)
  const meter = await Meter.open(stage.sql, [plenum.pid])
  await meter.measure('all', async () => {
    for (const title of titles) {
      sitting.chair({ type: 'item', kind: 'motion', title, text: `The club adopts ${title}.` })
      await sitting.audience.acknowledged()
    }
    await sitting.join()
    await sitting.open()
    for (const [n, question] of titles.entries()) {
      const terms = { kind: 'motion', mode: 'named', item: n + 1, purpose: 'motion', question }
      sitting.chair({ type: 'goto', item: terms.item })
      await sitting.vote(terms, () => 0)
    }
    await sitting.finish()
  })
  await sitting.leave()
  return meter.costs.get('all')?.cpu ?? NaN
}

export const longAgenda: Scenario = {
  name: 'long-agenda',
  about: `${attending} members vote on each motion of an agenda of ${short}, and of one of ${long}`,
  async play(stage) {
    const plenum = await stage.plenum({ flags: ['-rate', '0'] })
    // The first meeting would also pay for compiling the server's code.
    await holdMeeting(stage, plenum, long)
    const [few, many]: [number[], number[]] = [[], []]
    while (many.length < stage.rounds) {
      few.push(await holdMeeting(stage, plenum, short))
      many.push(await holdMeeting(stage, plenum, long))
    }
    return {
      figures: { [`CPU seconds, ${short} items`]: median(few), [`CPU seconds, ${long} items`]: median(many) },
      goals: [{ name: 'ten times the items, times the CPU', value: median(many) / median(few), atMost: 10 }],
      lost: 0,
      repeated: 0,
    }
  },
}
