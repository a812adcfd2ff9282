import { speak } from '../../kit/language.ts'
import { refusalsIn } from '../../kit/refusals.ts'
import { talkTexts } from '../../kit/talk/texts.ts'
import { technical } from '../protocol.ts'
import type { Refusals, Texts } from './en.ts'

const { number, percent, plural, list } = speak('de')

const refusals: Refusals = {
  'The poll was over before your vote could be sent':
    'Die Abstimmung war vorbei, bevor Ihre Stimme gesendet werden konnte.',
  'Permission denied': 'Dazu sind Sie nicht berechtigt: Das darf nur die Leitung.',
  'This text is reserved for the meeting record':
    'Dieser Text ist dem Protokoll vorbehalten: Bitte formulieren Sie ihn anders.',
  'This meeting is closed': 'Die Versammlung ist geschlossen: Es kann nichts mehr gesagt oder getan werden.',
  'There is no active poll': 'Es läuft keine Abstimmung (mehr).',
  'Vote for the wrong question received':
    'Inzwischen läuft eine andere Abstimmung: Bitte stimmen Sie dort ab.',
  'Another poll is under way': 'Inzwischen läuft eine andere Abstimmung: An ihr wurde nichts geändert.',
  'Meeting is already open': 'Die Versammlung ist bereits eröffnet.',
  'Meeting is already finished': 'Die Versammlung ist bereits beendet.',
  'Meeting is not open': 'Die Versammlung ist nicht eröffnet: Sie muss erst eröffnet werden.',
  'There is already an active poll':
    'Es läuft bereits eine Abstimmung: Warten Sie ihr Ende ab, oder brechen Sie sie ab.',
  'This question was just asked, please word it differently or wait a moment':
    'Diese Frage wurde gerade erst gestellt: Warten Sie einen Moment oder formulieren Sie sie anders.',
  'User to kick not found': 'Diese Person ist nicht mehr da.',
  'You cannot disconnect yourself': 'Sie können sich nicht selbst entfernen.',
  'The meeting database is not available, please try again':
    'Die Datenbank der Versammlung antwortet nicht: Versuchen Sie es gleich noch einmal.',
  'The meeting is very busy, please try again':
    'Gerade wird zu viel gesagt: Versuchen Sie es gleich noch einmal.',
  'Question too long, at most # characters':
    'Die Frage ist zu lang: höchstens # Zeichen. Bitte kürzen Sie sie.',
  'Answer too long, at most # characters':
    'Eine Antwort ist zu lang: höchstens # Zeichen. Bitte kürzen Sie sie.',
  'Too many answers, at most #': 'Es sind zu viele Antworten: höchstens # sind möglich.',
  'Too few answers, at least #': 'Es sind zu wenige Antworten: mindestens # werden gebraucht.',
  'The answers must be different': 'Die Antworten müssen verschieden sein.',
  'Invalid or no minutes, from # to #': 'Die Zeit beträgt # bis # Minuten.',
}

