// Ten meetings at which nothing unusual happens. Their votes have the purposes that pages send.

import { toldOf } from '../../../support/assembly.ts'
import { give } from '../../../support/officers.ts'
import { election, motion, type RealMeeting, report, subItems } from '../../../support/real-meeting.ts'

type OrdinaryMeeting = {
  title: string
  agenda: object[]
  absent?: string[]
  isUninvited?: true
  isTypedUp?: true
  prepare?: (meeting: RealMeeting, holdEarlier: () => Promise<number>) => Promise<void>
  hold: (meeting: RealMeeting) => Promise<unknown>
  /** The items of an extract that is compared too. */
  extract?: string[]
}

const whole = { purpose: 'motion' }
const plain = (title: string, text = '') => ({ kind: 'other', title, text })

const agree = (meeting: RealMeeting, title: string, terms = {}) =>
  meeting.declare(title, { result: 'carried' }, { ...whole, ...terms })

async function decideFurther(meeting: RealMeeting, under: string, words: string): Promise<void> {
  await meeting.add(motion(words, '', { relation: 'independent' }), under)
  await agree(meeting, words)
}

async function nominate(meeting: RealMeeting, office: string, answers: string[], method = 'single') {
  for (const name of answers) await meeting.nominate(office, name)
  return { kind: 'election', answers, election: { method, seats: 1 } }
}

/** One teller enters the papers, and the chair confirms them. */
async function countRanks(
  meeting: RealMeeting,
  office: string,
  names: string[],
  papers: string,
): Promise<void> {
  const terms = await nominate(meeting, office, names, 'scottish')
  const rankings = papers.split(' ').map((paper) => Array.from(paper, Number))
  const chair = await meeting.club.join(meeting.id, meeting.ids.Ada)
  await meeting.put(office, { ...terms, manner: 'paper' }, async (poll) => {
    await meeting.give({ type: 'papercount', poll, rankings })
    await give(chair, { type: 'confirmcount', poll, version: 1 })
  })
}

const fee = 'That the visitors’ fee be raised from £4 to £6.'
const [shed, loan] = [
  'If the council pays its grant, we build a shed.',
  'If the council pays its grant, we borrow £2,000.',
]

