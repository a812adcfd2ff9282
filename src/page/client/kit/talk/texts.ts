import english from '../../../../texts/en/talk.json' with { type: 'json' }
import { catalogue } from '../texts.ts'

/** The words of the pages with a talk: connection, log, composer and pending messages. */
export const t = catalogue(english)
