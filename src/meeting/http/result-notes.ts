import { decisionsOf } from '../documents/decision/decision.ts'
import { printedFacts } from '../minutes/printed.ts'
import { threadedOnMinutes } from './minutes-job.ts'
import { keyRoute } from './route.ts'

const readResultNotes = threadedOnMinutes('readResultNotes', ({ minutes, words }) =>
  decisionsOf(printedFacts(minutes), words.language, 'member')
    .map(({ name, warnings, actRemarks = [] }) => ({ name, warnings, remark: actRemarks.join(' ') }))
    .filter(({ warnings, remark }) => warnings.length > 0 || remark !== ''),
)

/** The list of decisions has them only after the announcement, so they are read from the minutes or their draft. */
export const resultNotesRoute = keyRoute({
  method: 'GET',
  path: 'minutes.warnings',
  summary: 'Lists the notes that members get with the decisions, also before a result is announced.',
  allows: ['actingOrganiser'],
  unknown: 'There are no minutes here',
  forbidden: () => 'Only organisers may read this',
  handle: (request) => readResultNotes(request, request.caller.meeting),
})
