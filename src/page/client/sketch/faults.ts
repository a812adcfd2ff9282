import { explainer } from '../kit/door-errors.ts'
import { t } from './texts.ts'

/** Server errors for requests that this page never sends (src/document/protocol.ts). */
const technical = [
  'the message is shorter than its fields',
  'a message began before the last one had ended',
  'a continuation of no message',
  'a frame has two bytes at least',
  'the first message has to be init',
  'protocol versions 2 and 3 are understood',
  'an id has # to # bytes in version #',
  'an id is UTF-8 without NUL',
  'the document is open already',
  'a message of an unknown type',
  'already exists',
]

/** Translates an error of the server (src/document/). */
export const explain = explainer(
  t,
  {
    'does not exist': 'errors.missing',
    'invalid offset': 'errors.changed',
    'access denied': 'errors.denied',
    'The database refuses this document: please tell the organisers': 'errors.database',
    'the server is too busy': 'errors.serverBusy',
    'the document is too busy': 'errors.busy',
    'no init message came in time': 'errors.slow',
    'a message was not complete in time': 'errors.slow',
    'too much came before the document was open': 'errors.behind',
    'too much is unanswered': 'errors.behind',
    'a message of more than # bytes is not taken': 'errors.stepTooLarge',
    'a document of more than # bytes is not taken': 'errors.tooLarge',
    'documents that were made without a token or JWT have # bytes at most in all: no more is taken':
      'errors.noRoom',
  },
  technical,
)

/** Whether an error concerns a single step, so that others can still be stored. */
export const concernsStep = (text: string): boolean => text.startsWith('a message of more than ')
