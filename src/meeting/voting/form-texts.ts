import { catalogue } from '../../texts/catalogue.ts'
import english from '../../texts/en/form.json' with { type: 'json' }

/** The words of a form for votes in advance. */
export const formTextsIn = catalogue('form', english)
