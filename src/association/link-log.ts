import type { ISql, Sql } from 'postgres'
import { commandLine, recordReading } from '../secretariat/activity/record.ts'
import { logLinks } from '../secretariat/keys/log.ts'
import { isOwn } from './settings.ts'

/** Starts the log of a meeting that has just been made. It tells of changes, and not of how the meeting began. */
export async function beginLog(tx: ISql, meeting: number): Promise<void> {
  await tx`delete from plenum.link_log where meeting_id = ${meeting}`
  await tx`
    insert into plenum.link_log_said (meeting_id, entry_id) select ${meeting}, coalesce(max(id), 0) from plenum.link_log`
  // The choice stands in the name of who made it, and with its time.
  await tx`
    insert into plenum.link_log (action, meeting_id, organiser, done_at)
    select action, ${meeting}, organiser, done_at from plenum.link_log, plenum.association
    where mails_only and action = 'mailsOnly' order by id desc limit 1`
}

/** Takes a member out of the log of meetings that are still to come. That somebody was taken off stays, without a name. */
export async function forgetInLog(tx: ISql, member: number): Promise<void> {
  const theirs = () =>
    tx`member_id = ${member} and meeting_id in (select id from membership_meeting where state = 0)`
  await tx`update plenum.link_log set member_id = null, members = 1 where ${theirs()} and action = 'suspended'`
  await tx`delete from plenum.link_log where ${theirs()}`
}

/** The operator's backup has every link. */
export async function noteBackup(sql: Sql): Promise<void> {
  if (!(await isOwn(sql))) return
  await sql.begin(async (tx) => {
    await logLinks(tx, { action: 'backup', meeting: null, member: null, organiser: null })
    // A backup is also made before an upgrade, of a schema that may lack the activity log.
    const [hasLog] = await tx`select where to_regclass('plenum.activity') is not null`
    if (hasLog) await recordReading(tx, { actor: commandLine, act: 'backupMade' })
  })
}
