import assert from 'node:assert/strict'
import { after, afterEach, suite, test } from 'node:test'
import { allowanceLimits } from '../../../src/association/sign-in/allowance.ts'
import { openAssociation } from '../../support/association.ts'
import { makeLongVote } from '../../support/long-vote.ts'
import { openGithub, openOidcProvider } from '../../support/providers.ts'
import { runPlenum } from '../../support/server.ts'
import { assertRefused, headingOf, signIn, Surfer } from '../../support/sign-in.ts'
import { until } from '../../support/until.ts'

/** Ada has an account and no address, and a vote is open. */
async function openScene(provider) {
  const club = await openAssociation({ after }, [...provider.flags, '-behindproxy', '-poll', '0.1'])
  const { sql } = club.db
  const [chair] = await club.addMembers([{ name: 'Ada', account: 'ada' }])
  const openVote = await makeLongVote(club, { chair })
  const isShown = async () => (await club.ok('GET', '/needs')).some(({ kind }) => kind === 'providerDown')
  const countProbes = () => provider.asked.filter((path) => /(?:rate_limit|configuration)$/.test(path)).length
  return {
    club,
    openVote,
    addVote: () => makeLongVote(club, { chair }),
    isShown,
    begins: () => until('the outage is shown', isShown),
    ends: () => until('the outage is over', async () => !(await isShown())),
    works: async () => assert.equal(headingOf(await signIn(club, 'ada')), 'Ada'),
    fails: async () => assertRefused(await signIn(club, 'ada'), /cannot be reached/, 503),
    async isShownAfterProbe() {
      const before = countProbes()
      await until('a whole probe has run', () => countProbes() >= before + 2)
      return await isShown()
    },
    async check() {
      const args = ['check', '-dburl', club.db.url, '-origin', club.origin, ...provider.flags]
      const { code, stdout } = await runPlenum(args)
      assert.equal(code, 0)
      return /cannot be used: (.*)/.exec(stdout)?.[1]
    },
    async comeBack(query: string, address: string) {
      const surfer = new Surfer(club)
      const state = new URL((await surfer.ask('/sign-in')).next).searchParams.get('state')
      return await surfer.ask(`/sign-in/return?state=${state}&${query}`, {
        headers: { 'x-forwarded-for': address },
      })
    },
    /** Lets the outage cover the last 20 minutes of a vote. */
    async endVoteIn(phase: 'interrupted' | 'over') {
      const vote = await makeLongVote(club, { chair })
      await sql`update plenum.long_vote set opened_at = now() - interval '1 hour' where meeting_id = ${vote.id}`
      await sql`update plenum.provider set down_since = down_since - interval '20 minutes'`
      await vote.timeUp()
      await vote.reaches(phase)
      assert.ok((await vote.desk()).incidents.some(({ type }) => type === 'providerDown'))
    },
  }
}

suite('outages of an OpenID provider', async () => {
  const provider = await openOidcProvider({ after })
  const scene = await openScene(provider)
  afterEach(() => (provider.broken = {}))

  test('a refused client is found without a sign-in and by the check, and holds the count', async () => {
    provider.broken = { '/token': [401, 'invalid_client'] }
    await scene.begins()
    assert.equal(await scene.check(), 'invalid_client at its token endpoint')
    await scene.endVoteIn('interrupted')
    provider.broken = {}
    await scene.ends()
  })

  for (const [path, status] of [
    ['/token', 429],
    ['/jwks', 503],
    ['/me', 500],
  ] as const)
    test(`${status} at ${path} is an outage until it is repaired`, async () => {
      provider.broken = { [path]: [status] }
      await scene.begins()
      await scene.fails()
      if (status === 429) await scene.endVoteIn('interrupted')
      provider.broken = {}
      await scene.ends()
    })

  test('short outages add up to one incident', async () => {
    const { sql } = scene.club.db
    const vote = await scene.addVote()
    await sql`update plenum.long_vote set opened_at = now() - interval '1 hour' where meeting_id = ${vote.id}`
    for (const expected of [[], [2]]) {
      await sql`update plenum.short_outage set since = since - interval '20 minutes', until = until - interval '20 minutes'`
      provider.broken = { '/token': [503] }
      await scene.begins()
      await sql`update plenum.provider set down_since = now() - interval '3 minutes'`
      provider.broken = {}
      await scene.ends()
      const outages = (await vote.desk()).incidents.filter(({ type }) => type === 'providerDown')
      assert.deepEqual(
        outages.map(({ gaps }) => gaps.length),
        expected,
      )
    }
  })

  test('a restart without the provider keeps its outage in the vote', async () => {
    const { club, openVote } = scene
    provider.broken = { '/token': [503] }
    await scene.begins()
    await club.plenum.stop()
    await club.db
      .sql`update plenum.long_vote set opened_at = now() - interval '1 hour' where meeting_id = ${openVote.id}`
    await club.db.sql`update plenum.provider set down_since = now() - interval '20 minutes'`
    await club.start([])
    assert.ok((await openVote.desk()).incidents.some(({ type }) => type === 'providerDown'))
  })
})

