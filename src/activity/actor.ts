/**
 * A `chair` is a member who acts with their own link, as the person in charge or the secretary. `id` is that member's,
 * or that of the organiser who acts or has made the token. Older entries may lack it.
 */
export type ActivityActor = Readonly<{
  type: 'organiser' | 'chair' | 'command' | 'siteImport' | 'token' | 'visitor'
  name: string
  id?: number
}>

/** A token acts under a name that says who made it. Its own name has no brackets, so the maker's can be read back. */
export const tokenActorName = (maker: string, token: string): string => `${maker} (API token ${token})`

/** The name of the organiser who answers for an act, or null. */
export function answeringName({ type, name }: ActivityActor): string | null {
  if (type === 'token') return /^(.*) \(API token [^()]+\)$/s.exec(name)?.[1] ?? null
  return type === 'organiser' ? name : null
}

/** The name counts too, as an organiser who is removed and added again gets a new id. */
export function answersFor(organiser: { id: number; name: string | null }, actor: ActivityActor): boolean {
  const name = answeringName(actor)
  return name !== null && (actor.id === organiser.id || name === organiser.name)
}
