import { catalogue } from '../../../texts/catalogue.ts'
import english from '../../../texts/en/minutes.json' with { type: 'json' }
import type { Texts } from '../../../texts/texts.ts'
import type { Times } from './times.ts'

export const minutesTexts = catalogue('minutes', english)

export type MinutesTexts = Texts<typeof english>

/** How one set of minutes is put into one language. */
export type Wording = Readonly<{ t: MinutesTexts; times: Times }>

export { reasonTexts } from '../../voting/reason-texts.ts'
