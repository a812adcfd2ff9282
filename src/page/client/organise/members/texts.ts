import english from '../../../../texts/en/members.json' with { type: 'json' }
import { catalogue } from '../../kit/texts.ts'
import { explain, Refused } from '../api.ts'
import { ListError } from '../../../../association/list/remark.ts'

export const t = catalogue(english)

/** Words what is wrong with a list, be it found here or by the server. */
export function explainList(error: unknown): string {
  if (error instanceof ListError) return t(error.remark.code, error.remark.values)
  return error instanceof Refused && t.has(error.code) ? t(error.code, error.values) : explain(error, t)
}
