import { chooseTexts, speak } from '../kit/language.ts'
import { originRefusedIn, refusalsIn } from '../kit/refusals.ts'

const inEnglish = speak('en')
const inGerman = speak('de')
const inFrench = speak('fr')
const inSwedish = speak('sv')

/** The keys are the server's pattern errors (src/topic/pattern.ts and grants.ts); … stands for the pattern. */
const refusals = {
  'Invalid pattern …: a word is empty': '…: a word is missing between two dots.',
  'Invalid pattern …: # is for its end': '…: # goes at the end only.',
  'Invalid pattern …: > is for its end': '…: > goes at the end only.',
  'Invalid pattern …: * is a whole word; a beginning goes into prefixes': '…: * stands for a whole word.',
  'Invalid prefix …: it is plain text, without *': '…: a prefix is plain text, without *.',
  "Invalid pattern …: MQTT's wildcards do not work here; a beginning goes into prefixes":
    '…: the wildcards of MQTT do not work here. Write how the topics begin, as in prefix:home/',
  'Invalid pattern …: it has more than # bytes': '…: this pattern is too long.',
  'Invalid pattern …: it has more than # words': '…: this pattern has too many words, at most #.',
  'You may not read …': 'You may not read …',
  'There is no room for …: too many patterns are wanted here':
    'Too much is asked of this server for … to be added. Please try again later.',
  'Too many patterns, at most #: … is not read': 'These are too many patterns, at most #: … is left out.',
}

type Refusals = Record<keyof typeof refusals, string>

/** Server errors for requests that this page never sends. */
const technical: readonly string[] = []

function patternRefusals(language: 'en' | 'de' | 'fr' | 'sv', texts: Refusals): (said: string) => string {
  const explain = refusalsIn(language, texts, technical)
  return (said) => {
    const [quoted] = /"(?:[^"\\]|\\.)*"/.exec(said) ?? []
    if (quoted === undefined) return explain(said)
    const pattern = String(JSON.parse(quoted))
    return explain(said.replace(quoted, () => '…')).replace('…', () => pattern)
  }
}

const en = {
  title: 'Live messages',
  connecting: 'Connecting …',
  connected: 'Connected',
  connectedByEvents: 'Connected, without a websocket',
  lost: 'Connection lost. It is tried again by itself.',
  tryNow: 'Try now',
  sourceUp: 'The message bus answers',
  sourceDown: 'The message bus does not answer: nothing new comes until it does',
  endings: {
    token: 'This page is for those who have an access link. Ask for one where you got this address.',
    expired: 'Your access link has expired. Ask for a new one where you got it.',
    patterns: 'Nothing comes until you change the topics.',
  },
  originRefused: originRefusedIn('en', '-topic-origin'),
  refusal: patternRefusals('en', refusals),
  topics: 'Topics',
  topicsHint:
    '* is one word, # at the end any number of them: org.example.*.talk.#. Put spaces between several; leave it empty for all.',
  show: 'Show',
  served: (patterns: readonly string[]) => `You may read of these: ${inEnglish.list(patterns)}`,
  search: 'Search in what is shown',
  pause: 'Pause',
  goOn: 'Go on',
  paused: (waiting: number) =>
    waiting === 0
      ? 'Paused'
      : `Paused: ${inEnglish.plural(waiting, '# new message waits', '# new messages wait')}`,
  readAloud: 'Read out new messages',
  counted: (count: number, perSecond: number) =>
    `${inEnglish.plural(count, '# message', '# messages')}, ${inEnglish.number(perSecond)} a second`,
  messages: 'Messages',
  time: 'Time',
  topic: 'Topic',
  message: 'Message',
  nothingYet: 'Nothing has come yet. New messages appear here by themselves.',
  nothingFound: 'Nothing of what is here has these words.',
  gap: 'Messages are missing here: they were lost with a connection.',
  newOnes: (count: number) => inEnglish.plural(count, '# new message', '# new messages'),
  toEnd: 'To the newest message',
  onlyThis: 'Only this topic',
}

export type Texts = typeof en

