import type { Draft } from '../../live/protocol.ts'

/** The offices of the meeting itself. Those of the association, such as its chair, give no role here. */
const words = {
  chair:
    /chair\w* (of|for) the meeting|meeting(’s|'s)? chair|(versammlungs|sitzungs|tagungs)leit|présiden\S* de (la )?séance|mötesordförande|ordförande för \S*(mötet|stämman)|presiden\S* de la (mesa|asamblea)/i,
  secretary:
    /secretary (of|for) the meeting|meeting(’s|'s)? secretary|minute.?taker|protokoll(führ|ant)|secrétaire de (la )?séance|mötessekreterare|sekreterare för \S*(mötet|stämman)|secretar\S* de (la mesa|la asamblea|actas)/i,
}

/** The role that an election with this title gives, if it names exactly one. */
export function officeIn(title: string): Draft['office'] {
  const [office, other] = (['chair', 'secretary'] as const).filter((role) => words[role].test(title))
  return other ? undefined : office
}
