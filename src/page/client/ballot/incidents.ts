import type { Incident } from '../../../meeting/incidents/kinds.ts'
import { incidentAdvice, incidentText, type IncidentWording } from '../../../meeting/incidents/words.ts'
import english from '../../../texts/en/incidents.json' with { type: 'json' }
import { readersTag } from '../kit/language.ts'
import { catalogue } from '../kit/texts.ts'

const t = catalogue(english)

const day = (date: string): string =>
  new Date(date).toLocaleDateString(readersTag(), {
    day: 'numeric',
    month: 'long',
    year: 'numeric',
    timeZone: 'UTC',
  })

/** What happened. With a `reader`, also what they should do about it. */
export function incidentWords(
  incident: Incident,
  times: Pick<IncidentWording, 'time' | 'end'>,
  reader?: 'member' | 'officer',
): string {
  const wording = { ...times, t, day }
  return `${incidentText(incident, wording)} ${reader ? incidentAdvice(incident, reader, wording) : ''}`.trim()
}