export const ordinaryMeetings: Record<string, OrdinaryMeeting> = {
  'full-committee': {
    title: 'Committee',
    agenda: [report('Finances'), plain('Mower'), motion('Open day', '')],
    isUninvited: true,
    async hold(meeting) {
      await meeting.take('Finances', 'There is £4,120 in the bank.')
      await agree(meeting, 'Mower', { question: 'To buy a mower for up to £1,300.' })
      await meeting.hands('Open day', [7, 2, 0], { ...whole, question: 'To hold it in June.' })
    },
    extract: ['Finances', 'Mower'],
  },
  'typed-up': {
    title: 'Committee, 15 December',
    agenda: [motion('Hedge', 'The hedge is cut back.')],
    absent: ['Ivo'],
    isTypedUp: true,
    async prepare(meeting, holdEarlier) {
      await meeting.club.ok('POST', `/meetings/${meeting.id}/approval`, { minutesOf: await holdEarlier() })
      await toldOf(meeting.desk, 'agenda', ({ items }) => items.some(({ approves }) => approves))
      await meeting.on('Minutes of 10 November 2020', 'item', { title: 'Previous minutes' })
    },
    async hold(meeting) {
      await agree(meeting, 'Previous minutes')
      await meeting.take('Hedge', 'A neighbour has complained.')
      await meeting.on('Hedge', 'item', { mover: 'Cy', seconder: 'Di' })
      await meeting.hands('Hedge', [6, 1, 1], whole)
      await meeting.give({ type: 'task', title: 'Hire a trimmer', user: meeting.ids.Bo })
    },
    extract: ['Hedge'],
  },
  amendment: {
    title: 'Spring meeting',
    agenda: [motion('Green fee', fee)],
    async hold(meeting) {
      const text = fee.replace('£6', '£5')
      await meeting.take('Green fee')
      await meeting.on('Green fee', 'amend', { original: fee, text, title: 'Only £5', mover: 'Di' })
      await meeting.hands('Only £5', [5, 4, 0], {
        purpose: 'amendment',
        question: 'Amendment “Only £5”',
        text,
      })
      await meeting.on('Green fee', 'item', { text })
      await meeting.hands('Green fee', [8, 1, 0], { ...whole, text })
    },
  },
  offices: {
    title: 'Annual general meeting',
    agenda: [election('Election of the committee')],
    async hold(meeting) {
      const side = { purpose: 'side', item: null, question: 'To elect only one captain.' }
      await agree(meeting, 'Election of the committee', side)
      for (const office of ['Treasurer', 'Captain'])
        await meeting.add(election(office), 'Election of the committee')
      await meeting.declare(
        'Treasurer',
        { result: 'elected', winners: [0] },
        await nominate(meeting, 'Treasurer', ['Di']),
      )
      const terms = await nominate(meeting, 'Captain', ['Ed', 'Flo'])
      await meeting.count('Captain', { ...terms, manner: 'paper' }, { totals: { papers: 9, tally: [3, 6] } })
      await meeting.accept('Captain', 'Flo')
    },
    extract: ['Treasurer'],
  },
  'further-decisions': {
    title: 'Monthly meeting',
    agenda: [motion('Roof', 'The roof is renewed.'), plain('Any other business')],
    async hold(meeting) {
      await agree(meeting, 'Roof')
      await decideFurther(meeting, 'Roof', 'To ask for three quotes.')
      await agree(meeting, 'Any other business', { question: 'To buy a kettle.' })
      await decideFurther(meeting, 'Any other business', 'To thank the caterers.')
    },
    extract: ['To ask for three quotes.', 'Any other business'],
  },
  proxies: {
    title: 'Election meeting',
    agenda: [election('President'), election('Treasurer'), motion('Accounts', 'The accounts are adopted.')],
    absent: ['Hal', 'Ivo'],
    async prepare(meeting) {
      const { Hal, Ivo, Cy, Di } = meeting.ids
      await meeting.give(
        { type: 'mandate', principal: Hal, holder: Cy },
        { type: 'mandate', principal: Ivo, holder: Di },
      )
    },
    async hold(meeting) {
      await countRanks(meeting, 'President', ['Cy', 'Di'], '12 12 12 12 12 12 12 21 21')
      await countRanks(meeting, 'Treasurer', ['Ed', 'Flo'], '12 12 12 12 12 12 12 12 12')
      await meeting.hands('Accounts', [9, 0, 0], whole)
    },
  },
  transfers: {
    title: 'By-election',
    agenda: [election('Captain')],
    hold: (meeting) =>
      countRanks(meeting, 'Captain', ['Cy', 'Di', 'Ed'], '123 123 123 123 213 213 213 321 321'),
  },
  'pasted-motion': {
    title: 'Autumn meeting',
    agenda: [plain('Subscriptions', 'That the subscription be raised from £60 to £70.')],
    hold: (meeting) =>
      meeting.count(
        'Subscriptions',
        { ...whole, hallTotals: true },
        { totals: { papers: 9, tally: [6, 3, 0] } },
      ),
  },
  division: {
    title: 'Special meeting',
    agenda: [motion('Shed', 'If the council pays its grant, we build a shed and borrow £2,000.')],
    async hold(meeting) {
      await meeting.on('Shed', 'item', { separately: true })
      for (const part of [shed, loan]) await meeting.add(motion(part, part, { relation: 'clause' }), 'Shed')
      await meeting.hands(shed, [8, 1, 0], { ...whole, text: shed })
      await meeting.hands(loan, [3, 6, 0], { ...whole, text: loan })
    },
    extract: [shed],
  },
  'joint-vote': {
    title: 'Members’ meeting',
    agenda: [
      plain('Resolutions'),
      ...subItems(motion('Hens', 'Hens are allowed.'), motion('Fires', 'Fires are allowed in March.')),
    ],
    async hold(meeting) {
      await meeting.amendAmicably('Fires', 'Ed', 'November', 'Fires are allowed in November.')
      await agree(meeting, 'Resolutions', { purpose: 'side', question: 'To take both together.' })
      const items = ['Hens', 'Fires'].map((title) => meeting.item(title).id)
      await meeting.hands('Resolutions', [9, 0, 0], { ...whole, items })
    },
  },
}
