import type { Base, Method } from '../../assembly/protocol.ts'
import { speak } from '../../../kit/language.ts'

const { number, plural, list } = speak('en')

/** Formats a candidate's votes for and, if counted, against. */
const voted = (votes: number, against: number | null): string =>
  against === null ? plural(votes, '# vote', '# votes') : `${number(votes)} yes, ${number(against)} no`

export const en = {
  list,
  voted,
  /** Instructions for marking the paper. `seats` is the number of seats to fill. */
  howTo: {
    single: () => 'Mark one name.',
    limited: (seats: number) => plural(seats, 'Mark one name.', 'Mark up to # names.'),
    approval: () => 'Mark as many names as you like.',
    each: () => 'Say yes or no to each name.',
  } satisfies Record<Method, (seats: number) => string>,
  seatsOf: (seats: number) => plural(seats, 'One seat is to be filled.', '# seats are to be filled.'),
  mostElected: 'The most votes decide.',
  needs: (share: string) => `Whoever is elected needs ${share}.`,
  /** The base of a share, when names are not voted on separately. */
  ofPapers: { decided: 'of the papers with a name', cast: 'of all papers' } satisfies Partial<
    Record<Base, string>
  >,
  pattern:
    'A paper with many marks can be recognised, like handwriting: whoever has had a certain pattern promised finds it in the list of ballots.',
  marks: { yes: 'Yes', no: 'No', none: 'Abstain' },
  blank: 'Blank: none of these',
  blankPaper: 'blank',
  left: (n: number) =>
    n === 0
      ? 'All marks are used.'
      : plural(n, 'One more name can be marked.', '# more names can be marked.'),
  tooMany: (n: number) =>
    plural(
      n,
      'One name too many is marked: take a mark away.',
      '# names too many are marked: take marks away.',
    ),
  marked: (n: number) => plural(n, 'One name is marked.', '# names are marked.'),
  answered: (yes: number, no: number, none: number) =>
    `${number(yes)} yes, ${number(no)} no, ${number(none)} without a vote.`,
  markFirst: 'Mark the paper first',
  review: 'Review your vote …',
  stored: 'Stored. You can change it while the vote lasts.',
  ask: 'Vote like this?',
  askMore: 'You can change it while the vote lasts.',
  yes: 'Vote',
  elected: (people: readonly string[]) => `Elected: ${list(people)}.`,
  nobody: 'Nobody is elected.',
  byLot: (people: readonly string[]) => `The lot decided for ${list(people)}.`,
  equal: (people: readonly string[]) =>
    `${list(people)} have equal votes for the last seat: none of them is elected.`,
  runOffOf: (people: readonly string[]) => `The best for a run-off: ${list(people)}.`,
  empty: (n: number) => plural(n, 'One seat is empty.', '# seats are empty.'),
  needed: (n: number) => `${number(n)} needed`,
  withheld: 'votes not shown',
  isElected: 'elected',

  method: 'How a paper is marked',
  methods: {
    single: 'one name',
    limited: 'up to as many names as seats',
    approval: 'any number of names',
    each: 'yes or no for each name',
  } satisfies Record<Method, string>,
  seats: 'Seats',
  half: 'more than half of the papers with a name',
  names: 'Names, one a line',
  sorted: 'The paper has them in the order of their last names.',
  drawOrder: 'Draw the order of the names',
  faults: {
    names: (max: number) => `1 to ${number(max)} names are needed.`,
    equal: 'A name is there twice.',
    long: (max: number) => 'A name is too long: at most # characters.'.replace('#', number(max)),
  },
  undecided: 'Seats are left',
  typeLot: 'Hold a run-off; or draw lots in sight of all, and say here who was drawn:',
  runOff: 'Prepare a run-off between them',

  candidates: {
    title: 'Candidates',
    standing: (people: readonly string[]) => `Standing for election: ${list(people)}.`,
    nobody: 'Nobody stands for election yet.',
    waiting: (people: readonly string[]) => `Nominated, and not accepted yet: ${list(people)}.`,
    stand: 'Stand for election',
    youStand: 'You stand for election.',
    youAreNominated: (title: string) => `You are nominated for “${title}”.`,
    accept: 'Accept',
    decline: 'Decline',
    withdraw: 'Withdraw',
    nominateIt: 'Nominate somebody',
    member: 'Member',
    nominate: 'Nominate',
    name: 'Name of a candidate',
    addStanding: 'Add, has accepted',
    isNominated: 'nominated',
    accepted: 'Has accepted',
    acceptedBy: (name: string) => `Has accepted: ${name}`,
    withdrawnBy: (name: string) => `Does not stand: ${name}`,
  },
}

export type ElectionTexts = typeof en
