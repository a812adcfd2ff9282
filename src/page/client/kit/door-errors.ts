import english from '../../../texts/en/connection.json' with { type: 'json' }
import type { Values } from '../../../texts/texts.ts'
import type { Obstacle } from './lookout.ts'
import { catalogue } from './texts.ts'

const t = catalogue(english)

/** The errors of the database (src/db/failure.ts) and of every door. */
const common: Readonly<Record<string, keyof typeof english>> = {
  'The database refuses this: please change it, or tell the organisers': 'errors.refusedByDatabase',
  'The database lacks one of these characters: please leave it out': 'errors.lacksCharacter',
  'The database refuses this as too long: please make it shorter': 'errors.tooLongForDatabase',
  'You are sending too fast': 'errors.tooFast',
  'Message too long, at most # characters': 'errors.tooLong',
}

/** Every door's errors for requests that no page of this version sends. */
const misunderstood = [
  'Only text frames of UTF-8 are understood',
  'Invalid JSON',
  'A JSON object is expected',
  'Invalid id',
  'Invalid or no message',
]

/**
 * Returns a translator for a door whose errors are English sentences without codes. `keys` gives each sentence its message
 * in the page's catalogue; # stands for a number, and the first is the message's `n`. `technical` lists errors for requests
 * that the page never sends: it is then older or newer than the server. Unknown errors are quoted as they are.
 */
export function explainer<Key extends string>(
  say: (key: Key, values: Values) => string,
  keys: Readonly<Record<string, NoInfer<Key>>>,
  technical: readonly string[] = [],
): (said: string, values?: Values) => string {
  const known = new Map<string, (values: Values) => string>()
  for (const text of [...misunderstood, ...technical]) known.set(withoutNumbers(text), () => t('reload'))
  for (const [text, key] of Object.entries(common)) known.set(text, (values) => t(key, values))
  for (const [text, key] of Object.entries(keys)) known.set(text, (values) => say(key, values))
  return (said, values) =>
    known.get(withoutNumbers(said))?.({ n: Number(/\d+/.exec(said)?.[0]), ...values }) ??
    t('unknown', { said })
}

const withoutNumbers = (text: string): string => text.replaceAll(/\d+/g, '#')

/** The text for a page whose origin the server refuses. `flag`: the flag that lists the allowed origins. */
export const originRefused = (flag = '-origin'): string =>
  t('originRefused', { origin: location.origin, flag })

/** What keeps a page from connecting, and what to do about it. */
export const obstacleText = (obstacle: Obstacle): string =>
  obstacle === 'origin' ? originRefused() : t('socketsBlocked')
