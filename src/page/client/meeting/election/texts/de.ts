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
