import type { Sql } from 'postgres'
import type { DoorCommand } from '../door.ts'

/** Maximum number of rooms listed for a node. Short names go first, so that hashes do not crowd out numbers. */
const maxNamed = 10

type NodeRow = { number: number; name: string; since: string; rooms: string[]; count: number }

/** `plenum status`: lists the live nodes and the rooms that each owns. */
export const statusCommand: DoorCommand = {
  name: 'status',
  args: '',
  help: 'list the nodes on -bus, with their rooms',
  manual:
    'Lists the nodes that serve together (-bus), each with its number, name, start time and the rooms that it owns. A process without -bus is not listed.',
  async run(sql: Sql) {
    const nodes = await sql<NodeRow[]>`
      select n.number, n.name, to_char(n.started_at, 'YYYY-MM-DD HH24:MI') since,
        coalesce((array_agg(r.name order by length(r.name), r.name) filter (where r.name is not null))[:${maxNamed}::int], '{}') rooms,
        count(r.name)::int count
      from plenum.node n left join plenum.room r on r.node = n.number
      where plenum.node_lives(n.number) group by n.number order by n.number`
    const lines = nodes.map(({ number, name, since, rooms, count }) => {
      const more = count > rooms.length ? `, and ${count - rooms.length} more` : ''
      return `node ${number}  ${name}  since ${since}  ${count === 0 ? 'no rooms' : `${rooms.join(', ')}${more}`}`
    })
    const none = 'no process serves with -bus: "plenum health" asks the one that serves alone'
    return { text: lines.length > 0 ? lines.join('\n') : none, ok: true }
  },
}
