import type english from '../../../texts/en/minutes.json'
import type { Texts } from '../../../texts/texts.ts'
import type { Times } from './times.ts'

export type MinutesTexts = Texts<typeof english>

/** How one set of minutes is put into one language. */
export type Wording = Readonly<{ t: MinutesTexts; times: Times }>

export { reasonTexts } from '../../voting/reason-texts.ts'
