import english from '../../../../texts/en/rulings.json' with { type: 'json' }
import { catalogue } from '../../kit/texts.ts'
import { refusalText } from '../../live/refusals.ts'
import type { Refusal } from '../../live/state.ts'

const t = catalogue(english)

/** Like `refusalText`, with the refusals that an assembly's officers get. Members do not load their words beforehand. */
export function deskRefusalText(refusal: Partial<Refusal>): string {
  const { code = '', values } = refusal
  return t.has(code) ? t(code, values) : refusalText(refusal)
}
