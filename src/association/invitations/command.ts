import { isMeetingId, UsageError } from '../../config/flag.ts'
import { commandLine } from '../../secretariat/activity/record.ts'
import { performAct } from '../activity/tell.ts'
import { onOwnDatabase } from '../own-command.ts'
import { baseUrl } from '../settings.ts'
import { exportLinks, linkTable } from './links.ts'
import { readNotice } from './notice.ts'

export const linksCommand = onOwnDatabase<number>({
  name: 'links',
  args: 'MEETING',
  help: "print the members' links as CSV, for a mail merge",
  manual:
    "Prints CSV with the columns number, name, email and link, for everybody who is invited to the meeting. Whoever has a member's link can vote for them, so the export is logged, and is in the minutes. It is refused if the association has chosen that links are only mailed.",
  parse([id = '', ...rest]) {
    if (!isMeetingId(id) || rest.length > 0) throw new UsageError('links takes MEETING (its id)')
    return Number(id)
  },
  async run(sql, meeting, { config }) {
    await readNotice(sql, meeting)
    const base = await baseUrl(sql, config)
    const links = await sql.begin((tx) =>
      performAct(tx, { actor: commandLine, act: 'linksExported', meeting }, () =>
        exportLinks(tx, 'exported', { meeting, whom: 'all', organiser: null }),
      ),
    )
    const table = [...linkTable(links, base, meeting)].join('')
    return { text: table.replaceAll('\r\n', '\n').trimEnd(), ok: true }
  },
})
