// Records the acts and incidents that an officer's command has brought along.

import type { ISql } from 'postgres'
import type { Happening } from '../incidents/kinds.ts'
import { readIncidents, recordIncident } from '../incidents/store.ts'
import type { FoundAct } from '../minutes/acts/data.ts'
import type { MemberId } from '../model/member.ts'
import type { Write } from '../model/writes.ts'
import { isOnlyTyped } from '../parts/agenda/act-store.ts'
import { hasShares } from '../parts/shares/store.ts'
import { readAssociationLanguage } from '../../secretariat/activity/field-words.ts'
import { incidentTextsIn } from './sent/put-differences.ts'

/** Entering shares for the first time, and mending a slip in the list of candidates, take nothing from anybody. */
async function isPlanning(tx: ISql, meeting: number, incident: Happening, write: Write): Promise<boolean> {
  if (incident.type === 'weightChanged') return !(await hasShares(tx, meeting, incident.member))
  const acts = write.parts?.agenda?.flatMap((one) => one.acts ?? [])
  if (incident.type !== 'candidacyEnded' || !acts?.some((act) => act.isPlanning)) return false
  return await isOnlyTyped(tx, meeting, incident.item, incident.name)
}

export async function recordAct(tx: ISql, meeting: number, act: FoundAct): Promise<void> {
  await tx`insert into plenum.act (meeting_id, act) values (${meeting}, ${JSON.stringify(act)}::text::jsonb)`
}

/** Call it before the write itself is stored. */
export async function recordOfficersActs(tx: ISql, meeting: number, write: Write): Promise<void> {
  for (const act of write.acts ?? []) await recordAct(tx, meeting, act)
  for (const incident of write.incidents ?? [])
    if (!(await isPlanning(tx, meeting, incident, write))) await recordIncident(tx, meeting, incident)
}

/** Records that the operator has lifted a ban, if the minutes would otherwise say that it stood. */
export async function recordLetBack(tx: ISql, meeting: number, member: MemberId): Promise<void> {
  const removal = (await readIncidents(tx, meeting, 'removed')).findLast((one) => one.member === member)
  if (!removal?.isFinal) return
  const by = incidentTextsIn(await readAssociationLanguage(tx))('letBack.operator')
  await recordIncident(tx, meeting, { type: 'letBack', member, name: removal.name, by })
}
