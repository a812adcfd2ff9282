import { translator } from '../system-lines.ts'
import { agendaLines } from './agenda.ts'
import { assemblyLines, assemblyPhrases } from './assembly.ts'
import { electionLines, electionPhrases } from './election.ts'
import { floorLines } from './floor.ts'
import { meetingLines } from './meeting.ts'

/** All system lines. The meeting page bundles only those that it needs. */
export const allLines = {
  ...meetingLines,
  ...assemblyLines,
  ...agendaLines,
  ...floorLines,
  ...electionLines,
}

export const allPhrases = { ...assemblyPhrases, ...electionPhrases }

export const translate = translator(allLines, allPhrases)
