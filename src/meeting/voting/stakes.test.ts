import { testRows } from '../../../test/support/rows.ts'
import { whatCouldDiffer } from './margin.ts'
import { decide } from './outcome.ts'
import { moreThanHalf } from './needed.ts'

const amount = (heads = 0, shares = heads) => ({ heads: BigInt(heads), shares: BigInt(shares) * 1_000_000n })
const motion = { answers: ['Yes', 'No'], roles: ['yes', 'no'], majority: moreThanHalf }
const single = (more?) => ({
  answers: ['A', 'B', 'C'],
  election: { method: 'single', seats: 1, ...more },
  majority: moreThanHalf,
})
const half = { by: 'heads', need: [1, 2] }

/** Ten are entitled, with one share each. */
function couldDiffer({ turnout, ...asked }, tally, { counted, absent, unlisted }) {
  const census = { entitled: 10, shares: { entitled: '10' }, ...(turnout && { turnout: { members: 5 } }) }
  const terms = { ...asked, barred: [], census }
  const ballots = tally.map((votes, n) => ({
    choice: asked.election ? tally.map((_, name) => Number(name === n)) : n,
    papers: BigInt(votes),
    weight: amount(votes).shares,
  }))
  const outcome = decide(terms, ballots, { heads: 10, shares: amount(10).shares })
  return whatCouldDiffer(
    { terms, outcome, turnout },
    { counted: amount(counted), absent: amount(absent), unlisted: amount(unlisted) },
  )
}

testRows('votes at stake matter from the number that could change the result or the turnout', couldDiffer, [
  [motion, [5, 2], { counted: 1 }, null],
  [motion, [5, 3], { counted: 1 }, 'result'],
  [motion, [5, 2], { absent: 1, unlisted: 1 }, null],
  [motion, [5, 2], { absent: 2, unlisted: 1 }, 'result'],
  [{ ...motion, turnout: half }, [5, 0], { unlisted: 1 }, 'turnout'],
  [{ ...motion, turnout: half }, [5, 0], { counted: 1 }, 'turnout'],
  [{ ...motion, turnout: half }, [5, 0], { absent: 1 }, null],
  [{ ...motion, turnout: half }, [4, 0], { absent: 1 }, 'turnout'],
  [{ ...motion, turnout: half }, [4, 0], { unlisted: 1 }, null],
  [{ ...motion, turnout: null }, [6, 4], { absent: 2 }, 'result'],
  [
    { ...motion, majority: { ...moreThanHalf, by: 'shares', base: 'entitled' } },
    [6, 0],
    { unlisted: 2 },
    'result',
  ],
  [
    { ...motion, majority: { ...moreThanHalf, by: 'shares', base: 'present' } },
    [6, 0],
    { absent: 2 },
    'result',
  ],
  [single({ reopen: true }), [5, 0, 0], {}, null],
  [single({ reopen: true }), [5, 1, 0], { absent: 1 }, 'result'],
  [single(), [5, 1, 0], { absent: 1 }, null],
  [single({ withdrawn: [2] }), [3, 0, 3], { absent: 1 }, null],
])
