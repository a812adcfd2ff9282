import { meetingLines } from '../../../meeting/record/lines/meeting.ts'
import { translator } from '../../../meeting/record/system-lines.ts'
import { assemblyPart } from './assembly/load.ts'

const ofMeeting = translator(meetingLines)

/**
 * Translates a system line (see `translator`), or returns null to show it unchanged. The translations for assemblies
 * come with the assembly module.
 */
export const translated = (text: string): string[] | null =>
  (assemblyPart()?.translate ?? ofMeeting)(text, document.documentElement.lang)
