import { speak } from './language.ts'

type Language = 'en' | 'de' | 'fr' | 'sv'

/** Maps server errors to texts for the reader. # stands for each number, and any number matches any other. */
export type RefusalTexts = Readonly<Record<string, string>>

/** The errors shared by all pages that write: the database's (src/db/failure.ts) and those of every door. */
const common = {
  en: {
    'The database refuses this: please change it, or tell the organisers':
      'The database refuses this: please change it, or tell the organisers.',
    'The database lacks one of these characters: please leave it out':
      'The database lacks one of these characters: please leave it out.',
    'The database refuses this as too long: please make it shorter':
      'The database refuses this as too long: please make it shorter.',
    'You are sending too fast': 'You are sending too fast: wait a moment.',
    'Message too long, at most # characters':
      'Message too long, at most # characters: please make it shorter.',
  },
  de: {
    'The database refuses this: please change it, or tell the organisers':
      'Die Datenbank nimmt das nicht an: Bitte ändern Sie es, oder sagen Sie es den Veranstaltern.',
    'The database lacks one of these characters: please leave it out':
      'Eines dieser Zeichen kennt die Datenbank nicht: Bitte lassen Sie es weg.',
    'The database refuses this as too long: please make it shorter':
      'Das ist der Datenbank zu lang: Bitte kürzen Sie es.',
    'You are sending too fast': 'Sie senden zu schnell: Warten Sie einen Moment.',
    'Message too long, at most # characters':
      'Die Nachricht ist zu lang: höchstens # Zeichen. Bitte kürzen Sie sie.',
  },
  fr: {
    'The database refuses this: please change it, or tell the organisers':
      'La base de données refuse ceci : modifiez-le, ou prévenez les organisateurs.',
    'The database lacks one of these characters: please leave it out':
      'La base de données ne connaît pas l’un de ces caractères : retirez-le.',
    'The database refuses this as too long: please make it shorter':
      'La base de données trouve ceci trop long : raccourcissez-le.',
    'You are sending too fast': 'Vous envoyez trop vite : attendez un instant.',
    'Message too long, at most # characters':
      'Le message est trop long : # caractères au plus. Raccourcissez-le.',
  },
  sv: {
    'The database refuses this: please change it, or tell the organisers':
      'Databasen tar inte emot detta: ändra det, eller säg till arrangörerna.',
    'The database lacks one of these characters: please leave it out':
      'Databasen saknar ett av tecknen: ta bort det.',
    'The database refuses this as too long: please make it shorter':
      'Detta är för långt för databasen: gör det kortare.',
    'You are sending too fast': 'Du skickar för fort: vänta ett ögonblick.',
    'Message too long, at most # characters': 'Meddelandet är för långt: högst # tecken. Gör det kortare.',
  },
} as const satisfies Record<Language, RefusalTexts>

/** Every door's errors for requests that no page of this version sends. */
const misunderstood = [
  'Only text frames of UTF-8 are understood',
  'Invalid JSON',
  'A JSON object is expected',
  'Invalid id',
  'Invalid or no message',
] as const

/** Shown when the server does not understand a command: the page is then older or newer than the server. */
const reload: Record<Language, string> = {
  en: 'The server does not understand this page. Please load the page anew; if that does not help, tell the organisers.',
  de: 'Der Server versteht diese Seite nicht. Bitte laden Sie die Seite neu; hilft das nicht, sagen Sie es den Veranstaltern.',
  fr: 'Le serveur ne comprend pas cette page. Rechargez la page ; si cela n’aide pas, prévenez les organisateurs.',
  sv: 'Servern förstår inte sidan. Ladda om sidan; hjälper det inte, säg till arrangörerna.',
}

const unknown: Record<Language, (said: string) => string> = {
  en: (said) => `The server says: ${said}`,
  de: (said) => `Der Server sagt: ${said}`,
  fr: (said) => `Le serveur dit : ${said}`,
  sv: (said) => `Servern säger: ${said}`,
}

/**
 * Returns a translator for the server's English errors. `texts` adds the page's own to the common ones; `technical`
 * lists errors for requests that the page never sends. Unknown errors are quoted as they are.
 */
export function refusalsIn(
  language: Language,
  texts: RefusalTexts,
  technical: readonly string[],
): (said: string) => string {
  const known = knownRefusals(language, { ...common[language], ...texts }, [...misunderstood, ...technical])
  return (said) => known(said) ?? unknown[language](said)
}

/** Translates only the refusals in `texts`, and returns null for others. A # may also stand for a name. */
export function knownRefusals(
  language: Language,
  texts: RefusalTexts,
  technical: readonly string[],
): (said: string) => string | null {
  const { number } = speak(language)
  const known = new Map<string, string>()
  for (const text of technical) known.set(withoutNumbers(text), reload[language])
  for (const [said, text] of Object.entries(texts)) known.set(withoutNumbers(said), text)
  return (said) => {
    const found = known.get(withoutNumbers(said))
    if (found === undefined) return withNames(known, said)
    const numbers = (said.match(/\d+/g) ?? []).values()
    // A # without a matching number is literal.
    return found.replaceAll('#', (sign) => {
      const { value } = numbers.next()
      return value === undefined ? sign : number(Number(value))
    })
  }
}

/** Translates an error that contains a person's name. */
function withNames(known: ReadonlyMap<string, string>, said: string): string | null {
  for (const [pattern, text] of known) {
    if (!pattern.includes('#')) continue
    const parts = pattern.split('#').map((part) => part.replaceAll(/[^\w\s]/g, String.raw`\$&`))
    const names = new RegExp(`^${parts.join('(.+)')}$`, 's').exec(said)?.slice(1).values()
    if (names) return text.replaceAll('#', (sign) => names.next().value ?? sign)
  }
  return null
}

const withoutNumbers = (text: string): string => text.replaceAll(/\d+/g, '#')
