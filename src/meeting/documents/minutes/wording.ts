import { catalogue } from '../../../texts/catalogue.ts'
import english from '../../../texts/en/minutes.json' with { type: 'json' }
import type { Texts } from '../../../texts/texts.ts'
import type { Held } from '../../parts/details/data.ts'
import type { Times } from './times.ts'

export const minutesTexts = catalogue('minutes', english)

export type MinutesTexts = Texts<typeof english>

/** How one set of minutes is put into one language. For outsiders, no note names a voter or gives an officer's reason. */
export type Wording = Readonly<{ t: MinutesTexts; times: Times; venue: Held; isForOutsiders?: boolean }>

export { reasonTexts } from '../../voting/reason-texts.ts'
