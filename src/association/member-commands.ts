import type { Sql } from 'postgres'
import { commandLine, recordReading } from '../secretariat/activity/record.ts'
import { describeError } from '../db/pool.ts'
import { onOwnDatabase } from './own-command.ts'
import { readSettings } from './settings.ts'
import { todayIn } from './list/dates.ts'
import { readMembers } from './members/store.ts'
import { memberTable } from './members/table.ts'

/** A replica, or a role that may only read, still gives the list. Returns a warning if the export cannot be logged. */
async function logExport(sql: Sql): Promise<string> {
  try {
    await sql.begin((tx) => recordReading(tx, { actor: commandLine, act: 'membersExported' }))
    return ''
  } catch (error) {
    return `this export is not in the organisers' log: ${describeError(error)}`
  }
}

export const membersCommand = onOwnDatabase({
  name: 'members',
  args: '',
  help: 'print the members as CSV',
  manual:
    'Prints the members as CSV, with the columns number, name, email, entitled (true or false), left (the last day of the membership), weight if any is not 1, and born, street, postcode, town and country if any member has one of these, and former (true for who is not invited) if somebody without a vote has no last day in the past. The last columns are joined, groups and account, each if any member has it. Text that a spreadsheet would take for a formula gets an apostrophe in front.',
  async run(sql) {
    const table = memberTable(await readMembers(sql), todayIn((await readSettings(sql)).zone))
    return { text: table.replaceAll('\r\n', '\n').trimEnd(), ok: true, aside: await logExport(sql) }
  },
})