export const de: Texts = {
  ...talkTexts.de,
  number,
  percent,
  list,
  meeting: 'Versammlung',
  skip: 'Direkt zur eigenen Nachricht',
  leave: 'Versammlung verlassen',
  leaveShort: 'Verlassen',
  record: 'Protokoll',
  sound: 'Ton bei Abstimmungen',
  readLines: 'Neue Zeilen vorlesen',
  states: {
    pending: 'Noch nicht eröffnet',
    open: 'Eröffnet – wird protokolliert',
    finished: 'Beendet',
    closed: 'Geschlossen',
  },
  unreached: 'Die Versammlung ist im Moment nicht erreichbar.',
  gone: {
    left: 'Sie haben die Versammlung verlassen',
    leftMore: 'Die anderen sehen, dass Sie gegangen sind.',
    comeBack: 'Wieder eintreten',
    elsewhere: 'Sie sind in einem anderen Fenster in dieser Versammlung',
    elsewhereMore:
      'Ein Mitglied ist nur einmal in einer Versammlung. Dieses Fenster ist getrennt; was Sie hier geschrieben haben, bleibt erhalten.',
    useThis: 'Dieses Fenster verwenden',
    kicked: 'Sie wurden aus dieser Versammlung entfernt',
    kickedMore: 'Sie dürfen wieder eintreten.',
    kickedForGoodMore:
      'Und zwar endgültig: Nur wer den Server betreibt, kann Sie wieder einlassen. Bitte wenden Sie sich an die Veranstalter.',
    refused: 'Sie dürfen an dieser Versammlung nicht teilnehmen',
    refusedMore:
      'Vielleicht ist die Adresse veraltet: Öffnen Sie die Versammlung neu von der Seite des Vereins aus.',
    over: 'Diese Versammlung ist beendet, ein Eintritt ist nicht mehr möglich',
    waiting: 'Die Versammlungsleitung muss Sie einlassen',
    waitingMore:
      'Die Versammlung hat begonnen, und die Leitung sieht, dass Sie vor der Tür stehen. Lassen Sie diese Seite offen: Sie tritt von selbst ein.',
    noProxy: 'Die Regeln dieser Versammlung lassen diese Vertretung nicht zu',
    noProxyMore:
      'Sie erlauben keine Vollmachten oder nicht so viele für eine Person. Das Mitglied kann die Vollmacht auf der Website des Vereins widerrufen und selbst teilnehmen.',
    underWay: 'Diese Versammlung läuft bereits, ein Eintritt ist nicht mehr möglich',
    early: 'Ein Eintritt in diese Versammlung ist noch nicht möglich',
    deleted: 'Diese Versammlung gibt es nicht mehr',
    unreadable: 'Die Datenbank der Versammlung lässt Sie nicht ein. Bitte sagen Sie es den Veranstaltern.',
    tryAgain: 'Noch einmal versuchen',
  },
  views: 'Teile der Versammlung',
  present: 'Anwesend',
  desk: 'Versammlungsleitung',
  deskShort: 'Leitung',
  pendingTitle: 'Die Versammlung ist noch nicht eröffnet',
  pendingMember:
    'Sie sind dabei: Lassen Sie diese Seite offen. Sobald die Leitung eröffnet, kommt alles Gesagte ins Protokoll, und Abstimmungen erscheinen hier von selbst. Bis dahin können Sie mit den Anwesenden reden.',
  pendingChair:
    'Eröffnen Sie sie unter „Versammlungsleitung“, wenn es so weit ist. Was von da an gesagt wird, kommt ins Protokoll.',
  cameIn: (names, more) =>
    `${list(more > 0 ? [...names, plural(more, '# weitere Person', '# weitere')] : names)} ${names.length + more === 1 ? 'kam' : 'kamen'} herein`,
  wentOut: (names, more) =>
    `${list(more > 0 ? [...names, plural(more, '# weitere Person', '# weitere')] : names)} ${names.length + more === 1 ? 'ging' : 'gingen'}`,
  haveVoted: (names, more) =>
    `${list(more > 0 ? [...names, plural(more, '# weitere Person', '# weitere')] : names)} ${names.length + more === 1 ? 'hat' : 'haben'} abgestimmt`,
  inZone: (time, zone) => `${time} (${zone})`,
  you: 'Sie',
  closedForWords: 'Die Versammlung ist geschlossen: Es kann nichts mehr gesagt werden.',
  fieldTooLong: (limit, n) =>
    `${plural(n, '# Zeichen', '# Zeichen')} zu viel: Höchstens ${number(limit)} sind möglich.`,
  refused: 'Das wurde nicht ausgeführt',
  commands: {
    message: (text) => text,
    vote: 'Ihre Stimme',
    open: 'Versammlung eröffnen',
    finish: 'Versammlung beenden',
    newpoll: (question) => `Abstimmung beginnen: ${question}`,
    abortpoll: 'Abstimmung abbrechen',
    kick: (name) => `${name} entfernen`,
    desk: 'Was Sie für die Versammlung getan haben',
  },
  refusal: refusalsIn('de', refusals, technical),
  poll: 'Abstimmung',
  pollNow: 'Abstimmung – Ihre Stimme ist gefragt',
  pollVoted: 'Abstimmung – Sie haben abgestimmt',
  openVote: 'Name und Antwort stehen im Protokoll.',
  yourVote: 'Ihre Stimme',
  ballotKey: (key) => `${key} führt zu Ihrer Stimme.`,
  timeLeft: 'Verbleibende Zeit',
  timeUp: 'Die Zeit ist um, die Stimmen werden gezählt',
  secondsLeft: (seconds) =>
    seconds >= 60
      ? plural(Math.round(seconds / 60), 'Noch # Minute zum Abstimmen', 'Noch # Minuten zum Abstimmen')
      : plural(seconds, 'Noch # Sekunde zum Abstimmen', 'Noch # Sekunden zum Abstimmen'),
  votes: (n) => plural(n, '# Stimme', '# Stimmen'),
  chooseFirst: 'Antwort wählen',
  castVote: (answer) => `„${answer}“ stimmen`,
  changeVote: (answer) => `Ändern in „${answer}“`,
  voted: (answer) => `„${answer}“ gestimmt`,
  votedFor: (answer) =>
    `Sie haben „${answer}“ gestimmt. Solange die Abstimmung läuft, können Sie das ändern.`,
  voteSending: 'Ihre Stimme wird gesendet …',
  voteStuck: 'Ihre Stimme konnte noch nicht gespeichert werden. Es wird weiter versucht.',
  voteWaits: 'Ihre Stimme wird gesendet, sobald die Verbindung wieder steht.',
  aside: 'Beiseite',
  moreBelow: 'Unten geht es weiter',
  smaller: 'Abstimmung verkleinern',
  larger: 'Ganze Abstimmung zeigen',
  result: 'Ergebnis',
  results: (n, parts) =>
    n === 0 ? 'Niemand hat abgestimmt.' : `${plural(n, '# Stimme', '# Stimmen')}: ${list(parts)}.`,
  share: (answer, votes) => `${number(votes)} ${answer}`,
  leads: (answer, votes, all) => `„${answer}“ hat die meisten Stimmen: ${number(votes)} von ${number(all)}.`,
  leadTogether: (answers, votes) =>
    `${list(answers.map((answer) => `„${answer}“`))} haben die meisten Stimmen, je ${number(votes)}.`,
  turnoutWas: (voted, present) => `${number(voted)} von ${number(present)} Anwesenden haben abgestimmt.`,
  endings: {
    voted: 'Alle Anwesenden haben abgestimmt.',
    time: 'Die Zeit war um.',
    finished: 'Die Versammlung wurde beendet.',
    aborted: 'Die Abstimmung wurde abgebrochen: Sie hat kein Ergebnis.',
    ended: 'Die Leitung hat sie beendet.',
  },
  smallerResult: 'Das Ergebnis verkleinern',
  largerResult: 'Das ganze Ergebnis zeigen',
  closeResult: 'Ergebnis schließen',
  search: 'Nach Namen suchen',
  shown: (n, all) => `${number(n)} von ${number(all)}`,
  someShown: 'Leitung und wer zuletzt gesprochen hat. Die Suche findet alle.',
  nobody: 'Niemand dieses Namens ist hier.',
  proxyFor: (proxy, name) => `${proxy}, für ${name}`,
  admin: 'Leitung',
  hasVoted: 'hat abgestimmt',
  removePerson: (name) => `${name} entfernen …`,
  theMeeting: 'Die Versammlung',
  bigScreen: 'Auf einer Leinwand zeigen',
  decideByRules: 'Nach Regeln beschließen: Beschlussfähigkeit, Mehrheiten, Vollmachten',
  partMissing: 'Ein Teil dieser Seite konnte nicht geladen werden. Laden Sie die Seite neu.',
  pendingMore: 'Die Mitglieder treten ein. Was jetzt gesagt wird, gehört nicht zum offiziellen Protokoll.',
  openMore: 'Alles, was gesagt wird, gehört zum Protokoll.',
  finishedMore: 'Abstimmungen sind erst wieder möglich, wenn sie eröffnet ist.',
  openIt: 'Versammlung eröffnen …',
  reopenIt: 'Wieder eröffnen …',
  finishIt: 'Versammlung beenden …',
  pollUnderWay: 'Laufende Abstimmung',
  turnout: (voted, all) => `${number(voted)} von ${number(all)} Anwesenden haben abgestimmt.`,
  missing: (n) => plural(n, 'Eine Stimme fehlt noch:', '# Stimmen fehlen noch:'),
  andMore: (n) => `und ${number(n)} weitere`,
  nobodyMissing: 'Es fehlt keine Stimme.',
  abortIt: 'Abstimmung abbrechen …',
  prepared: 'Vorbereitete Abstimmungen',
  preparedMore: 'Nur in diesem Browser gespeichert. Ein Klick beginnt die Abstimmung.',
  noPrepared: 'Noch keine. Schreiben Sie unten eine und beginnen Sie sie, wenn es so weit ist.',
  start: 'Beginnen',
  startMore: 'Sie beginnt sofort und steht im Protokoll; alle Anwesenden dürfen abstimmen.',
  sameAnswers: (answers) => `Noch einmal dieselben Antworten: ${list(answers)}`,
  addAnswer: 'Eine Antwort hinzufügen',
  startPoll: (question) => `Abstimmung „${question}“ beginnen`,
  held: 'abgehalten',
  edit: 'Bearbeiten',
  editPoll: (question) => `„${question}“ bearbeiten`,
  up: (question) => `„${question}“ nach oben`,
  down: (question) => `„${question}“ nach unten`,
  deletePoll: (question) => `„${question}“ löschen …`,
  whyNoStart:
    'Eine Abstimmung kann beginnen, wenn die Versammlung eröffnet ist und keine andere Abstimmung läuft.',
  minutes: (n) => plural(n, '# Minute', '# Minuten'),
  newPoll: 'Neue Abstimmung',
  changePoll: 'Abstimmung ändern',
  question: 'Frage',
  answer: (n) => `Antwort ${number(n)}`,
  optional: 'freiwillig',
  minutesLabel: 'Minuten',
  defaults: ['Ja', 'Nein', 'Enthaltung'],
  keep: 'Für später aufheben',
  keepChanges: 'Änderungen behalten',
  cancel: 'Abbrechen',
  faults: {
    question: 'Die Frage fehlt.',
    answers: 'Es braucht mindestens zwei Antworten.',
    equal: 'Die Antworten müssen verschieden sein.',
    minutes: (max) => `Die Zeit beträgt 1 bis ${number(max)} Minuten.`,
    long: 'Die Frage oder eine Antwort ist zu lang.',
  },
  ask: {
    open: 'Versammlung eröffnen?',
    openByRules:
      'Von da an gehört alles, was gesagt wird, zum bleibenden Protokoll, und Regeln und Stimmberechtigte stehen fest. Stimmberechtigte können noch eintreten, wenn die Regeln Verspätete abstimmen lassen; alle anderen sehen Sie vor der Tür und können sie einlassen.',
    openMore:
      'Von da an gehört alles, was gesagt wird, zum bleibenden Protokoll, und wer bis dahin nicht in der Versammlung ist, kann nicht mehr eintreten.',
    openHere: (n) => plural(n, 'Ein Mitglied ist da.', '# Mitglieder sind da.'),
    absent: (n) => plural(n, 'Es fehlt ein Mitglied:', 'Es fehlen # Mitglieder:'),
    nobodyAbsent: 'Niemand fehlt.',
    openYes: 'Versammlung eröffnen',
    finish: 'Versammlung beenden?',
    finishMore: 'Das Protokoll endet hier, und es gibt keine Abstimmungen mehr.',
    finishPoll: 'Die laufende Abstimmung endet sofort und wird gezählt.',
    finishYes: 'Versammlung beenden',
    abort: 'Diese Abstimmung abbrechen?',
    abortMore: (n) =>
      n === 0
        ? 'Sie endet ohne Ergebnis.'
        : plural(
            n,
            'Sie endet ohne Ergebnis; die eine abgegebene Stimme verfällt.',
            'Sie endet ohne Ergebnis; die # abgegebenen Stimmen verfallen.',
          ),
    abortYes: 'Abstimmung abbrechen',
    abortNo: 'Weiterlaufen lassen',
    kick: (name) => `${name} aus der Versammlung entfernen?`,
    kickMore: 'Die Verbindung endet sofort, und das Protokoll vermerkt es.',
    kickAfter: 'Danach',
    kickReturn: 'Darf zurückkommen',
    kickForGood: 'Bleibt endgültig draußen – nur der Betreiber kann das aufheben',
    kickYes: (name) => `${name} entfernen`,
    remove: 'Diese vorbereitete Abstimmung löschen?',
    removeMore: 'Sie ist nirgends sonst gespeichert.',
    removeYes: 'Löschen',
    leave: 'Versammlung verlassen?',
    leaveMore: 'Das Protokoll vermerkt, dass Sie gegangen sind.',
    leaveOpen: 'Die Versammlung ist eröffnet: Vielleicht können Sie nicht wieder eintreten.',
    leaveYes: 'Verlassen',
  },
  tell: {
    poll: (question, answers) => `Eine Abstimmung beginnt: ${question} Antworten: ${list(answers)}.`,
    result: (question, sentence) => `Ergebnis der Abstimmung: ${question} ${sentence}`,
    lines: (n) => plural(n, '# neue Zeile', '# neue Zeilen'),
  },
  titlePoll: 'Abstimmung!',
}
