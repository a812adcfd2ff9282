import type { Rejection } from '../../../hub/rejection.ts'
import type { Attendee, Meeting } from '../../model/view.ts'
import { hasOffice } from '../office/data.ts'
import { handInWords } from './data.ts'
import { refuse } from '../../model/rejections.ts'

const silent = refuse('silence')

/**
 * Why somebody may not write this line; null if they may. Some rules limit an open meeting to lines of the speaker,
 * chairs and secretaries, and to requests for the floor.
 */
export function silenceOf(
  { assembly, state }: Pick<Meeting, 'assembly' | 'state'>,
  { id, admin }: Pick<Attendee, 'id' | 'admin'>,
  text: string,
): Rejection | null {
  if (state !== 'open' || assembly?.rules.floor?.mode !== 'called' || admin) return null
  const { floor, office } = assembly.parts
  return hasOffice(office, id, 'secretary') || floor.speech?.request.user === id || handInWords.test(text)
    ? null
    : silent
}
