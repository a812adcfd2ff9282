import { type Cost, Meter } from '../assembly/meter.ts'
import { Sitting } from '../assembly/sitting.ts'
import type { Goal, Outcome, Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import type { Stage } from '../stage.ts'
import { type NodeGroup, openNodeGroup, wrongIn } from './nodes.ts'

const base = sized({ members: 300, questions: 20 }, { members: 5, questions: 1 })
const larger = {
  'ten times the questions': { ...base, questions: sized(200, 2) },
  'ten times the members': { ...base, members: sized(3000, 10) },
}
const documents = ['minutes', 'minutes.json', 'record', 'record.json']
/** Each document is read this often. */
const readings = sized(5, 1)

type Played = Pick<Outcome, 'lost' | 'repeated'> & { costs: ReadonlyMap<string, Cost> }

async function play(
  stage: Stage,
  { nodes, pids }: NodeGroup,
  { members, questions }: typeof base,
): Promise<Played> {
  const sitting = await Sitting.prepare(stage, nodes, { attending: members, represented: 0 })
  const meter = await Meter.open(stage.sql, pids)
  await sitting.join()
  await sitting.open()
  for (let n = 1; n <= questions; n++) {
    const terms = { kind: 'motion', mode: 'named', question: `Accept motion ${n}?` }
    await meter.measure('all votes', () => sitting.vote(terms, (place) => Math.max(0, ((place + n) % 5) - 2)))
  }
  await meter.measure('finish and first minutes.json', () => sitting.finishAndRead())
  for (const path of documents)
    for (let n = 0; n < readings; n++) await meter.measure(path, () => sitting.readAtOnce(path, 1))
  const wrong = await sitting.wrongLines(true)
  await sitting.leave()
  return { ...wrong, costs: meter.costs }
}

export const minutes: Scenario = {
  name: 'minutes',
  about:
    '300 members hold 20 named votes, finish, and at once read minutes and record; then with ten times the questions, or members',
  async play(stage) {
    const group = await openNodeGroup(stage, 1, 'nats', ['-crowd', sized('50', '2'), '-maxperaddress', '0'])
    // The first meeting would also pay for compiling the server's code.
    const all = [await play(stage, group, base)]
    const small = await play(stage, group, base)
    const secondsOf = ({ costs }: Played, step: string): number =>
      (costs.get(step)?.seconds ?? NaN) / (documents.includes(step) ? readings : 1)
    const steps = Array.from(small.costs.keys())
    const figures = Object.fromEntries(steps.map((step) => [`${step}, seconds`, secondsOf(small, step)]))
    const goals: Goal[] = []
    for (const [name, size] of Object.entries(larger)) {
      const large = await play(stage, group, size)
      all.push(large)
      for (const step of steps) {
        figures[`${step}, seconds with ${name}`] = secondsOf(large, step)
        goals.push({
          name: `${step}, growth with ${name}`,
          value: secondsOf(large, step) / secondsOf(small, step),
          atMost: 12,
        })
      }
    }
    return { figures, goals, ...wrongIn([small, ...all]) }
  },
}
