import type { Plenum } from '../../test/support/server.ts'
import { Meter } from '../assembly/meter.ts'
import { Sitting } from '../assembly/sitting.ts'
import type { Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import type { Stage } from '../stage.ts'
import { playTenfold, type Steps } from '../tenfold.ts'

const usualCount = sized(6, 1)
const attending = sized(40, 3)
const heading = 1

/** The offices are entered as one table, each with one candidate, and the chair declares them all elected. */
async function fillOffices(stage: Stage, plenum: Plenum, count: number): Promise<Steps> {
  const sitting = await Sitting.prepare(stage, [plenum], { attending, represented: 0 })
  const { audience } = sitting
  const meter = await Meter.open(stage.sql, [plenum.pid])
  const offices = Array.from({ length: count }, (_, n) => ({
    item: heading + 1 + n,
    title: `Warden of hut ${n}`,
    name: `Zoë Núñez ${n}`,
  }))
  sitting.chair({ type: 'item', title: 'Elections' })
  await sitting.join()
  await meter.measure('entering', async () => {
    const items = offices.map(({ title, name }) => ({
      title,
      kind: 'election',
      people: { candidates: [name] },
    }))
    sitting.chair({ type: 'items', parent: heading, items })
    await audience.acknowledged()
  })
  await sitting.open()
  await meter.measure('declaring', async () => {
    for (const { item, title, name } of offices) {
      sitting.chair({ type: 'goto', item })
      await audience.tellAll('pollend', () =>
        sitting.chair({
          type: 'newpoll',
          kind: 'election',
          election: { method: 'single', seats: 1 },
          item,
          question: title,
          answers: [name],
          minutes: 5,
          manner: 'declared',
          declared: { result: 'elected', winners: [0] },
        }),
      )
    }
    await audience.acknowledged()
  })
  await meter.measure('minutes', () => sitting.finishAndRead())
  await sitting.leave()
  return new Map(Array.from(meter.costs, ([step, { cpu }]) => [step, cpu]))
}

export const offices: Scenario = {
  name: 'offices',
  about: `${attending} members fill ${usualCount} unopposed offices, and ten times as many`,
  async play(stage) {
    const plenum = await stage.plenum()
    // The first meeting would also pay for compiling the server's code.
    await fillOffices(stage, plenum, 3 * usualCount)
    return await playTenfold(usualCount, (count) => fillOffices(stage, plenum, count))
  },
}
