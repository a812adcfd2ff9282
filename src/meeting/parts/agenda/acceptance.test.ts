import {
  annul,
  appoint,
  come,
  edit,
  hold,
  item,
  motion,
  open,
  put,
  testMeetings,
} from '../../../../test/support/meeting-rows.ts'
import { like } from '../../../../test/support/rows.ts'
import { findNominees } from './candidates.ts'

const board = { type: 'item', kind: 'election', title: 'Board' }
const answers = ['Bob', 'Eve', 'Dan']
const elect = (more, ...papers) =>
  hold({ item: 1, kind: 'election', answers, election: { method: 'approval', seats: 1 }, ...more }, ...papers)
const bobWins = (more?) => elect(more, [1, 1, 0], [1, 0, 0])
const eveWins = (more?) => elect(more, [0, 1, 0])
const accept = (name, accepts = true, id = 1) => ({ type: 'accept', item: id, name, accepts })
const stand = (more) => ({ type: 'stand', item: 1, ...more })
const nominate = (more) => ({ type: 'nominate', item: 1, ...more })
const elected = (...names) =>
  item(1, { outcome: { verdict: names.length > 0 ? 'elected' : 'undecided', names } })
const typed = (name, more?) => ({ user: null, name, stands: true, ...more })

testMeetings(
  'only the elected accept or decline, and a decline shows who is next',
  [board, open],
  [
    [bobWins(), accept('Bob'), { ...elected('Bob'), lines: { acceptsElection: { name: 'Bob', item: '1' } } }],
    [bobWins(), accept('Bob'), accept('Bob'), { codes: [] }],
    [bobWins(), accept('Bob', false), { ...elected(), codes: ['declinesElection'] }],
    [
      bobWins(),
      accept('Bob', false),
      item(1, {
        candidates: [typed('Bob', { accepts: false }), typed('Eve', { isNext: true }), typed('Dan')],
      }),
    ],
    [
      bobWins(),
      accept('Bob', false),
      accept('Bob'),
      item(1, { candidates: [typed('Bob', { accepts: true }), typed('Eve'), typed('Dan')] }),
    ],
    [bobWins(), hold({}, 0), accept('Bob'), annul(1), item(1, { candidates: [typed('Bob')] })],
    [bobWins(), accept('Bob', false), stand({ name: 'Bob', accept: false }), elected()],
    [bobWins(), accept('Bob', false), hold({ item: 1, bloc: ['Eve'] }, 0), accept('Bob'), 'notElected'],
    [bobWins(), accept('Bob', false), hold({ item: 1, bloc: ['Eve'] }, 1), accept('Bob'), elected('Bob')],
    [
      edit(1, { draft: { question: '', election: { method: 'approval', seats: 2 } } }),
      bobWins(),
      hold({ item: 1, bloc: ['Eve'] }, 0),
      accept('Bob', false),
      accept('Bob'),
      elected('Bob', 'Eve'),
    ],
    [bobWins(), eveWins(), elected('Eve')],
    [bobWins(), hold({ item: 1, bloc: ['Jo'] }, 0), elected('Bob', 'Jo')],
    [hold({ item: 1, bloc: ['Jo'] }, 1), elected()],
    [bobWins(), accept('Eve'), 'notElected'],
    [accept('Bob'), 'notElected'],
    [accept('Bob', true, 7), 'noItem'],
    [bobWins(), put({ item: 1 }), accept('Bob'), 'voteUnderWay'],
  ],
)

const secretary = { office: 'secretary' }
const bobTakesOver = [bobWins(secretary), accept('Bob')]
const eveTakesOver = [eveWins({ ...secretary, item: 2 }), accept('Eve', true, 2)]
testMeetings(
  'a role goes to whoever accepts it, and back if the election is undone',
  [board, board, appoint(4, 'secretary'), appoint(5, 'teller'), open],
  [
    [bobWins(secretary), { secretaries: [4] }],
    [bobWins(), accept('Bob'), { secretaries: [4] }],
    [bobTakesOver, { secretaries: [2], tellers: [5] }],
    [[2, 3, 4].map((user) => stand({ user })), bobTakesOver, { secretaries: [2] }],
    [bobWins({ office: 'teller' }), accept('Bob'), { secretaries: [4], tellers: [2, 5] }],
    [bobWins({ office: 'teller' }), accept('Bob'), annul(1), { tellers: [5] }],
    [appoint(2, 'teller'), bobWins({ office: 'teller' }), accept('Bob'), annul(1), { tellers: [2, 5] }],
    [appoint(1, 'chair'), bobWins({ office: 'chair' }), accept('Bob'), { chairs: [2] }],
    [
      appoint(1, 'chair'),
      appoint(2, 'chair'),
      bobWins({ office: 'chair' }),
      accept('Bob'),
      annul(1),
      { chairs: [1, 2] },
    ],
    [bobTakesOver, accept('Bob', false), { secretaries: [4] }],
    [bobTakesOver, annul(1), { secretaries: [4], tellers: [5] }],
    [bobTakesOver, eveWins(secretary), accept('Eve'), { secretaries: [3] }],
    [bobTakesOver, eveTakesOver, annul(2), { secretaries: [2] }],
    [bobTakesOver, eveTakesOver, annul(1), annul(2), { secretaries: [4] }],
    [
      hold({ item: 1, bloc: ['Bob', 'Eve'], ...secretary }, 0),
      accept('Bob'),
      accept('Eve'),
      { secretaries: [2, 3] },
    ],
    [hold({ item: 1, bloc: ['Jo'], ...secretary }, 0), accept('Jo'), { secretaries: [4] }],
  ],
  ({ meeting }) => {
    const holders = (wanted) =>
      meeting.view.assembly.parts.office
        .flatMap(({ user, role }) => (role === wanted ? user : []))
        .sort((a, b) => a - b)
    return { secretaries: holders('secretary'), tellers: holders('teller'), chairs: holders('chair') }
  },
)

