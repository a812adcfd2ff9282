import type { Context } from 'hono'
import { copyWords, isCopy, readTakeoverUrl } from '../db/backup/restored.ts'
import { noticeOf, respondWithNotice } from '../edge/http/notice.ts'
import type { Edge } from '../hub/door.ts'

const isCodeForm = ({ req }: Context): boolean =>
  req.path === '/join' && req.query('lost') === undefined && req.query('list') === undefined

/** What a restored copy shows in place of a member's page. Null on the real server, and for what was over in the backup. */
export async function copyNotice(c: Context, { sql, prepared }: Edge): Promise<Response | null> {
  // Pages load without the database, and then say that it is away.
  if (!prepared() || !(await isCopy(sql).catch(() => false))) return null
  // A printed code only leads on to its link, which may make this the real server.
  if (isCodeForm(c) && (await readTakeoverUrl(sql)) !== null) return null
  const [over] =
    await sql`select from membership_meeting where id::text = ${c.req.param('meeting') ?? ''} and state > 1`
  if (over && !c.req.path.endsWith('/list')) return null
  return respondWithNotice(c, 503, noticeOf('copy'), copyWords, { 'cache-control': 'no-store' })
}
