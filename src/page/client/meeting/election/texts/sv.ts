import { speak } from '../../../kit/language.ts'
import type { ElectionTexts } from './en.ts'

const { number, plural, list } = speak('sv')

export const sv: ElectionTexts = {
  list,
  voted: (votes, against) =>
    against === null ? plural(votes, '# röst', '# röster') : `${number(votes)} ja, ${number(against)} nej`,
  howTo: {
    single: () => 'Kryssa för ett namn.',
    limited: (seats) => plural(seats, 'Kryssa för ett namn.', 'Kryssa för högst # namn.'),
    approval: () => 'Kryssa för så många namn du vill.',
    each: () => 'Rösta ja eller nej till varje namn.',
  },
  seatsOf: (seats) => plural(seats, 'En plats ska tillsättas.', '# platser ska tillsättas.'),
  mostElected: 'Flest röster avgör.',
  needs: (share) => `För att bli vald krävs ${share}.`,
  ofPapers: { decided: 'av valsedlarna med namn', cast: 'av alla valsedlar' },
  pattern:
    'En valsedel med många kryss kan kännas igen, som en handstil: den som har fått ett visst mönster utlovat hittar det i listan över valsedlar.',
  marks: { yes: 'Ja', no: 'Nej', none: 'Avstår' },
  blank: 'Blankt: ingen av dem',
  blankPaper: 'blankt',
  left: (n) =>
    n === 0
      ? 'Alla kryss är använda.'
      : plural(n, 'Du kan kryssa för ett namn till.', 'Du kan kryssa för # namn till.'),
  tooMany: (n) =>
    plural(
      n,
      'Ett namn för mycket är förkryssat: ta bort ett kryss.',
      '# namn för mycket är förkryssade: ta bort kryss.',
    ),
  marked: (n) => plural(n, 'Ett namn är förkryssat.', '# namn är förkryssade.'),
  answered: (yes, no, none) => `${number(yes)} ja, ${number(no)} nej, ${number(none)} utan röst.`,
  markFirst: 'Fyll i valsedeln först',
  review: 'Granska din röst …',
  stored: 'Sparat. Du kan ändra dig så länge valet pågår.',
  ask: 'Rösta så här?',
  askMore: 'Du kan ändra dig så länge valet pågår.',
  yes: 'Rösta',
  elected: (people) => `Valda: ${list(people)}.`,
  nobody: 'Ingen är vald.',
  byLot: (people) => `Lotten avgjorde till förmån för ${list(people)}.`,
  equal: (people) => `Lika röstetal om den sista platsen: ${list(people)}. Ingen av dem är vald.`,
  runOffOf: (people) => `Främst för en ny omgång: ${list(people)}.`,
  empty: (n) => plural(n, 'En plats är inte tillsatt.', '# platser är inte tillsatta.'),
  needed: (n) => `${number(n)} behövdes`,
  withheld: 'röstetal redovisas inte',
  isElected: 'vald',

  method: 'Så fylls valsedeln i',
  methods: {
    single: 'ett namn',
    limited: 'högst så många namn som platser',
    approval: 'hur många namn som helst',
    each: 'ja eller nej till varje namn',
    scottish: 'rangordning: skotsk STV',
    schulze: 'rangordning: Schulze',
    meek: 'rangordning: Meeks STV',
  },
  seats: 'Platser',
  half: 'mer än hälften av valsedlarna med namn',
  names: 'Namn, ett per rad',
  sorted: 'På valsedeln står de i ordning efter efternamn.',
  drawOrder: 'Lotta namnens ordning',
  faults: {
    names: (max) => `Det ska vara 1 till ${number(max)} namn.`,
    equal: 'Ett namn står två gånger.',
    long: (max) => 'Ett namn är för långt: högst # tecken.'.replace('#', number(max)),
  },
  undecided: 'Platser är kvar att tillsätta',
  typeLot: 'Håll en ny omgång; eller dra lott inför alla, och säg här vem som drogs:',
  runOff: 'Förbered en ny omgång mellan dem',

  ranked: {
    howTo: 'Tryck på namnen i den ordning du vill ha dem, så många du vill.',
    countedBy: {
      scottish: 'Räknas med skotsk STV.',
      schulze: 'Räknas med Schulzes metod.',
      meek: 'Räknas med Meeks STV.',
    },
    about: {
      scottish: 'Räknas med skotsk enkel överförbar röst: proportionellt, och går att följa för hand.',
      schulze: 'Räknas med Schulzes metod: namnen jämförs parvis, och en majoritet kan ta alla platser.',
      meek: 'Räknas med Meeks enkla överförbara röst: proportionellt och mer exakt, men går bara att följa med dator.',
    },
    unranked: 'Ett namn utan rang',
    unrankedIs: { last: 'kommer efter alla rangordnade namn', 'no-opinion': 'jämförs inte' },
    unrankedRule: {
      last: 'Namn som du utelämnar kommer sist.',
      'no-opinion': 'Namn som du utelämnar jämförs inte: att utelämna ett är ingen röst emot.',
    },
    rank: (rank) => `rang ${number(rank)}`,
    lastRanked: (name, rank) =>
      `${name} har rang ${number(rank)}. Tryck på ett namn igen för att ta bort det.`,
    tie: {
      exclusion: (people) => `${list(people)} står lika: lotten avgör vem som faller bort.`,
      surplus: (people) => `${list(people)} står lika: lotten avgör vems överskott som förs över först.`,
      seat: (people) => `${list(people)} står lika: lotten avgör vem som blir vald.`,
    },
    typeLot: 'Dra lott inför alla, och säg här vem som drogs. Sedan fortsätter räkningen.',
    drawn: (pick) => `Genom lottning: ${pick}?`,
    lot: (pick) => `Genom lottning: ${pick}.`,
    picked: {
      exclusion: (name) => `${name} faller bort`,
      surplus: (name) => `Överskottet för ${name} förs över`,
      seat: (name) => `${name} är vald`,
    },
    settledBy: {
      lot: 'genom lottning',
      'earlier-stage': 'efter rösterna i ett tidigare steg',
      order: 'efter ordningen på valsedeln, eftersom varje lott skulle välja samma personer',
    },
    level: (people) => `${list(people)} stod lika.`,
    stages: 'Räkningens steg',
    first: 'Förstahandsval',
    balance: 'Överskott förs över',
    decimalPoint: ',',
    quota: 'Kvot',
    exhausted: 'Hos ingen',
    pairs: 'Tabellen över par',
    pairsMore: 'Varje tal anger hur många som sätter radens namn före kolumnens.',
    blt: 'Spara valsedlarna (BLT)',
  },

  candidates: {
    title: 'Kandidater',
    standing: (people) => `Kandiderar: ${list(people)}.`,
    nobody: 'Ingen kandiderar än.',
    waiting: (people) => `Nominerade som inte har svarat: ${list(people)}.`,
    stand: 'Kandidera',
    youStand: 'Du kandiderar.',
    youAreNominated: (title) => `Du är nominerad till ”${title}”.`,
    accept: 'Tacka ja',
    decline: 'Tacka nej',
    withdraw: 'Dra tillbaka',
    nominateIt: 'Nominera någon',
    member: 'Medlem',
    nominate: 'Nominera',
    name: 'Kandidatens namn',
    addStanding: 'Lägg till, har tackat ja',
    isNominated: 'nominerad',
    accepted: 'Har tackat ja',
    acceptedBy: (name) => `Har tackat ja: ${name}`,
    withdrawnBy: (name) => `Kandiderar inte: ${name}`,
  },
}
