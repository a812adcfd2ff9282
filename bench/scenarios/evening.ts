import { Random } from '../../test/support/random.ts'
import { type Cost, Meter } from '../assembly/meter.ts'
import { checkVote, signingSeconds, voteSecretly } from '../assembly/secret.ts'
import { type Result, Sitting } from '../assembly/sitting.ts'
import { peakBytes, total } from '../process.ts'
import type { Goal, Outcome, Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import type { Stage } from '../stage.ts'
import { type NodeGroup, openNodeGroup, wrongIn } from './nodes.ts'

const [small, large] = sized([1000, 10_000], [14, 14])
/** How many members open the minutes at the same moment. */
const readers = sized(200, 2)
const candidates = ['Ada', 'Ben', 'Cy', 'Dan', 'Eve', 'Fay', 'Gil', 'Hal']

type Played = Pick<Outcome, 'lost' | 'repeated'> & {
  costs: ReadonlyMap<string, Cost>
  checkBytes: number
  signing: number
}

/** Three of five vote yes, one no, and one abstains. */
const answerOf = (place: number): number => Math.max(0, (place % 5) - 2)

function checkTally({ tally }: Result, voters: number): void {
  if (String(tally) !== String([(voters * 3) / 5, voters / 5, voters / 5]))
    throw new Error(`a wrong tally: ${String(tally)}`)
}

/** Ranks all candidates at random, the earlier ones rather higher. */
function rank(random: Random): number[] {
  const scores = candidates.map((_, n) => n + random.fraction() * 12)
  return scores.map((score) => scores.filter((other) => other <= score).length)
}

async function playEvening(stage: Stage, { nodes, pids }: NodeGroup, attending: number): Promise<Played> {
  const sitting = await Sitting.prepare(stage, nodes, { attending, represented: Math.floor(attending / 10) })
  const meter = await Meter.open(stage.sql, pids, () => sitting.received())
  const voters = sitting.voters.length
  await meter.measure('proxies', () => sitting.recordProxies())
  const heard = new Set<unknown>()
  sitting.audience.on('here', (client) => heard.add(client))
  await meter.measure('join', () => sitting.join())
  const isCrowd = heard.size > 0
  await meter.measure('open', () => sitting.open())
  const named = { kind: 'motion', mode: 'named', question: 'Accept the report?' }
  checkTally(await meter.measure('named vote', () => sitting.vote(named, answerOf)), voters)
  const secret = { kind: 'motion', mode: 'secret', question: 'Discharge the board?' }
  const cast = await voteSecretly(sitting, meter, secret, answerOf)
  checkTally(cast.result, voters)
  const checkBytes = await meter.measure('check of ballots', () => checkVote(sitting, cast, 2))
  const election = { method: 'scottish', seats: 3 }
  const ranked = { kind: 'election', mode: 'hidden', election, question: 'The board?', answers: candidates }
  const random = new Random(1)
  await meter.measure('ranked election', () => sitting.vote(ranked, () => rank(random)))
  await meter.measure('finish and seal', () => sitting.finish())
  await meter.measure('minutes', () => sitting.readAtOnce('minutes', readers))
  const wrong = await sitting.wrongLines(isCrowd)
  await meter.measure('leave', () => sitting.leave())
  return { ...wrong, costs: meter.costs, checkBytes, signing: signingSeconds(voters) }
}

/** Without `crowd` the database is an association's own, and the server chooses. */
const evening = (name: string, nodes: number, crowd?: number): Scenario => ({
  name,
  about: `an assembly of ${large} and one of ${small} on ${nodes === 1 ? 'one node' : `${nodes} nodes`} with ${crowd ? `-crowd ${crowd}` : 'the default crowd'}, a tenth with a proxy; all act at once`,
  async play(stage) {
    const flags = ['-maxperaddress', '0', ...(crowd ? ['-crowd', String(crowd)] : [])]
    const group = await openNodeGroup(stage, nodes, 'nats', flags)
    if (!crowd) {
      await stage.sql`insert into plenum.association default values`
      stage.after(() => stage.sql`delete from plenum.association`)
    }
    // The first evening would also pay for compiling the server's code.
    const warm = await playEvening(stage, group, small)
    const [few, many] = [await playEvening(stage, group, small), await playEvening(stage, group, large)]
    const figures: Record<string, number> = {}
    const goals: Goal[] = []
    for (const [step, cost] of many.costs) {
      const less = few.costs.get(step) as Cost
      figures[`${step}, seconds for ${small}`] = less.seconds
      figures[`${step}, seconds for ${large}`] = cost.seconds
      figures[`${step}, cpu seconds for ${small}`] = less.cpu
      figures[`${step}, cpu seconds for ${large}`] = cost.cpu
      goals.push(
        { name: `${step}, growth of time`, value: cost.seconds / less.seconds, atMost: 12 },
        { name: `${step}, growth of cpu`, value: cost.cpu / less.cpu, atMost: 12 },
      )
      // Steps over HTTP send the sockets next to nothing.
      if (less.bytes > small * 100)
        goals.push({ name: `${step}, growth of bytes`, value: cost.bytes / less.bytes, atMost: 12 })
    }
    const papers = (many.costs.get('papers')?.cpu ?? NaN) / many.signing
    goals.push({ name: 'papers, times the CPU of their bare signatures', value: papers, atMost: 2 })
    for (const [size, { checkBytes, costs }] of [
      [small, few],
      [large, many],
    ] as const) {
      figures[`KB on a member's socket, of ${size}`] =
        total(Array.from(costs.values(), ({ bytes }) => bytes)) / size / 1000
      figures[`most KB for a member's check of ballots, of ${size}`] = checkBytes / 1000
    }
    figures['most MiB that a node has had'] =
      Math.max(...group.nodes.map(({ pid }) => peakBytes(pid))) / 2 ** 20
    return { figures, goals, ...wrongIn([warm, few, many]) }
  },
})

/** With `-crowd 500` both sizes are crowds, and do the same for each member. */
export const evenings = [
  evening('evening', 1, sized(500, 5)),
  evening('evening-nodes', 2, sized(500, 5)),
  evening('evening-default', 1),
]
