import { chooseTexts } from '../kit/language.ts'
import { refusalsIn } from '../kit/refusals.ts'
import { talkTexts } from '../kit/talk/texts.ts'

/** Server errors for requests that this page never sends (src/chat/query.ts). */
const technical = [
  'Invalid after, a whole number is expected',
  'Invalid limit, a whole number is expected',
  'Invalid since, an ISO 8601 time is expected',
  'Invalid ids, 0 or 1 is expected',
]

/** The keys are the server's error texts (src/chat/protocol.ts). */
const refusals = {
  'The message is empty': 'The message is empty: please write something.',
  'The chat is very busy, please try again':
    'Too much is being said at the moment: please try again in a moment.',
  'The database is not available: the message may not have been stored':
    'The database does not answer: the message may not have been stored. Please try again in a moment.',
}

type Refusals = Record<keyof typeof refusals, string>

const en = {
  ...talkTexts.en,
  title: 'Chat',
  speakingAs: (name: string) => `You speak as ${name}`,
  noKey: 'This page needs the address that you were given: it has a key in it.',
  notAllowed: 'You may not take part in this chat (any more). Ask for a new address where you got this one.',
  unreadable:
    'The database refuses to open this chat, and would refuse it again: please tell the organisers.',
  refusal: refusalsIn('en', refusals, technical),
}

export type Texts = typeof en

const de: Texts = {
  ...talkTexts.de,
  title: 'Chat',
  speakingAs: (name) => `Sie sprechen als ${name}`,
  noKey: 'Diese Seite braucht die Adresse, die Sie bekommen haben: darin steht ein Schlüssel.',
  notAllowed:
    'Sie dürfen an diesem Chat nicht (mehr) teilnehmen. Holen Sie sich eine neue Adresse, wo Sie diese bekommen haben.',
  unreadable:
    'Die Datenbank öffnet diesen Chat nicht, auch später nicht: Bitte sagen Sie es den Veranstaltern.',
  refusal: refusalsIn(
    'de',
    {
      'The message is empty': 'Die Nachricht ist leer: Bitte schreiben Sie etwas.',
      'The chat is very busy, please try again':
        'Gerade wird zu viel gesagt: Versuchen Sie es in einem Moment noch einmal.',
      'The database is not available: the message may not have been stored':
        'Die Datenbank ist nicht erreichbar: Vielleicht wurde die Nachricht nicht gespeichert. Versuchen Sie es in einem Moment noch einmal.',
    } satisfies Refusals,
    technical,
  ),
}

const fr: Texts = {
  ...talkTexts.fr,
  title: 'Discussion',
  speakingAs: (name) => `Vous parlez sous le nom de ${name}`,
  noKey: 'Cette page a besoin de l’adresse que vous avez reçue : elle contient une clé.',
  notAllowed:
    'Vous ne pouvez pas (ou plus) participer à cette discussion. Demandez une nouvelle adresse là où vous avez reçu celle-ci.',
  unreadable:
    'La base de données refuse d’ouvrir cette discussion, et la refuserait encore : prévenez les organisateurs.',
  refusal: refusalsIn(
    'fr',
    {
      'The message is empty': 'Le message est vide : écrivez quelque chose.',
      'The chat is very busy, please try again': 'La discussion est surchargée : réessayez dans un instant.',
      'The database is not available: the message may not have been stored':
        'La base de données est inaccessible : le message n’a peut-être pas été enregistré. Réessayez dans un instant.',
    } satisfies Refusals,
    technical,
  ),
}

const sv: Texts = {
  ...talkTexts.sv,
  title: 'Chatt',
  speakingAs: (name) => `Du talar som ${name}`,
  noKey: 'Sidan behöver adressen som du har fått: den innehåller en nyckel.',
  notAllowed: 'Du får inte (längre) delta i chatten. Be om en ny adress där du fick den här.',
  unreadable: 'Databasen öppnar inte chatten, inte heller senare: säg till arrangörerna.',
  refusal: refusalsIn(
    'sv',
    {
      'The message is empty': 'Meddelandet är tomt: skriv något.',
      'The chat is very busy, please try again': 'Chatten är överbelastad: försök igen om ett ögonblick.',
      'The database is not available: the message may not have been stored':
        'Databasen är inte tillgänglig: meddelandet har kanske inte sparats. Försök igen om ett ögonblick.',
    } satisfies Refusals,
    technical,
  ),
}

/** Chooses the page's texts for the reader's preferred languages. */
export const textsFor = (wanted: readonly string[]) => chooseTexts<Texts>({ en, de, fr, sv }, wanted)
