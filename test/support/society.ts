// An association of sixteen, in which meetings and postal votes are held to see what their minutes say of officers.

import { toldOf } from './assembly.ts'
import { makeElection } from './election.ts'
import { election, LongVote } from './long-vote.ts'
import { openMailingClub } from './mailing-club.ts'
import { give } from './officers.ts'
import { motion, RealMeeting } from './real-meeting.ts'
import { until } from './until.ts'

export const flat = (text: string): string => text.replaceAll(/\s+/g, ' ')

export async function openSociety(flags: string[] = []) {
  const { club, members, mails, takeMails } = await openMailingClub(['-rate', '0', ...flags])
  const more = ['Flo', 'Gus', 'Hal', 'Ida', 'Jo', 'Kit', 'Lu', 'Mo', 'Ned', 'Oda', 'Pat']
  const names = ['Ada', 'Bo', 'Cy', 'Di', 'Ed', ...more]
  const all = [...members, ...(await club.addMembers(more.map((name) => ({ name }))))]
  const ids = Object.fromEntries(names.map((name, n) => [name, all[n]]))
  const handOutLinks = (id: number) => club.ok('GET', `/meetings/${id}/invitations/links.csv`)
  const ageLog = () => club.db.sql`update plenum.activity set done_at = done_at - interval '15 days'`
  await ageLog()

  /** Invites to a meeting. Those named `online` are connected, and `cast` has the first of them vote: `y` is yes, `n` no. */
  async function call({
    online = [] as string[],
    rules = {},
    plan = {},
    items = [motion('Lights', 'Floodlights are bought.')],
  } = {}) {
    const meeting = new RealMeeting(club, ids)
    await meeting.call(items, rules, plan)
    await handOutLinks(meeting.id)
    const phones = {}
    for (const name of online) phones[name] = await club.join(meeting.id, ids[name])
    async function cast(poll: number, votes: string, question = 'Lights'): Promise<void> {
      for (const [n, vote] of Array.from(votes).entries())
        await give(phones[online[n]], { type: 'vote', poll, question, vote: Number(vote === 'n') })
    }
    // The very same words cannot be put again at once.
    const questions = ['Lights', 'Lights?']
    function hold(votes: string, type = 'endpoll', terms = {}) {
      const question = questions.shift()
      return meeting.put(
        'Lights',
        { purpose: 'motion', question, text: items.at(-1).text, ...terms },
        async (poll) => {
          await cast(poll, votes, question)
          await meeting.give({ type, poll })
        },
      )
    }
    async function open(...present: string[]): Promise<void> {
      await meeting.arrive(...present)
      await meeting.give({ type: 'open' })
      await toldOf(meeting.desk, 'assembly', ({ forecast }) => !forecast)
    }
    async function finish() {
      await meeting.give({ type: 'finish' })
      const { path } = await club.ok('POST', `/meetings/${meeting.id}/pass`)
      const minutes = await read(new LongVote(club, meeting.id, path))
      await Promise.all([meeting.desk, ...Object.values(phones)].map((page) => page.close(1000)))
      return minutes
    }
    return { meeting, phones, cast, hold, open, finish }
  }

  async function callByPost() {
    const questions = [election('Chair', ['Pia', 'Quin'], 'single')]
    const people = await makeElection(club, { chair: ids.Ada, questions, terms: { byPost: true } })
    await people.vote.reaches('open')
    await handOutLinks(people.vote.id)
    return people
  }

  /** `boxes` and `forPublic` are those of the list of decisions, from which mails and pages take theirs. */
  async function read(vote: LongVote) {
    const listed = () =>
      club.db.sql`select worded from plenum.decision where meeting_id = ${vote.id} order by place`
    await until('the decisions are listed', async () => (await listed()).count > 0, 30_000)
    const worded = (await listed()).flatMap((row) => row.worded ?? [])
    return {
      vote,
      short: flat((await vote.minutes('minutes.txt?form=short')).text),
      acts: (await vote.minutes()).json.facts.acts,
      boxes: worded.flatMap(({ member }) =>
        member.en.warnings.map(({ lead, detail }) => `${lead} ${detail}`.trim()),
      ),
      forPublic: JSON.stringify(worded.map((one) => one.public)),
    }
  }

  return { club, ids, names, mails, takeMails, ageLog, handOutLinks, call, callByPost, read }
}