const de: Texts = {
  title: 'Meldungen live',
  connecting: 'Verbindung wird aufgebaut …',
  connected: 'Verbunden',
  connectedByEvents: 'Verbunden, ohne Websocket',
  lost: 'Verbindung verloren. Es wird von selbst wieder versucht.',
  tryNow: 'Jetzt versuchen',
  sourceUp: 'Der Nachrichtenbus antwortet',
  sourceDown: 'Der Nachrichtenbus antwortet nicht: Bis dahin kommt nichts Neues',
  endings: {
    token:
      'Diese Seite ist für alle, die einen Zugangslink haben. Fragen Sie danach, wo Sie die Adresse bekommen haben.',
    expired: 'Ihr Zugangslink ist abgelaufen. Holen Sie sich einen neuen, wo Sie ihn bekommen haben.',
    patterns: 'Es kommt nichts, solange die Themen so bleiben.',
  },
  originRefused: originRefusedIn('de', '-topic-origin'),
  refusal: patternRefusals('de', {
    'Invalid pattern …: a word is empty': '…: Zwischen zwei Punkten fehlt ein Wort.',
    'Invalid pattern …: # is for its end': '…: # steht nur am Ende.',
    'Invalid pattern …: > is for its end': '…: > steht nur am Ende.',
    'Invalid pattern …: * is a whole word; a beginning goes into prefixes': '…: * steht für ein ganzes Wort.',
    'Invalid prefix …: it is plain text, without *': '…: Ein Anfang ist reiner Text, ohne *.',
    "Invalid pattern …: MQTT's wildcards do not work here; a beginning goes into prefixes":
      '…: Die Platzhalter von MQTT gelten hier nicht. Schreiben Sie den Anfang der Themen, etwa prefix:home/',
    'Invalid pattern …: it has more than # bytes': '…: Dieses Muster ist zu lang.',
    'Invalid pattern …: it has more than # words': '…: Dieses Muster hat zu viele Wörter, höchstens #.',
    'You may not read …': 'Sie dürfen das nicht lesen: …',
    'There is no room for …: too many patterns are wanted here':
      'Für … ist auf diesem Server gerade kein Platz. Versuchen Sie es später noch einmal.',
    'Too many patterns, at most #: … is not read': 'Das sind zu viele Muster, höchstens #: … fällt weg.',
  } satisfies Refusals),
  topics: 'Themen',
  topicsHint:
    '* ist ein Wort, # am Ende beliebig viele: org.example.*.talk.#. Mehrere trennt ein Leerzeichen; leer heißt alle.',
  show: 'Zeigen',
  served: (patterns) => `Davon dürfen Sie lesen: ${inGerman.list(patterns)}`,
  search: 'Im Gezeigten suchen',
  pause: 'Anhalten',
  goOn: 'Weiter',
  paused: (waiting) =>
    waiting === 0
      ? 'Angehalten'
      : `Angehalten: ${inGerman.plural(waiting, '# neue Meldung wartet', '# neue Meldungen warten')}`,
  readAloud: 'Neue Meldungen vorlesen',
  counted: (count, perSecond) =>
    `${inGerman.plural(count, '# Meldung', '# Meldungen')}, ${inGerman.number(perSecond)} pro Sekunde`,
  messages: 'Meldungen',
  time: 'Zeit',
  topic: 'Thema',
  message: 'Meldung',
  nothingYet: 'Noch ist nichts gekommen. Neue Meldungen erscheinen hier von selbst.',
  nothingFound: 'Nichts von dem, was hier ist, enthält diese Wörter.',
  gap: 'Hier fehlen Meldungen: Sie gingen mit einer Verbindung verloren.',
  newOnes: (count) => inGerman.plural(count, '# neue Meldung', '# neue Meldungen'),
  toEnd: 'Zur neuesten Meldung',
  onlyThis: 'Nur dieses Thema',
}

const fr: Texts = {
  title: 'Messages en direct',
  connecting: 'Connexion …',
  connected: 'Connecté',
  connectedByEvents: 'Connecté, sans websocket',
  lost: 'Connexion perdue. Un nouvel essai se fait tout seul.',
  tryNow: 'Essayer maintenant',
  sourceUp: 'Le bus de messages répond',
  sourceDown: 'Le bus de messages ne répond pas : rien de nouveau ne vient d’ici là',
  endings: {
    token: 'Cette page est pour qui a un lien d’accès. Demandez-en un là où vous avez reçu cette adresse.',
    expired: 'Votre lien d’accès a expiré. Demandez-en un nouveau là où vous l’avez reçu.',
    patterns: 'Rien ne vient tant que les sujets restent ceux-ci.',
  },
  originRefused: originRefusedIn('fr', '-topic-origin'),
  refusal: patternRefusals('fr', {
    'Invalid pattern …: a word is empty': '… : il manque un mot entre deux points.',
    'Invalid pattern …: # is for its end': '… : # ne va qu’à la fin.',
    'Invalid pattern …: > is for its end': '… : > ne va qu’à la fin.',
    'Invalid pattern …: * is a whole word; a beginning goes into prefixes': '… : * remplace un mot entier.',
    'Invalid prefix …: it is plain text, without *': '… : un préfixe est du texte simple, sans *.',
    "Invalid pattern …: MQTT's wildcards do not work here; a beginning goes into prefixes":
      '… : les jokers de MQTT ne fonctionnent pas ici. Écrivez le début des sujets, par exemple prefix:home/',
    'Invalid pattern …: it has more than # bytes': '… : ce motif est trop long.',
    'Invalid pattern …: it has more than # words': '… : ce motif a trop de mots, # au plus.',
    'You may not read …': 'Vous ne pouvez pas lire …',
    'There is no room for …: too many patterns are wanted here':
      'Ce serveur n’a plus de place pour …. Réessayez plus tard.',
    'Too many patterns, at most #: … is not read':
      'Cela fait trop de motifs, # au plus : … est laissé de côté.',
  } satisfies Refusals),
  topics: 'Sujets',
  topicsHint:
    '* est un mot, # à la fin un nombre quelconque : org.example.*.talk.#. Une espace en sépare plusieurs ; vide, ce sont tous les sujets.',
  show: 'Afficher',
  served: (patterns) => `Vous pouvez en lire : ${inFrench.list(patterns)}`,
  search: 'Chercher dans ce qui est affiché',
  pause: 'Suspendre',
  goOn: 'Reprendre',
  paused: (waiting) =>
    waiting === 0
      ? 'Suspendu'
      : `Suspendu : ${inFrench.plural(waiting, '# nouveau message attend', '# nouveaux messages attendent')}`,
  readAloud: 'Lire les nouveaux messages',
  counted: (count, perSecond) =>
    `${inFrench.plural(count, '# message', '# messages')}, ${inFrench.number(perSecond)} par seconde`,
  messages: 'Messages',
  time: 'Heure',
  topic: 'Sujet',
  message: 'Message',
  nothingYet: 'Rien n’est encore venu. Les nouveaux messages apparaissent ici tout seuls.',
  nothingFound: 'Rien de ce qui est ici ne contient ces mots.',
  gap: 'Des messages manquent ici : ils ont été perdus avec une connexion.',
  newOnes: (count) => inFrench.plural(count, '# nouveau message', '# nouveaux messages'),
  toEnd: 'Au message le plus récent',
  onlyThis: 'Seulement ce sujet',
}

