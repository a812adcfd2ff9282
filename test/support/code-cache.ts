import { makeLongVote } from './long-vote.ts'
import { motion, RealMeeting } from './real-meeting.ts'

/** Writes the code cache for all later starts, from a server that has held a meeting and a vote, as most tests do. */
export async function warmCodeCache(file: string): Promise<void> {
  process.env['PLENUM_TEST_CODE_CACHE'] = file
  let close = async (): Promise<void> => undefined
  const meeting = await RealMeeting.found({ after: (end) => (close = end) }, 3, 'Sue')
  const { club, ids } = meeting
  try {
    await meeting.call([motion('Boat', 'We buy a boat.')])
    await meeting.open('Ada', 'Bo')
    await meeting.hands('Boat', [2, 0, 0])
    await meeting.finish()
    const vote = await makeLongVote(club, { chair: ids.Ada })
    await vote.cast(ids.Bo, 0)
    await vote.end()
  } finally {
    await club.plenum.stop()
    await close()
  }
}