const withdraw = (name) => stand({ name, accept: false })
testMeetings(
  'a tie ends when enough of the tied withdraw',
  [board, board, open],
  [
    [
      elect({}, [1, 1, 0]),
      withdraw('Bob'),
      {
        ...elected('Eve'),
        lines: { stoodDown: { number: 1, name: 'Bob' }, electedInBloc: { name: 'Eve', number: 1 } },
      },
    ],
    [
      [2, 3, 4].map((user) => stand({ user })),
      elect({}, [1, 1, 0]),
      stand({ as: 3, accept: false }),
      elected('Bob'),
    ],
    [elect({}, [1, 1, 1]), withdraw('Bob'), { ...elected(), codes: ['stoodDown'] }],
    [
      elect({}, [1, 1, 1]),
      withdraw('Bob'),
      withdraw('Eve'),
      {
        result: like({
          outcome: like({ carried: true, election: like({ elected: [2], runOff: [], stoodDown: [0, 1] }) }),
        }),
      },
    ],
    [elect({}, [1, 1, 0]), withdraw('Bob'), { type: 'tiebreak', poll: 1, answer: 1, by: 'lot' }, 'notTied'],
    [elect({}, [1, 1, 0]), withdraw('Dan'), { codes: [] }],
    [elect({}, [1, 1, 0]), annul(1), withdraw('Bob'), { codes: [] }],
    [elect({ item: 2 }, [1, 1, 0]), withdraw('Bob'), { codes: [] }],
    [elect({}, [1, 1, 0]), stand({ name: 'Bob' }), elected()],
    [elect({}, [1, 1, 0]), nominate({ name: 'Bob' }), elected()],
  ],
)

const act = (type, by, more?, isPlanning = false) => ({
  acts: [{ item: 1, member: 2, act: { type, by, name: 'Bob', ...more }, isPlanning }],
})
const backers = { proposer: 'Jo', seconder: 'Al' }
testMeetings(
  'each step of a candidacy is recorded with who took it',
  board,
  [
    [nominate({ as: 3, user: 2, ...backers }), act('nominated', 'Eve', { proposer: 'Eve' })],
    [nominate({ as: 2, user: 2 }), act('stood', 'Bob', { isOwn: true })],
    [
      open,
      nominate({ user: 2, ...backers }),
      { ...act('nominated', 'Ada', backers), codes: ['proposerRecorded', 'seconderRecorded'] },
    ],
    [open, stand({ user: 2, proposer: 'Jo' }), { codes: ['proposerRecorded', 'standsRecorded'] }],
    [
      open,
      stand({ as: 2 }),
      stand({ user: 2, seconder: 'Al' }),
      { lines: { seconderRecorded: { by: 'Ada', name: 'Bob', item: '1', backer: 'Al' } } },
    ],
    [nominate({ user: 2 }), stand({ as: 2, accept: false }), act('declined', 'Bob', { isOwn: true })],
    [stand({ as: 2 }), withdraw('Bob'), act('withdrew', 'Ada', {}, true)],
    [open, stand({ as: 2 }), withdraw('Bob'), act('withdrew', 'Ada')],
  ],
  ({ writes }) => ({ acts: writes[0].parts.agenda[0].acts }),
)

testMeetings(
  'only voters find absent members to nominate, and only while an election is to come',
  [motion('dig'), come(10)],
  [
    [{ found: ['noElection', 'noElection'] }],
    [board, { found: [like({ count: 1 }), like({ count: 0 })] }],
    [board, open, { type: 'finish' }, { found: ['noElection', 'noElection'] }],
  ],
  ({ meeting }) => ({ found: [2, 10].map((member) => findNominees(meeting.view, member, 'Dan')) }),
)