const sv: Texts = {
  title: 'Meddelanden direkt',
  connecting: 'Ansluter …',
  connected: 'Ansluten',
  connectedByEvents: 'Ansluten, utan websocket',
  lost: 'Anslutningen bröts. Ett nytt försök görs av sig självt.',
  tryNow: 'Försök nu',
  sourceUp: 'Meddelandebussen svarar',
  sourceDown: 'Meddelandebussen svarar inte: inget nytt kommer förrän den gör det',
  endings: {
    token: 'Sidan är för den som har en åtkomstlänk. Be om en där du fick adressen.',
    expired: 'Din åtkomstlänk har gått ut. Be om en ny där du fick den.',
    patterns: 'Inget kommer förrän ämnena har ändrats.',
  },
  originRefused: originRefusedIn('sv', '-topic-origin'),
  refusal: patternRefusals('sv', {
    'Invalid pattern …: a word is empty': '…: det saknas ett ord mellan två punkter.',
    'Invalid pattern …: # is for its end': '…: # står bara i slutet.',
    'Invalid pattern …: > is for its end': '…: > står bara i slutet.',
    'Invalid pattern …: * is a whole word; a beginning goes into prefixes': '…: * står för ett helt ord.',
    'Invalid prefix …: it is plain text, without *': '…: ett prefix är vanlig text, utan *.',
    "Invalid pattern …: MQTT's wildcards do not work here; a beginning goes into prefixes":
      '…: jokertecknen i MQTT fungerar inte här. Skriv hur ämnena börjar, till exempel prefix:home/',
    'Invalid pattern …: it has more than # bytes': '…: mönstret är för långt.',
    'Invalid pattern …: it has more than # words': '…: mönstret har för många ord, högst #.',
    'You may not read …': 'Du får inte läsa …',
    'There is no room for …: too many patterns are wanted here':
      'Servern har inte plats för … just nu. Försök igen senare.',
    'Too many patterns, at most #: … is not read': 'Det är för många mönster, högst #: … utelämnas.',
  } satisfies Refusals),
  topics: 'Ämnen',
  topicsHint:
    '* är ett ord, # i slutet hur många som helst: org.example.*.talk.#. Skilj flera åt med blanksteg; tomt betyder alla.',
  show: 'Visa',
  served: (patterns) => `Av dessa får du läsa: ${inSwedish.list(patterns)}`,
  search: 'Sök i det som visas',
  pause: 'Pausa',
  goOn: 'Fortsätt',
  paused: (waiting) =>
    waiting === 0
      ? 'Pausad'
      : `Pausad: ${inSwedish.plural(waiting, '# nytt meddelande väntar', '# nya meddelanden väntar')}`,
  readAloud: 'Läs upp nya meddelanden',
  counted: (count, perSecond) =>
    `${inSwedish.plural(count, '# meddelande', '# meddelanden')}, ${inSwedish.number(perSecond)} per sekund`,
  messages: 'Meddelanden',
  time: 'Tid',
  topic: 'Ämne',
  message: 'Meddelande',
  nothingYet: 'Ingenting har kommit ännu. Nya meddelanden dyker upp här av sig själva.',
  nothingFound: 'Inget av det som finns här innehåller de orden.',
  gap: 'Här saknas meddelanden: de gick förlorade med en anslutning.',
  newOnes: (count) => inSwedish.plural(count, '# nytt meddelande', '# nya meddelanden'),
  toEnd: 'Till det nyaste meddelandet',
  onlyThis: 'Bara detta ämne',
}

/** Chooses the page's texts for the reader's preferred languages. */
export const textsFor = (wanted: readonly string[]) => chooseTexts<Texts>({ en, de, fr, sv }, wanted)
