// runner: slow
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { rankedMethods } from '../../counting/ranked-methods.ts'
import { isChoice } from './method.ts'
import { makeSealKey, openChoice, sealChoice } from '../parts/ballot/sealed.ts'
import { maxNames } from './marks.ts'
import { electByRanks, pilesOf } from './ranked-count.ts'
import { isByPairs, rankedMethodNames, withoutGaps } from './ranks.ts'

const second = await import(new URL('../../../release/verify-ballots.mjs', import.meta.url).href)

let state = 1
const below = (limit: number): number => (state = (state * 48_271) % 2_147_483_647) % limit

for (const method of rankedMethodNames) {
  test(`the independent verifier counts as ${method} does, at every stage and after every lot`, () => {
    const settled = new Set<string>()
    for (let round = 0; round < 400; round++) {
      const answers = Array.from({ length: 1 + below(7) }, String)
      const unranked = below(2) ? ('last' as const) : ('no-opinion' as const)
      const election = { method, seats: 1 + below(answers.length), unranked }
      const rankOf = () =>
        rankedMethods[method].ranksAll || below(3) ? 1 + below(rankedMethods[method].equalRanks ? 4 : 1e9) : 0
      const papers = Array.from({ length: below(round % 4 ? 12 : 80) }, () =>
        withoutGaps(answers.map(rankOf)),
      )
      for (const lots: number[] = []; ;) {
        const { ranked, runOff } = electByRanks(election, answers.length, pilesOf(papers), lots)
        assert.deepEqual(second.countRanks({ answers, election }, papers, lots), ranked, `round ${round}`)
        for (const { by } of ranked?.settled ?? []) settled.add(by)
        if (runOff.length === 0) break
        lots.push(runOff[below(runOff.length)] ?? 0)
      }
    }
    const ways = isByPairs(method) || method === 'borda' ? ['lot'] : ['earlier-stage', 'lot', 'order']
    assert.deepEqual([...settled].sort(), ways)
  })

  test(`a ranking for ${method} has one form, for the independent verifier too`, () => {
    const vote = { answers: ['A', 'B', 'C'], election: { method, seats: 1 } }
    for (const [ranks, isRight] of [
      [[2, 3, 1], true],
      [[0, 1, 0], method !== 'borda'],
      [[0, 0, 0], true],
      [[1, 1, 2], rankedMethods[method].equalRanks],
      ...[[1, 1, 3], [0, 2, 0], [1, -1, 0], [1, 1.5, 0], [1, 2], [1, 2, 3, 4], 1, null].map((one) => [
        one,
        false,
      ]),
    ] as [number[], boolean][])
      assert.deepEqual(
        [isChoice(vote, ranks), second.isChoice(vote, ranks)],
        [isRight, isRight],
        String(ranks),
      )
  })
}

test('the longest ranking fits a sealed ballot, which is as long as a blank one', async () => {
  const teller = await makeSealKey()
  const ranks = Array.from({ length: maxNames }, (_, name) => maxNames - name)
  const election = { method: 'meek', seats: 1 } as const
  const vote = { meeting: 1, poll: 1, answers: ranks.map(String), election, tellers: [teller.key] }
  const choice = await sealChoice(vote, 'pk', ranks)
  assert.deepEqual(await openChoice(vote, teller, { pk: 'pk', choice }), ranks)
  assert.equal(choice.length, (await sealChoice(vote, 'pk', ranks.fill(0))).length)
})
