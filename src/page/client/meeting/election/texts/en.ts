import type { Base, Election, Method } from '../../assembly/protocol.ts'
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
    scottish: 'ranked: Scottish STV',
    schulze: 'ranked: Schulze',
    meek: 'ranked: Meek STV',
  } satisfies Record<Election['method'], string>,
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

  ranked: {
    howTo: 'Tap the names in the order in which you want them, as many as you like.',
    countedBy: {
      scottish: 'Counted by Scottish STV.',
      schulze: 'Counted by the Schulze method.',
      meek: 'Counted by Meek’s STV.',
    },
    about: {
      scottish:
        'Counted by the Scottish single transferable vote: proportional, and it can be followed by hand.',
      schulze:
        'Counted by the Schulze method: names are compared in pairs, and a majority can take all seats.',
      meek: 'Counted by Meek’s single transferable vote: proportional and more exact, but only a computer can follow it.',
    },
    unranked: 'A name without a rank',
    unrankedIs: { last: 'is below all ranked names', 'no-opinion': 'is not compared' },
    unrankedRule: {
      last: 'Names that you leave out come last.',
      'no-opinion': 'Names that you leave out are not compared, so leaving one out is no vote against it.',
    },
    rank: (rank: number) => `rank ${number(rank)}`,
    lastRanked: (name: string, rank: number) =>
      `${name} has rank ${number(rank)}. Tap a name again to take it out.`,
    tie: {
      exclusion: (people: readonly string[]) => `${list(people)} are level: the lot decides who is excluded.`,
      surplus: (people: readonly string[]) =>
        `${list(people)} are level: the lot decides whose surplus is passed on first.`,
      seat: (people: readonly string[]) => `${list(people)} are level: the lot decides who is elected.`,
    },
    typeLot: 'Draw lots in sight of all, and say here who was drawn. The count then goes on.',
    drawn: (pick: string) => `By lot: ${pick}?`,
    lot: (pick: string) => `By lot: ${pick}.`,
    picked: {
      exclusion: (name: string) => `${name} is excluded`,
      surplus: (name: string) => `The surplus of ${name} is passed on`,
      seat: (name: string) => `${name} is elected`,
    },
    settledBy: {
      lot: 'by lot',
      'earlier-stage': 'by the votes at an earlier stage',
      order: 'by the order on the paper, as every lot would elect the same',
    },
    level: (people: readonly string[]) => `${list(people)} were level.`,
    stages: 'The stages of the count',
    first: 'First choices',
    balance: 'Surpluses are passed on',
    decimalPoint: '.',
    quota: 'Quota',
    exhausted: 'With nobody',
    pairs: 'The table of pairs',
    pairsMore: 'Each number says how many rank the name of its row above the name of its column.',
    blt: 'Save the papers (BLT)',
  },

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
