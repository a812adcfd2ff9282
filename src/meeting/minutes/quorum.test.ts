import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { casesOf, isQuick } from '../../../test/support/long-form.ts'
import { Random } from '../../../test/support/random.ts'
import { signedAgain, signer, verifyBoth } from '../../../test/support/verifiers.ts'
import { boundOf, oneShare } from '../../counting/shares.ts'
import { censusOf, countedIn } from '../voting/census.ts'
import { censusLine } from '../voting/lines.ts'
import { quorumFor } from '../voting/needed.ts'
import { addLine, beginChain } from './chain.ts'

const released = JSON.parse(readFileSync('test/meeting/released/minutes-1.json', 'utf8'))

/** The released minutes up to their first result, sealed and signed again with other rules and another attendance. */
const minutesWith = (rules, majority, opening, census) =>
  signedAgain(released, (file) => {
    const { facts } = file
    const end = file.lines.findIndex(({ text }) => text.includes('decided the tie'))
    const lines = (file.lines = file.lines.slice(0, end + 1).filter(({ text }) => !text.startsWith('Digest')))
    const [atOpening, atQuestion] = lines.filter(({ text }) => text.startsWith('Present'))
    atOpening.text = censusLine(opening).text
    atQuestion.text = censusLine(census).text
    const sealOf = (some) => ({
      line: some.at(-1).id,
      hash: Buffer.from(some.reduce(addLine, beginChain(facts.meeting.id, lines[0].id))).toString('hex'),
      isChanged: false,
    })
    Object.assign(facts, { opening, key: signer.key, seals: [lines.slice(0, 1), lines].map(sealOf) })
    Object.assign(facts.rules, rules)
    facts.polls.length = 1
    facts.polls[0].decision.census = census
    Object.assign(facts.polls[0].decision.majority, majority)
  })

test('both verifiers accept the quorum that the rules give, and no other, even if the record agrees', async () => {
  const seen = new Set<string>()
  for (let seed = 0; seed < casesOf(60); seed++) {
    const random = new Random(seed)
    const quorum = {
      ...{
        at: random.pick(['opening', 'vote']),
        represented: random.chance(0.7),
        atLeast: random.chance(0.5),
      },
      ...random.pick([{ need: [1, 2] }, { need: [1, 3], persons: 7 }, { need: [1, 2], by: 'shares' }]),
    }
    const rules = { quorum: random.chance(0.9) ? quorum : null, call: random.chance(0.85) ? 1 : 2 }
    const majority = random.pick([{}, {}, { quorum: [2, 3] }, { quorumAtSecondCall: { persons: 6 } }])
    const sums = () => {
      const [present, represented] = [3 + random.below(6), random.below(3)]
      const bound = rules.call === 1 && { quorum: boundOf(24n * oneShare, [1, 2], quorum.atLeast) }
      const shares = {
        entitled: '24',
        present: `${present * 2}`,
        represented: `${represented * 2}`,
        ...bound,
      }
      return { entitled: 12, present, represented, ...(rules.quorum?.by && { shares }) }
    }
    const opening = censusOf(rules, sums(), false)
    const now = censusOf(rules, sums(), quorum.at === 'opening' && opening.quorate)
    const census = { ...now, ...quorumFor(majority, now, countedIn(now)) }
    const honest = await verifyBoth(minutesWith(rules, majority, opening, census), {}, `seed ${seed}`)
    assert.equal(honest.status, 0, `seed ${seed}: ${honest.texts.join('\n')}`)
    seen
      .add(censusLine(census).code)
      .add(censusLine(census).text.endsWith('holds') ? 'holds' : `${census.quorate}`)
    if (census.quorate) continue
    const claimed = minutesWith(rules, majority, opening, { ...census, quorate: true })
    for (const text of (await verifyBoth(claimed, {}, `seed ${seed}`)).texts)
      assert.match(text, /quorum is not that of the rules/, `seed ${seed}`)
  }
  if (isQuick) return
  for (const kind of ['census', 'presentCensus', 'censusWaived', 'sharesCensus', 'holds', 'true', 'false'])
    assert.ok(seen.has(kind), kind)
})

test('both verifiers take a quorum of all members from all members, and from as many as at the opening', async () => {
  const rules = {
    quorum: { at: 'vote', need: [1, 2], atLeast: true, represented: true },
    call: 1,
    quorumBase: 'members',
  }
  const of = (members) => censusOf(rules, { entitled: 12, present: 7, represented: 0, ...members }, false)
  const statusOf = async (opening, census) =>
    (
      await verifyBoth(
        signedAgain(minutesWith(rules, {}, opening, census), ({ facts }) => void (facts.voteless = 4)),
      )
    ).status
  const honest = of({ members: 16 })
  assert.deepEqual([honest.needed, honest.quorate, await statusOf(honest, honest)], [8, false, 0])
  for (const wrong of [of({}), of({ members: 14 }), { ...honest, needed: 6, quorate: true }])
    assert.deepEqual([await statusOf(honest, wrong), await statusOf(wrong, wrong)], [1, 1])
})
