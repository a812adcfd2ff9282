import { explainer } from '../kit/door-errors.ts'
import { t } from './texts.ts'

/** Server errors for requests that this page never sends (src/chat/query.ts). */
const technical = [
  'Invalid after, a whole number is expected',
  'Invalid limit, a whole number is expected',
  'Invalid since, an ISO 8601 time is expected',
  'Invalid ids, 0 or 1 is expected',
]

/** Translates an error of the server (src/chat/protocol.ts). */
export const explain = explainer(
  t,
  {
    'The message is empty': 'errors.empty',
    'The chat is very busy, please try again': 'errors.busy',
    'The database is not available: the message may not have been stored': 'errors.notStored',
  },
  technical,
)
