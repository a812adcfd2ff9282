import { openAssembly } from './decided-meeting.ts'

const motion = { kind: 'motion' }
const notes =
  'The board reported on the season: 14 new members, two regattas, and the repair of the jetty. Members asked about the training times for juniors, and the board will publish a plan in April.'
const fee = (euros: number): string =>
  `From 1 January the annual fee is ${euros} euros for adults and 60 euros for juniors. It is due on 31 March.`

/** Holds and finishes a club's general meeting of seven people, with ten items and eight votes. */
export async function holdClubEvening(server) {
  const items = [
    ['other', 'Welcome'],
    ['motion', 'Minutes of last year', 'The minutes of the last general meeting are approved.'],
    ['report', 'Report of the board'],
    ['motion', 'Accounts', 'The accounts are approved as the auditors have checked them.'],
    ['motion', 'Discharge of the board', 'The board is discharged for the past year.'],
    ['motion', 'Annual fee', fee(120)],
    ['motion', 'Boathouse', 'The board may spend up to 18,000 euros on a new roof for the boathouse.'],
    ['election', 'Election of the board'],
    ['election', 'Election of the auditor'],
    ['other', 'Any other business'],
  ]
  const assembly = await openAssembly(
    server,
    { quorum: { at: 'vote', need: [1, 2], atLeast: true, represented: true } },
    ...items.map(([kind, title, text = '']) => ({ type: 'item', kind, title, text })),
    {
      ...{ type: 'details', association: 'Riverside Rowing Club', kind: 'Annual general meeting' },
      ...{
        place: 'The clubhouse, 4 Mill Lane',
        timezone: 'Europe/London',
        call: 'https://example.org/?pwd=x',
      },
    },
  )
  const { meeting, give, vote, ballot, finish } = assembly
  const appoint = (index: number, role: string) => ({ type: 'appoint', user: meeting.user(index), role })
  const begin = (item: number) => give(0, { type: 'goto', item })
  await give(0, appoint(2, 'secretary'), appoint(1, 'teller'))
  await give(0, { type: 'mandate', principal: meeting.user(6), holder: meeting.user(5) })
  for (const item of [1, 3, 4, 10]) await give(2, { type: 'item', item, notes })
  await begin(2)
  await vote('Are the minutes approved?', { ...motion, item: 2, purpose: 'motion' }, [0, 0, 0, 0, 0, 2])
  await begin(4)
  await vote('Are the accounts approved?', { ...motion, item: 4, purpose: 'motion' }, [0, 0, 0, 0, 1, 2])
  await begin(5)
  await vote(
    'Is the board discharged?',
    { ...motion, item: 5, purpose: 'motion', barred: [meeting.user(5)] },
    [0, 0, 0, 0, 0],
  )
  await begin(6)
  await give(0, { type: 'amend', item: 6, text: fee(110), original: fee(120), mover: meeting.name(3) })
  await vote('Is the amendment adopted?', { ...motion, item: 11, purpose: 'amendment' }, [0, 0, 0, 0, 1, 1])
  await give(0, { type: 'item', item: 6, text: fee(110) })
  await vote('Is the motion adopted?', { ...motion, item: 6, purpose: 'motion' }, [0, 0, 0, 0, 0, 1])
  await begin(7)
  const secret = await ballot('Is the roof renewed?', { ...motion, item: 7, purpose: 'motion' }, [
    0,
    0,
    1,
    1,
    1,
    null,
  ])
  await begin(8)
  const board = {
    kind: 'election',
    item: 8,
    answers: ['Ann Berg', 'Bob Costa', 'Cy Dahl', 'Dan Eze', 'Eve Faber'],
  }
  const marks = ['11100', '11010', '11100', '10101', '01110', '11100'].map((one) => Array.from(one, Number))
  await ballot(
    'Who joins the board?',
    { ...board, election: { method: 'limited', seats: 3 }, seal: 'tellers' },
    marks,
  )
  await begin(9)
  for (const name of ['Fay Gill', 'Gus Holm']) await give(0, { type: 'stand', item: 9, name })
  const auditor = { kind: 'election', item: 9, answers: ['Fay Gill', 'Gus Holm'] }
  const choices = ['10', '10', '10', '10', '01'].map((one) => Array.from(one, Number))
  await vote('Who is the auditor?', { ...auditor, election: { method: 'single', seats: 1 } }, choices)
  await give(0, { type: 'accept', item: 9, name: 'Fay Gill', accepts: true })
  return { ...assembly, secret, file: await finish() }
}
