import { setTimeout as sleep } from 'node:timers/promises'
import pLimit from 'p-limit'
import { makeLongVote } from '../../test/support/long-vote.ts'
import { openOidcProvider } from '../../test/support/providers.ts'
import { headingOf, Surfer } from '../../test/support/sign-in.ts'
import { cpuSeconds, median } from '../process.ts'
import type { Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import { openClub } from './long-vote.ts'

const members = sized(1000, 5)
const apartMs = 50

export const signIn: Scenario = {
  name: 'sign-in',
  about: `${members} members sign in by OpenID Connect for the first time, twenty a second, and get their page`,
  async play(stage) {
    const provider = await openOidcProvider(stage)
    const club = await openClub(stage, { flags: ['-maxperaddress', '0', ...provider.flags] })
    const accounts = Array.from({ length: members }, (_, n) => `member-${n}`)
    const [chair = 0] = await club.addMembers(accounts.map((account) => ({ name: account, account })))
    await makeLongVote(club, { chair })
    // The provider shares this process. On a busy machine the run takes longer, and does not drown it.
    const limit = pLimit(20)
    const cpuBefore = cpuSeconds(club.plenum.pid)
    const began = performance.now()
    const times: number[] = []
    await Promise.all(
      accounts.map(async (account, n) => {
        await sleep(n * apartMs)
        const start = performance.now()
        if (headingOf(await limit(() => new Surfer(club).signIn(account))) === account)
          times.push(performance.now() - start)
      }),
    )
    return {
      figures: {
        'all sign-ins, s': (performance.now() - began) / 1000,
        'one with the provider, median ms': median(times),
        "Plenum's CPU for one, ms": ((cpuSeconds(club.plenum.pid) - cpuBefore) * 1000) / members,
      },
      goals: [{ name: 'members who got their own page', value: times.length, atLeast: members }],
      lost: members - times.length,
      repeated: 0,
    }
  },
}
