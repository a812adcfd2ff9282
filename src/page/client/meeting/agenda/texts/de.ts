import { speak } from '../../../kit/language.ts'
import type { AgendaRefusals, AgendaTexts } from './en.ts'

const { plural } = speak('de')

export const refusals: AgendaRefusals = {
  'An item needs a title': 'Ein Punkt braucht einen Titel.',
  'An amendment needs its motion': 'Ein Änderungsantrag braucht den Antrag, den er ändern würde.',
  'Too many items, at most #': 'Das sind zu viele Punkte: höchstens #.',
  'The texts of all items are too long together, at most # characters':
    'Die Texte der Tagesordnung sind zusammen zu lang: höchstens # Zeichen.',
  'The notes of all items are too long together, at most # characters':
    'Die Notizen zur Tagesordnung sind zusammen zu lang: höchstens # Zeichen.',
  'There are too many proposals already: please tell the chair yours':
    'Es gibt schon viele Vorschläge: Bitte sagen Sie der Leitung Ihren.',
  'Too many have an office, at most #': 'Ein Amt können höchstens # haben.',
  'The agenda can be replaced only before the opening':
    'Die Tagesordnung lässt sich nur vor der Eröffnung ersetzen.',
  'There is no such item': 'Dieser Punkt steht nicht (mehr) auf der Tagesordnung.',
  'This item has been voted on and cannot be changed':
    'Über diesen Punkt wurde abgestimmt: Er lässt sich nicht mehr ändern.',
  'An amendment is to be put first: put it to the vote, or withdraw it':
    'Es gibt einen Änderungsantrag: Lassen Sie zuerst darüber abstimmen, oder ziehen Sie ihn zurück.',
  'An amendment was carried: confirm the text as amended first':
    'Ein Änderungsantrag wurde angenommen: Schreiben Sie zuerst den neuen Wortlaut des Antrags.',
  'Your other proposals wait for the chair':
    'Ihre anderen Vorschläge warten noch auf die Leitung: Bitte haben Sie Geduld.',
  'There is no election to come on this item': 'Bei diesem Punkt wird niemand (mehr) gewählt.',
  'Another candidate has this name':
    'Jemand mit diesem Namen steht schon auf der Liste: Die Versammlungsleitung kann ihn so schreiben, dass man beide unterscheidet.',
  'Too many candidates, at most #': 'Es sind zu viele Kandidaturen: höchstens #.',
  '# does not stand for election':
    '# kandidiert nicht: Tragen Sie beim Punkt die Zusage ein, oder lassen Sie den Namen weg.',
}

export const de: AgendaTexts = {
  agenda: 'Tagesordnung',
  nowAndNext: 'Jetzt und danach',
  now: 'Jetzt:',
  next: 'Danach:',
  noneNow: 'Kein Punkt ist aufgerufen.',
  movedBy: 'Antrag von',
  states: { done: 'erledigt', withdrawn: 'zurückgezogen', postponed: 'vertagt', now: 'jetzt', planned: '' },
  proposed: 'vorgeschlagen',
  voted: 'abgestimmt',
  kinds: {
    other: 'Punkt',
    report: 'Bericht',
    motion: 'Antrag',
    amendment: 'Änderungsantrag',
    election: 'Wahl',
  },
  kind: 'Art',
  proposeIt: 'Einen Punkt vorschlagen',
  proposeMore: 'Die Leitung sieht ihn, und nimmt ihn auf die Tagesordnung oder nicht.',
  propose: 'Vorschlagen',
  title: 'Titel',
  text: 'Wortlaut',
  mover: 'Antrag von',
  add: 'Auf die Tagesordnung',
  amend: 'Änderungsantrag hinzufügen',
  amendmentTo: (title) => `Änderungsantrag zu „${title}“`,
  paste: 'Oder fügen Sie die Einladung ein: Sie sehen die Punkte, bevor sie übernommen werden.',
  understood: (n: number) => plural(n, 'Ein Punkt wurde gefunden.', '# Punkte wurden gefunden.'),
  leftOut: 'Der übrige Text bleibt weg.',
  otherNumber: (n: number) => `in der Einladung ${n}`,
  quoted: (text: string) => `„${text}“`,
  several: (starts: string) =>
    `Es ist unklar, wo die Tagesordnung beginnt: ${starts}. Bitte fügen Sie nur die Tagesordnung ein, von 1 an durchnummeriert.`,
  noAgenda:
    'In diesem Text wurde keine Tagesordnung gefunden. Bitte schreiben Sie eine Zeile „Tagesordnung“ über die Punkte, und nummerieren Sie sie, einen pro Zeile.',
  tooMuch: 'Das ist zu viel auf einmal. Bitte fügen Sie es in Teilen ein.',
  instead: 'Anstelle der bisherigen Tagesordnung',
  replace: 'Tagesordnung ersetzen',
  replaceAsk: 'Tagesordnung ersetzen?',
  keep: 'Behalten',
  removes: 'Diese Punkte entfallen, mit ihren Texten, Fragen, Kandidaturen und Notizen:',
  addItem: 'Punkt hinzufügen',
  empty: 'Es gibt noch keine Punkte.',
  begin: 'Aufrufen',
  beginIt: (title) => `„${title}“ aufrufen`,
  close: 'Diesen Punkt schließen',
  putIt: 'Abstimmen lassen',
  putItOf: (title) => `Über „${title}“ abstimmen lassen`,
  question: 'Frage',
  amendmentOrder: 'Über Änderungsanträge wird vor dem Antrag abgestimmt, über den weitestgehenden zuerst.',
  draftMinutes: 'Entwurf des Protokolls',
  notes: 'Notizen für das Protokoll',
  saving: 'Wird gespeichert …',
  saved: 'Gespeichert',
  more: 'Wortlaut, Frage und Notizen',
  confirmText:
    'Ein Änderungsantrag wurde angenommen. Schreiben Sie hier den geänderten Wortlaut, und bestätigen Sie ihn:',
  confirm: 'Wortlaut bestätigen',
  change: 'Wortlaut speichern',
  takeUp: 'Aufnehmen',
  postpone: 'Vertagen',
  withdraw: 'Zurückziehen',
  up: (title) => `„${title}“ nach oben`,
  down: (title) => `„${title}“ nach unten`,
  upload: (n) =>
    plural(
      n,
      'Eine Frage ist in diesem Browser vorbereitet.',
      '# Fragen sind in diesem Browser vorbereitet.',
    ),
  uploadMore: 'Auf der Tagesordnung hat sie die ganze Leitung.',
  uploadIt: 'Auf die Tagesordnung setzen',
  offices: 'Ämter',
  roles: {
    secretary: 'Protokollführung',
    teller: 'Zählkommission',
    checker: 'Prüfung des Protokolls',
    chair: 'Versammlungsleitung',
  },
  role: 'Amt',
  person: 'Mitglied',
  appoint: 'Ernennen',
  dismiss: (name, role) => `${name} hat das Amt nicht mehr: ${role}`,
}
