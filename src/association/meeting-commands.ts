import type { ISql } from 'postgres'
import * as v from 'valibot'
import { handToClock } from '../meeting/api.ts'
import { isMeetingId, UsageError } from '../config/flag.ts'
import { printable } from '../edge/text/printable.ts'
import { commandLine } from '../secretariat/activity/record.ts'
import { performAct } from './activity/tell.ts'
import type { Person } from './data.ts'
import { eraseMeeting } from './erase.ts'
import { createMeeting, isWallTime, PlanFields, readMeeting } from './meetings.ts'
import { type AssociationCommand, onOwnDatabase, sayRefusal } from './own-command.ts'
import { Refusal } from './refusal.ts'
import { isSameName, plain } from '../edge/text/search-text.ts'

const describe = ({ name, number }: Person): string =>
  `${printable(name)}${number === null ? '' : ` (number ${printable(number)})`}`

/** Finds a member by number, or else by name, in which case, accents and the order of words may differ. */
async function findMember(sql: ISql, given: string): Promise<Person> {
  const people = await sql<Person[]>`
    select user_id id, fullname as name, number from membership_member join plenum.member on member_id = user_id`
  const ways = [
    ({ number }: Person) => number === given,
    ({ name }: Person) => name === given,
    ({ name }: Person) => plain(name) === plain(given),
    ({ name }: Person) => isSameName(name, given),
  ]
  for (const fits of ways) {
    const [one, ...others] = people.filter(fits)
    if (one && others.length === 0) return one
    if (one) {
      const all = [one, ...others.slice(0, 9)].map(describe).join(', ')
      throw new Refusal(409, 'several', `several members have this name: ${all}. Give the member number`)
    }
  }
  throw new Refusal(
    404,
    'noMember',
    `no member has the name or number ${printable(given)}: "plenum members" lists them`,
  )
}

function readTime(time: string, name: string): string {
  const read = time.replace(' ', 'T').replace(/(T\d\d:\d\d):00$/, '$1')
  if (isWallTime(read)) return read
  throw new UsageError(
    `schedule takes ${name} as 2027-03-14T19:00, without a zone; ${printable(time)} is no such time`,
  )
}

type Scheduled = { title: string; when: string; until: string | null; chair: string }

export const scheduleCommand = onOwnDatabase<Scheduled>({
  name: 'schedule',
  args: 'TITLE WHEN CHAIR',
  help: 'make a meeting, or a vote (-until)',
  manual:
    "Makes an assembly of all members, and gives each a link. WHEN is a time such as 2027-03-14T19:00, in the association's zone, or else that of -timezone or the database. CHAIR is a member's number or name. With -until WHEN it makes a vote without a meeting, which the clock opens at the first time, if it has a question by then, and ends at the second. The last line that it prints is the meeting's id.",
  flags: {
    until: {
      value: 'WHEN',
      default: '',
      takes: 'a time such as 2027-03-28T19:00',
      help: 'the end of a vote without a meeting',
      parse: (text: string) => text,
    },
  },
  parse([name, time = '', ...words], flags) {
    const title = v.safeParse(PlanFields.entries.title, name)
    const chair = words.join(' ').trim()
    if (chair === '')
      throw new UsageError('schedule takes TITLE (in quotes), WHEN and CHAIR (a name or a member number)')
    if (!title.success) throw new UsageError('schedule takes a TITLE of 1 to 100 characters')
    const until = flags['until'] ? readTime(flags['until'] as string, '-until') : null
    return { title: title.output, when: readTime(time, 'WHEN'), until, chair }
  },
  run: (sql, { title, when, until, chair: given }) =>
    sql.begin(async (tx) => {
      const chair = await findMember(tx, given)
      const [{ zone }] = await tx<[{ zone: string }]>`
        select coalesce(zone, current_setting('timezone')) zone from plenum.association`
      const plan = { title, when, until, zone, place: '', call: '', chairs: [chair.id], members: null }
      const { id, invited } = await readMeeting(
        tx,
        await performAct(tx, { actor: commandLine, act: 'meetingAdded' }, () =>
          createMeeting(tx, plan, null),
        ),
      )
      if (until !== null) await handToClock(tx, id)
      const [begins, ends] = [when, until].map((time) => time?.replace('T', ' at '))
      const times = ends ? `runs from ${begins} until ${ends}` : `is on ${begins}`
      const aside = `${printable(title)} ${times} (${zone}), chaired by ${describe(chair)}. Members with a link: ${invited}. Its id:`
      return { aside, text: String(id), ok: true }
    }),
})

export const eraseCommand: AssociationCommand<number> = {
  name: 'erase',
  args: 'MEETING',
  help: 'remove all that Plenum holds about a meeting',
  manual:
    "Removes all that Plenum holds about a meeting, for good: transcript, attendance, votes, papers, links and minutes. Minutes that were downloaded stay valid. A meeting that is open is refused. On a site's database it takes a meeting that the site has deleted.",
  parse([id = '', ...rest]) {
    if (!isMeetingId(id) || rest.length > 0) throw new UsageError('erase takes MEETING (its id)')
    return Number(id)
  },
  run: (sql, id) =>
    sql
      .begin((tx) =>
        performAct(tx, { actor: commandLine, act: 'meetingErased', meeting: id }, () => eraseMeeting(tx, id)),
      )
      .then(() => ({ text: `meeting ${id} is erased`, ok: true }), sayRefusal),
}
