import type { Draft } from '../../live/protocol.ts'
import type { Role } from '../../../../meeting/parts/office/data.ts'

/** The offices of the meeting itself. Those of the association, such as its chair, give no role here. */
const words = {
  chair:
    /chair\w* (of|for) the meeting|meeting(’s|'s)? chair|(versammlungs|sitzungs|tagungs)leit|présiden\S* de (la )?séance|mötesordförande|ordförande för \S*(mötet|stämman)|presiden\S* de la (mesa|asamblea)/i,
  secretary:
    /secretary (of|for) the meeting|meeting(’s|'s)? secretary|minute.?taker|protokoll(führ|ant)|secrétaire de (la )?séance|mötessekreterare|sekreterare för \S*(mötet|stämman)|secretar\S* de (la mesa|la asamblea|actas)/i,
  teller:
    /\btellers?\b|returning officer|scrutineer|wahlleit|stimm(en)?zähl|zählkommission|scrutat(eur|rice)|rösträknare|escrutador/i,
  checker:
    /minutes? checker|check(ers? of)? the minutes|protokollprüf|vérificat\S* du procès-verbal|justerare|justerings(m[aä]n|person)|(interventor|revisor)\S* del acta/i,
}

/** In a title that joins two offices, "of the meeting" stands only once. */
const anyChair = /chair|leit(er|ung)|vorsitz|pr[eé]siden|ordförande/i
const anySecretary = /secr[eé]ta|sekreter|minute.?taker|protokoll|schriftführ/i

/** A deputy would take the role from its holder. */
const deputy = /deputy|\bvice|stellv|adjoint|suppl[ée]ant|suplente|ersättare/i

export const officeOf = (roles: Role[]): Draft['office'] => (roles.length > 1 ? roles : roles[0])

/** "Secretary" under "Election of the chair and the secretary of the meeting" is that of the meeting. */
export function officeUnder(heading: string, title: string): Draft['office'] {
  const isOfMeeting = words.chair.test(heading) || words.secretary.test(heading)
  const [isChair, isSecretary] = [anyChair.test(title), anySecretary.test(title)]
  if (!isOfMeeting || isChair === isSecretary || deputy.test(title)) return undefined
  if (isChair) return anyChair.test(heading) ? 'chair' : undefined
  return anySecretary.test(heading) ? 'secretary' : undefined
}

/** The roles that an election with this title gives. A chair or secretary beside another role means several elections. */
export function officeIn(title: string): Draft['office'] {
  const roles = (['chair', 'secretary', 'teller', 'checker'] as const).filter((role) =>
    words[role].test(title),
  )
  const namesBoth = anyChair.test(title) && anySecretary.test(title)
  const isSeveral =
    (roles.length > 1 || namesBoth) && (roles.includes('chair') || roles.includes('secretary'))
  return isSeveral || deputy.test(title) ? undefined : officeOf(roles)
}
