import { explainer } from '../kit/door-errors.ts'
import { t } from './texts.ts'

/** Server errors for requests that this page never sends (src/presence/protocol.ts). */
const technical: readonly string[] = [
  'Invalid or no type',
  'Unknown command',
  'Already welcome',
  ...['token', 'client', 'domestic', 'resume', 'sdp', 'ice', 'query', 'body'].map(
    (name) => `Invalid ${name}`,
  ),
  ...['query', 'token', 'to', 'method', 'url', 'n'].map((name) => `Invalid or no ${name}`),
  'Query too long, at most # bytes',
  'Too many values, at most #',
  'A peer message has exactly one of sdp, ice, bye',
  'sdp too long',
  'ice too long',
  'This link is not yours',
  'This token is of somebody else, or not good',
  'The key of this token cannot be had',
]

/** Translates an error of the server. */
export const explain = explainer(
  t,
  {
    DENIED: 'errors.denied',
    FORBIDDEN: 'errors.forbidden',
    OFFLINE: 'errors.offline',
    LIMIT: 'errors.tooManyLinks',
    UNAVAILABLE: 'errors.unavailable',
    'You may not watch this user': 'errors.notWatched',
    'Too many users, at most #': 'errors.tooManyPeople',
    'Invalid or no users': 'errors.badName',
    'The database does not answer': 'errors.database',
  },
  technical,
)
