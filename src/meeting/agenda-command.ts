import { readFile } from 'node:fs/promises'
import type { Sql } from 'postgres'
import { UsageError } from '../config/flag.ts'
import { printable } from '../edge/printable.ts'
import type { DoorCommand, Outcome } from '../hub/door.ts'
import { isRejection } from '../hub/rejection.ts'
import { readFields } from '../hub/json.ts'
import { addItem, type Agenda, difference } from './agenda/items.ts'
import { itemsFrom } from './agenda/markdown.ts'
import { ItemFields } from './agenda/protocol.ts'
import { agendaStore } from './agenda/store.ts'
import { findMeeting } from './operate.ts'
import { readAssembly } from './store/assembly.ts'

type Asked = { meeting: number; file: string }

const failed = (text: string): Outcome => ({ text, ok: false })

async function run(sql: Sql, { meeting, file }: Asked): Promise<Outcome> {
  let markdown: string
  try {
    markdown = await readFile(file, 'utf8')
  } catch (error) {
    return failed(`${printable(file)} cannot be read: ${error instanceof Error ? error.message : ''}`)
  }
  const found = await findMeeting(sql, meeting)
  if (!found) return failed(`there is no meeting ${meeting} on the web: "plenum meetings" lists them`)
  if (found.state !== 'pending')
    return failed(`meeting ${meeting} has been opened: its agenda is changed on its page`)
  return await sql.begin(async (tx): Promise<Outcome> => {
    // The lock makes the meeting's server write after this transaction, so that it sees the new items.
    await tx`select from plenum.assembly where meeting_id = ${meeting} for update`
    const assembly = await readAssembly(tx, meeting)
    if (!assembly) return failed(`meeting ${meeting} has no rules: "plenum rules" sets them`)
    const before: Agenda = assembly.parts?.agenda ?? []
    let agenda = before
    for (const item of itemsFrom(markdown)) {
      const fields = readFields(ItemFields, item)
      const added = isRejection(fields) ? fields : addItem(agenda, fields, null, false)
      if (isRejection(added)) return failed(`${printable(item.title ?? '')}: ${added.text}`)
      agenda = added
    }
    const changed = difference(before, agenda)
    if (changed.items.length === 0) return failed(`${printable(file)} has no items`)
    await agendaStore.write(tx, meeting, changed)
    return { text: `items on the agenda of meeting ${meeting}: ${agenda.length}`, ok: true }
  })
}

/** Puts the headings of a file on the agenda. */
export const agendaCommand: DoorCommand<Asked> = {
  name: 'agenda',
  args: 'MEETING FILE',
  help: 'put the headings of a Markdown file on the agenda',
  manual:
    "Adds an item to a meeting's agenda for each heading of a Markdown file, with the content under the heading as its text; a single first-level heading is taken as the page's title. The meeting must have rules and must not be open yet. A running server picks up the items within seconds.",
  parse([meeting = '', file, ...rest]) {
    if (!/^[1-9]\d{0,14}$/.test(meeting) || !file || rest.length > 0)
      throw new UsageError('agenda takes MEETING (its id) and a Markdown file')
    return { meeting: Number(meeting), file }
  },
  run,
}
