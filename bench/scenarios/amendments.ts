import { programme } from '../../test/support/programme.ts'
import type { Plenum } from '../../test/support/server.ts'
import { type Cost, Meter } from '../assembly/meter.ts'
import { Sitting } from '../assembly/sitting.ts'
import type { Goal, Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import type { Stage } from '../stage.ts'

const [few, many] = sized([6, 60], [1, 2])
const attending = sized(80, 3)
const original = programme(60, 5)

/** A long motion gets `count` amendments. Each is put and lost, and then the motion is carried. */
async function holdMeeting(stage: Stage, plenum: Plenum, count: number): Promise<ReadonlyMap<string, Cost>> {
  const sitting = await Sitting.prepare(stage, [plenum], { attending, represented: 0 })
  const meter = await Meter.open(stage.sql, [plenum.pid], () => sitting.received())
  const numbers = Array.from({ length: count }, (_, n) => n + 1)
  sitting.chair({ type: 'item', kind: 'motion', title: 'Programme', text: original })
  await meter.measure('moving', async () => {
    for (const n of numbers) {
      const text = original.replace(`${1000 + n}`, `${2000 + n}`)
      sitting.chair({ type: 'amend', item: 1, title: `A${n}`, original, text, mover: 'Bo' })
      await sitting.audience.acknowledged()
    }
  })
  await meter.measure('joining', () => sitting.join())
  await sitting.open()
  await meter.measure('voting', async () => {
    for (const n of numbers) {
      sitting.chair({ type: 'goto', item: n + 1 })
      const terms = { kind: 'motion', mode: 'named', item: n + 1, purpose: 'amendment', question: `A${n}?` }
      await sitting.vote(terms, () => 1, false)
    }
    const terms = { kind: 'motion', mode: 'named', item: 1, purpose: 'motion', question: 'Programme?' }
    await sitting.vote(terms, () => 0)
  })
  await meter.measure('minutes', () => sitting.finishAndRead())
  await sitting.leave()
  return meter.costs
}

export const amendments: Scenario = {
  name: 'amendments',
  about: `${attending} delegates decide a motion of 30,000 characters with ${few} amendments, and one with ${many}`,
  async play(stage) {
    const plenum = await stage.plenum()
    // The first meeting would also pay for compiling the server's code.
    await holdMeeting(stage, plenum, many)
    const [less, more] = [await holdMeeting(stage, plenum, few), await holdMeeting(stage, plenum, many)]
    const figures: Record<string, number> = {}
    const goals: Goal[] = []
    for (const [step, cost] of more) {
      const { cpu, bytes } = less.get(step) as Cost
      figures[`${step}, CPU seconds for ${few}`] = cpu
      figures[`${step}, CPU seconds for ${many}`] = cost.cpu
      figures[`${step}, KB a delegate for ${few}`] = bytes / attending / 1000
      figures[`${step}, KB a delegate for ${many}`] = cost.bytes / attending / 1000
      goals.push({ name: `${step}, growth of CPU`, value: cost.cpu / cpu, atMost: 12 })
    }
    return { figures, goals, lost: 0, repeated: 0 }
  },
}
