// Makes a meeting of elections from a seed, in which proxies are given, changed and suspended.

import { Random } from '../../support/random.ts'
import { rules } from '../../support/short-meetings.ts'
import type { Command, Step } from './generator.ts'
import { atHome, candidates, inHall } from './people.ts'

const offices = ['Treasurer', 'Auditors', 'Wardens']
export const rankedMethods = ['scottish', 'meek', 'schulze', 'borda']
const methods = ['single', 'limited', 'approval', 'each', ...rankedMethods]

const give = (command: Command): Step => ({ type: 'give', command })

/** Few holders make it likely that one reaches the limit. A principal in the hall suspends or revokes their proxy. */
const proxy = (random: Random): Step => ({
  type: 'proxy',
  principal: random.pick([...atHome, ...atHome, inHall.at(-1)]),
  holder: random.chance(0.1) ? null : random.pick(inHall.slice(0, 2)),
})

/** A valid paper, which may be blank. */
function paper(random: Random, names: string[], { method, seats }: Command): number[] {
  if (method === 'each') return names.map(() => random.pick([1, 1, 0, -1]))
  const isRanked = rankedMethods.includes(method)
  const most = isRanked || method === 'approval' ? names.length : seats
  const wanted = method === 'borda' ? most : 1 + random.below(most)
  const marks = random.chance(0.1) ? 0 : wanted
  return random.shuffled(names.map((_, place) => (place >= marks ? 0 : isRanked ? place + 1 : 1)))
}

function election(random: Random, title: string, item: number): Step {
  const method = random.pick(methods)
  const terms = { method, seats: method === 'single' ? 1 : 1 + random.below(2) }
  const answers = candidates.slice(0, terms.seats + 1 + random.below(2))
  const command = {
    type: 'newpoll',
    kind: 'election',
    item,
    question: title,
    answers,
    election: terms,
    minutes: 5,
    ...(random.chance(0.5) && { manner: 'paper' }),
  }
  return { type: 'elect', command, papers: [...inHall, ...atHome].map(() => paper(random, answers, terms)) }
}

export function electionSteps(seed: number): Step[] {
  const random = new Random(seed)
  const mandates = {
    allowed: true,
    perHolder: random.pick([1, 2, null]),
    until: random.pick(['opening', 'end', 'end']),
    presence: random.pick(['suspends', 'revokes']),
  }
  // This quorum takes one proxy.
  const quorum = random.chance(0.3) ? { at: 'vote', persons: inHall.length + 1, represented: true } : null
  return [
    give({ type: 'rules', rules: { ...rules, quorum, mandates, secretVotes: true } }),
    ...offices.map((title) => give({ type: 'item', kind: 'election', title })),
    { type: 'invite', by: 'mail' },
    ...Array.from({ length: random.below(4) }, () => proxy(random)),
    { type: 'open' },
    ...offices.flatMap((title, place) => [
      ...(random.chance(0.3) ? [proxy(random)] : []),
      give({ type: 'goto', item: place + 1 }),
      election(random, title, place + 1),
    ]),
    give({ type: 'finish' }),
  ]
}
