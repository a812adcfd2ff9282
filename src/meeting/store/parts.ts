import type { ISql, PendingQuery, Row, TransactionSql } from 'postgres'
import { agendaStore } from '../parts/agenda/store.ts'
import { visitorsStore } from '../parts/visitors/store.ts'
import { boothStore } from '../parts/booth/store.ts'
import { detailsStore } from '../parts/details/store.ts'
import { displacedStore } from '../parts/displaced/store.ts'
import { floorStore } from '../parts/floor/store.ts'
import { guestsStore } from '../parts/guests/store.ts'
import { lobbyStore } from './lobby.ts'
import { timedNoteStore } from '../parts/timed-notes/store.ts'
import { declaredStore } from '../parts/declared/store.ts'
import { minutesStore } from '../minutes/store.ts'
import type { PartName, PartTypes, PartWrites } from '../model/parts.ts'
import { officeStore } from '../parts/office/store.ts'
import { linkLogStore } from './link-log.ts'
import type { PartStore } from './part-store.ts'
import { sittingsStore } from '../parts/sittings/store.ts'
import { hallStore } from '../parts/hall/store.ts'

const stores: { readonly [Name in PartName]: PartStore<Name> } = {
  office: officeStore,
  hall: hallStore,
  displaced: displacedStore,
  visitors: visitorsStore,
  booth: boothStore,
  agenda: agendaStore,
  declared: declaredStore,
  floor: floorStore,
  timedNotes: timedNoteStore,
  guests: guestsStore,
  minutes: minutesStore,
  lobby: lobbyStore,
  details: detailsStore,
  linkLog: linkLogStore,
  sittings: sittingsStore,
}
const names = Object.keys(stores) as PartName[]

/** SQL for all parts of meeting `m`, as one JSON object. */
export const storedParts = (sql: ISql): PendingQuery<Row[]> => {
  const fields = names.map((name) => sql`${name}::text, ${stores[name].stored(sql)}`)
  return sql`json_build_object(${fields.reduce((all, one) => sql`${all}, ${one}`)})`
}

export async function writeParts(tx: TransactionSql, meeting: number, writes: PartWrites): Promise<void> {
  for (const name of names) await writePart(tx, meeting, name, writes[name])
}

async function writePart<Name extends PartName>(
  tx: TransactionSql,
  meeting: number,
  name: Name,
  writes: readonly PartTypes[Name]['write'][] = [],
): Promise<void> {
  for (const write of writes) await stores[name].write(tx, meeting, write)
}
