import { speak } from '../../../kit/language.ts'
import type { ElectionTexts } from './en.ts'

const { number, plural, list } = speak('de')

export const de: ElectionTexts = {
  list,
  voted: (votes, against) =>
    against === null
      ? plural(votes, '# Stimme', '# Stimmen')
      : `${number(votes)} Ja, ${number(against)} Nein`,
  howTo: {
    single: () => 'Kreuzen Sie einen Namen an.',
    limited: (seats) => plural(seats, 'Kreuzen Sie einen Namen an.', 'Kreuzen Sie höchstens # Namen an.'),
    approval: () => 'Kreuzen Sie so viele Namen an, wie Sie möchten.',
    each: () => 'Stimmen Sie über jeden Namen mit Ja oder Nein ab.',
  },
  seatsOf: (seats) => plural(seats, 'Ein Platz ist zu besetzen.', '# Plätze sind zu besetzen.'),
  mostElected: 'Die meisten Stimmen entscheiden.',
  needs: (share) => `Gewählt wird nur mit: ${share}.`,
  ofPapers: { decided: 'der Stimmzettel mit Namen', cast: 'aller Stimmzettel' },
  pattern:
    'Ein Stimmzettel mit vielen Kreuzen lässt sich wiedererkennen wie eine Handschrift: Wer sich ein bestimmtes Muster hat versprechen lassen, findet es in der Liste der Stimmzettel.',
  marks: { yes: 'Ja', no: 'Nein', none: 'Enthaltung' },
  blank: 'Leer: niemand davon',
  blankPaper: 'leer',
  left: (n) =>
    n === 0
      ? 'Alle Kreuze sind vergeben.'
      : plural(n, 'Sie können noch einen Namen ankreuzen.', 'Sie können noch # Namen ankreuzen.'),
  tooMany: (n) =>
    plural(
      n,
      'Ein Name zu viel ist angekreuzt: Nehmen Sie ein Kreuz weg.',
      '# Namen zu viel sind angekreuzt: Nehmen Sie Kreuze weg.',
    ),
  marked: (n) => plural(n, 'Ein Name ist angekreuzt.', '# Namen sind angekreuzt.'),
  answered: (yes, no, none) => `${number(yes)} Ja, ${number(no)} Nein, ${number(none)} ohne Stimme.`,
  markFirst: 'Erst den Stimmzettel ausfüllen',
  review: 'Stimme prüfen …',
  stored: 'Gespeichert. Sie können Ihre Stimme ändern, solange die Wahl dauert.',
  ask: 'So abstimmen?',
  askMore: 'Sie können Ihre Stimme ändern, solange die Wahl dauert.',
  yes: 'Abstimmen',
  elected: (people) => `Gewählt: ${list(people)}.`,
  nobody: 'Niemand ist gewählt.',
  byLot: (people) => `Das Los entschied für ${list(people)}.`,
  equal: (people) => `Stimmengleichheit um den letzten Platz: ${list(people)}. Niemand davon ist gewählt.`,
  runOffOf: (people) => `Die Besten für eine Stichwahl: ${list(people)}.`,
  empty: (n) => plural(n, 'Ein Platz ist nicht besetzt.', '# Plätze sind nicht besetzt.'),
  needed: (n) => `${number(n)} nötig`,
  withheld: 'Stimmen nicht genannt',
  isElected: 'gewählt',

  method: 'So wird der Stimmzettel ausgefüllt',
  methods: {
    single: 'ein Name',
    limited: 'höchstens so viele Namen wie Plätze',
    approval: 'beliebig viele Namen',
    each: 'Ja oder Nein zu jedem Namen',
    scottish: 'Rangfolge: schottisches STV',
    schulze: 'Rangfolge: Schulze',
    meek: 'Rangfolge: STV nach Meek',
  },
  seats: 'Plätze',
  half: 'mehr als die Hälfte der Stimmzettel mit Namen',
  names: 'Namen, einer je Zeile',
  sorted: 'Auf dem Stimmzettel stehen sie nach Nachnamen geordnet.',
  drawOrder: 'Reihenfolge der Namen auslosen',
  faults: {
    names: (max) => `Es müssen 1 bis ${number(max)} Namen sein.`,
    equal: 'Ein Name steht zweimal da.',
    long: (max) => 'Ein Name ist zu lang: höchstens # Zeichen.'.replace('#', number(max)),
  },
  undecided: 'Plätze sind noch frei',
  typeLot:
    'Halten Sie eine Stichwahl ab; oder losen Sie vor aller Augen, und sagen Sie hier, wer gezogen wurde:',
  runOff: 'Stichwahl zwischen ihnen vorbereiten',

  ranked: {
    howTo: 'Tippen Sie die Namen in der Reihenfolge an, in der Sie sie wünschen, so viele Sie möchten.',
    countedBy: {
      scottish: 'Gezählt wird nach schottischem STV.',
      schulze: 'Gezählt wird nach Schulze.',
      meek: 'Gezählt wird nach Meeks STV.',
    },
    about: {
      scottish:
        'Gezählt wird nach der schottischen übertragbaren Einzelstimme: proportional und von Hand nachzurechnen.',
      schulze:
        'Gezählt wird nach Schulze: Die Namen werden paarweise verglichen, und eine Mehrheit kann alle Plätze besetzen.',
      meek: 'Gezählt wird nach Meeks übertragbarer Einzelstimme: proportional und genauer, aber nur mit dem Computer nachzurechnen.',
    },
    unranked: 'Ein Name ohne Rang',
    unrankedIs: { last: 'steht hinter allen Namen mit Rang', 'no-opinion': 'wird nicht verglichen' },
    unrankedRule: {
      last: 'Namen, die Sie auslassen, kommen zuletzt.',
      'no-opinion': 'Namen, die Sie auslassen, werden nicht verglichen: Auslassen ist keine Gegenstimme.',
    },
    rank: (rank) => `Rang ${number(rank)}`,
    lastRanked: (name, rank) =>
      `${name} hat Rang ${number(rank)}. Erneutes Antippen nimmt einen Namen heraus.`,
    tie: {
      exclusion: (people) => `${list(people)} liegen gleichauf: Das Los entscheidet, wer ausscheidet.`,
      surplus: (people) =>
        `${list(people)} liegen gleichauf: Das Los entscheidet, wessen Überschuss zuerst übertragen wird.`,
      seat: (people) => `${list(people)} liegen gleichauf: Das Los entscheidet, wer gewählt ist.`,
    },
    typeLot:
      'Losen Sie vor aller Augen, und sagen Sie hier, wer gezogen wurde. Dann geht die Zählung weiter.',
    drawn: (pick) => `Durch das Los: ${pick}?`,
    lot: (pick) => `Durch das Los: ${pick}.`,
    picked: {
      exclusion: (name) => `${name} scheidet aus`,
      surplus: (name) => `Der Überschuss von ${name} wird übertragen`,
      seat: (name) => `${name} ist gewählt`,
    },
    settledBy: {
      lot: 'durch das Los',
      'earlier-stage': 'nach den Stimmen einer früheren Runde',
      order: 'nach der Reihenfolge auf dem Stimmzettel, da jedes Los dieselben wählen würde',
    },
    level: (people) => `${list(people)} lagen gleichauf.`,
    stages: 'Die Runden der Zählung',
    first: 'Erste Präferenzen',
    balance: 'Überschüsse werden übertragen',
    decimalPoint: ',',
    quota: 'Quote',
    exhausted: 'Bei niemandem',
    pairs: 'Die Tabelle der Paare',
    pairsMore: 'Jede Zahl sagt, wie viele den Namen ihrer Zeile vor den Namen ihrer Spalte setzen.',
    blt: 'Stimmzettel speichern (BLT)',
  },

  candidates: {
    title: 'Kandidaturen',
    standing: (people) => `Zur Wahl stehen: ${list(people)}.`,
    nobody: 'Noch kandidiert niemand.',
    waiting: (people) => `Vorgeschlagen, noch ohne Zusage: ${list(people)}.`,
    stand: 'Kandidieren',
    youStand: 'Sie kandidieren.',
    youAreNominated: (title) => `Sie sind vorgeschlagen für „${title}“.`,
    accept: 'Annehmen',
    decline: 'Ablehnen',
    withdraw: 'Zurückziehen',
    nominateIt: 'Jemanden vorschlagen',
    member: 'Mitglied',
    nominate: 'Vorschlagen',
    name: 'Name für die Wahl',
    addStanding: 'Hinzufügen, hat zugesagt',
    isNominated: 'vorgeschlagen',
    accepted: 'Hat zugesagt',
    acceptedBy: (name) => `Hat zugesagt: ${name}`,
    withdrawnBy: (name) => `Kandidiert nicht: ${name}`,
  },
}
