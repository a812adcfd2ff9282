import { explainer } from '../kit/door-errors.ts'
import { t } from './texts.ts'

/** The server's errors (src/topic/pattern.ts and grants.ts); … stands for the pattern. */
const known = explainer(t, {
  'Invalid pattern …: a word is empty': 'errors.emptyWord',
  'Invalid pattern …: # is for its end': 'errors.hashAtEnd',
  'Invalid pattern …: > is for its end': 'errors.angleAtEnd',
  'Invalid pattern …: * is a whole word; a beginning goes into prefixes': 'errors.starIsWord',
  'Invalid prefix …: it is plain text, without *': 'errors.plainPrefix',
  "Invalid pattern …: MQTT's wildcards do not work here; a beginning goes into prefixes": 'errors.mqtt',
  'Invalid pattern …: it has more than # bytes': 'errors.tooLong',
  'Invalid pattern …: it has more than # words': 'errors.tooManyWords',
  'You may not read …': 'errors.denied',
  'There is no room for …: too many patterns are wanted here': 'errors.noRoom',
  'Too many patterns, at most #: … is not read': 'errors.tooMany',
})

/** Translates an error of the server. */
export function explain(said: string): string {
  const [quoted] = /"(?:[^"\\]|\\.)*"/.exec(said) ?? []
  if (quoted === undefined) return known(said)
  const pattern = String(JSON.parse(quoted))
  const bare = said.replace(quoted, () => '…')
  // An unknown error is quoted, and has the sign still in it.
  return known(bare, { pattern }).replace(bare, () => said)
}