suite('outages of GitHub', async () => {
  const github = await openGithub({ after })
  const { quirk } = github
  quirk.answer = (code, isReal) => code !== undefined && !isReal && [500]
  const scene = await openScene(github)
  const repair = () => {
    delete quirk.answer
    github.broken = {}
  }
  afterEach(repair)

  test('a provider that has always answered made-up codes with 500 is not down', async () => {
    for (let n = 0; n < 4; n++) await scene.comeBack('code=x', '192.0.2.1')
    assert.equal(await scene.isShown(), false)
    assert.equal(await scene.isShownAfterProbe(), false)
    // One that fails without a code too seems down, until somebody signs in.
    quirk.answer = (_code, isReal) => !isReal && [500]
    await scene.begins()
    await scene.works()
    await scene.ends()
    assert.equal(await scene.check(), undefined)
  })

  test('a refusal of the client with status 200 is an outage', async () => {
    quirk.answer = () => [200, 'incorrect_client_credentials']
    assert.equal(await scene.isShownAfterProbe(), true)
    repair()
    await scene.ends()
  })

  test('no probe ends an outage that only real codes show', async () => {
    quirk.answer = (_code, isReal) => (isReal ? [401, 'invalid_client'] : [400, 'invalid_grant'])
    await scene.fails()
    assert.equal(await scene.isShownAfterProbe(), true)
    assert.match(await scene.check(), /a sign-in got invalid_client/)
    await scene.endVoteIn('interrupted')
    repair()
    await scene.works()
    await scene.ends()
  })

  test('server errors for real codes are an outage from the third on', async () => {
    quirk.answer = (_code, isReal) => isReal && [502]
    for (const isDown of [false, false, true]) {
      await scene.fails()
      assert.equal(await scene.isShown(), isDown)
    }
    repair()
    await scene.works()
    await scene.ends()
  })

  test('a failing user endpoint is asked again until it works', async () => {
    github.broken = { '/api/v3/user': [502] }
    await scene.fails()
    assert.equal(await scene.isShownAfterProbe(), true)
    repair()
    await scene.ends()
  })

  test("malformed codes, feigned errors and one account's rate limit are no outage", async () => {
    quirk.answer = (code) => code === '\0' && [500]
    github.broken = { '/api/v3/user': [429] }
    for (const query of ['code=%00', 'error=invalid_client', 'error=server_error'])
      for (let n = 0; n < 3; n++) await scene.comeBack(query, '192.0.2.2')
    await scene.fails()
    assert.equal(await scene.isShown(), false)
  })

  test("few of a stranger's codes reach the provider, and a rate limit after them holds no count", async () => {
    let reached = 0
    quirk.answer = (code) => {
      if (code === 'x') reached++
      return false
    }
    const pages = await Promise.all(Array.from({ length: 42 }, () => scene.comeBack('code=x', '192.0.2.3')))
    assert.ok(reached <= allowanceLimits.perNetwork + allowanceLimits.atOnce, String(reached))
    assertRefused(
      pages.find(({ status }) => status === 429),
      /Too many sign-ins from your network/,
      429,
    )
    // Members may share that network, so the vote says it once, and is counted.
    const { incidents } = await scene.openVote.end()
    assert.equal(incidents.filter(({ type }) => type === 'signInLimited').length, 1)
    assert.match((await scene.openVote.minutes('minutes.txt')).text, /turned\s+away/)
    await scene.addVote()
    await scene.works()
    quirk.answer = () => [429]
    await scene.begins()
    await scene.endVoteIn('over')
    // The flood excuses nothing else.
    quirk.answer = () => [503]
    assert.equal(await scene.isShownAfterProbe(), true)
    await scene.endVoteIn('interrupted')
  })
})
