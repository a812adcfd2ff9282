// People rename their accounts, take names that others have given up, leave and come back, while the list lags behind.
// The model uses only requests, and knows who really is behind each one.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { openAssociation } from '../../support/association.ts'
import { answersOf, makeLongVote } from '../../support/long-vote.ts'
import { openGithub } from '../../support/providers.ts'
import { Random, seed } from '../../support/random.ts'
import { changeMember, enterVote, Surfer } from '../../support/sign-in.ts'

const github = await openGithub({ after })
const flags = [...github.flags, '-behindproxy']
const steps = 120
let visits = 0

/** Each visit claims another network, as the server would make one with so many refusals wait. */
async function comeBack(surfer: Surfer, login: string, start?: string) {
  visits++
  const headers = { 'x-forwarded-for': `198.51.100.${visits % 250}` }
  return await surfer.ask(await surfer.authorize(login, start), { headers })
}

/** Four people who belong, and two strangers. */
function openWorld(random: Random) {
  const people = ['ada', 'bo', 'cy', 'di', 'eve', 'mal'].map((login, id) => ({
    id: id + 1,
    login,
    isStranger: id > 3,
    belongs: id <= 3,
  }))
  const givenUp: string[] = []
  const story: string[] = []
  function rename(person, login: string): void {
    story.push(`${person.login} becomes ${login}`)
    givenUp.push(person.login)
    person.login = login
    github.users.set(login, { id: person.id })
  }
  for (const { id, login } of people) github.users.set(login, { id })
  const insider = () => random.pick(people.filter(({ isStranger }) => !isStranger))
  const life = [
    () => rename(insider(), `name${story.length}x`),
    () => givenUp.length > 0 && rename(random.pick(people), givenUp.pop()),
    () => {
      const person = insider()
      person.belongs = !person.belongs || random.chance(0.5)
      story.push(`${person.login} ${person.belongs ? 'belongs' : 'leaves'}`)
    },
  ]
  const check = (holds: unknown, what: string): void => assert.ok(holds, `${story.join('\n')}\n${what}`)
  return { people, story, life, check }
}

const isNamed = async (club, kind: string, name: string): Promise<boolean> =>
  (await club.ok('GET', '/needs')).some(
    (need) => need.kind === kind && need.values.names.split(', ').includes(name),
  )

for (const [round, hasNumbers] of [false, false, true].entries())
  test(`members, listed ${hasNumbers ? 'with numbers' : 'by account alone'} (seed ${seed + round})`, async (t) => {
    const random = new Random(seed + round)
    const club = await openAssociation(t, flags)
    const { people, story, life, check } = openWorld(random)
    const votes = []
    /** Every link that anybody has fetched. They keep trying them. */
    const links = []
    /** By entry, who has signed in as it since its account was entered. */
    const owners = new Map()
    /** Those who have lost their present entry to a correction, and have not got in since. */
    const suspended = new Set()
    /** Who has been bound to which entry. */
    const past = new Set<string>()
    let entries = []

    const entriesOf = (person) => entries.filter(({ id }) => owners.get(id) === person)

    /** Call it while `entries` are those from before the change. */
    function noteCorrected(corrected): void {
      const losers = corrected.filter(({ entitled }) => entitled).flatMap(({ id }) => owners.get(id) ?? [])
      for (const { id } of corrected) unbind(id)
      for (const person of losers)
        if (!entriesOf(person).some(({ entitled }) => entitled)) suspended.add(person)
    }

    function unbind(entry: number): void {
      past.add(`${owners.get(entry)?.id} ${entry}`)
      owners.delete(entry)
    }

    async function sync(): Promise<void> {
      const listed = [{ id: 9, login: 'chair' }, ...people.filter(({ belongs }) => belongs)]
      const members = listed.map(({ id, login }, row) => ({
        row,
        account: login,
        entitled: true,
        ...(hasNumbers ? { name: `Person ${id}`, number: String(id) } : { name: login }),
      }))
      const list = { members, answers: {}, keepsOthers: false }
      const { stamp } = await club.ok('POST', '/members/import', list)
      await club.ok('POST', '/members/import', { ...list, stamp })
      story.push(`the list has ${listed.map(({ login }) => login).join()}`)
      const stored = (await club.ok('GET', '/members')).members
      noteCorrected(
        entries.filter(({ id, account }) => stored.find((one) => one.id === id).account !== account),
      )
      entries = stored
    }

    async function openVote(): Promise<void> {
      if (votes.length === 2) await votes.shift().vote.desk('calloff', { reason: 'Enough' })
      const vote = await makeLongVote(club, { chair: entries.find(({ account }) => account === 'chair').id })
      const roll = new Set(entries.filter(({ entitled }) => entitled).map(({ id }) => id))
      votes.push({ vote, roll, casters: new Map(), choices: new Map() })
      story.push(`vote ${vote.id} opens`)
    }

    async function cast({ person, path, entry, running: { vote, casters, choices } }): Promise<boolean> {
      const choice = choices.get(entry) === 0 ? 1 : 0
      if ((await vote.at(path, 'answers', { answers: answersOf([choice]) })).status !== 200) return false
      story.push(`${person.login} votes in ${vote.id} as entry ${entry}`)
      casters.set(entry, person)
      choices.set(entry, choice)
      check(owners.get(entry) === person, "somebody has voted in another's place")
      check(!suspended.has(person), 'a corrected account has voted')
      check(new Set(casters.values()).size === casters.size, 'somebody has two votes')
      return true
    }

    async function visit(person = random.pick(people)): Promise<void> {
      const home = { url: (await comeBack(new Surfer(club), person.login)).next }
      const own =
        home.url !== null && JSON.parse((await new Surfer(club).ask(`${home.url}&data`)).text).member
      story.push(`${person.login} ${own ? `signs in as entry ${own.id}` : 'is refused'}`)
      const listed = entries.find(({ account, entitled }) => entitled && account === person.login)
      // A member who has taken the former name of another is not the one whom the list means.
      const isOthers = own.entitled && (owners.get(listed?.id) ?? person) !== person
      if (listed && listed.id !== own.id && !isOthers)
        check(await isNamed(club, 'memberLockedOut', listed.name), 'a listed member is shut out unseen')
      const closed = entriesOf(person).filter(
        ({ entitled, account }) => suspended.has(person) && !entitled && account !== person.login,
      )
      if (!own) return check(entriesOf(person).length === closed.length, 'a bound member is refused')
      check(!closed.some(({ id }) => id === own.id), 'a corrected account has kept its former entry')
      const isBack = owners.has(own.id) || past.has(`${person.id} ${own.id}`)
      if (!isBack) for (const { id } of closed) unbind(id)
      suspended.delete(person)
      check((owners.get(own.id) ?? person) === person, "a stranger has taken a bound member's place")
      owners.set(own.id, person)
      for (const running of votes.filter(() => random.chance(0.7))) {
        const path = await enterVote(club, home, running.vote.id)
        const link = path && {
          person,
          path,
          running,
          entry: (await running.vote.at(path, 'json')).json.you.id,
        }
        if (link) links.push(link)
        if (link && (random.chance(0.3) || (await cast(link)))) continue
        if (own.entitled && [...running.roll].some((entry) => owners.get(entry) === person))
          check(await isNamed(club, 'memberLockedOut', own.name), 'a voter has lost their vote unseen')
      }
      if (random.chance(0.2)) await new Surfer(club).ask(`${home.url}&to=out`, { method: 'POST' })
    }

    async function replaceLink(): Promise<void> {
      const { id: member } = random.pick(entries)
      await club.call('POST', `/meetings/${random.pick(votes).vote.id}/invitations/replace`, { member })
      story.push(`a link of entry ${member} is replaced`)
    }

    async function admitNewcomers(): Promise<void> {
      const { vote, roll } = random.pick(votes)
      for (const { id: member } of entries.filter(({ id, entitled }) => entitled && !roll.has(id))) {
        await vote.desk('elector', { member, entitled: true, reason: 'Was missing' })
        roll.add(member)
        story.push(`entry ${member} is added to vote ${vote.id}`)
      }
    }

    async function disconnect(): Promise<void> {
      const { id } = random.pick(entries)
      await club.call('DELETE', `/members/${id}/lockout`)
      if ((await club.call('DELETE', `/members/${id}/binding`)).status !== 200) return
      const owner = owners.get(id)
      for (const entry of entries)
        if (entry.id === id || (!entry.entitled && owners.get(entry.id) === owner)) unbind(entry.id)
      story.push(`entry ${id} is disconnected`)
    }

    /** Those who have a former entry too go first. */
    async function mistypeAccount(): Promise<void> {
      const bound = entries.filter(({ id, entitled }) => entitled && owners.has(id))
      const entry = bound.find(({ id }) => entriesOf(owners.get(id)).length > 1) ?? bound[0]
      if (!entry) return
      const person = owners.get(entry.id)
      for (const account of ['mistyped', entry.account]) {
        await changeMember(club, entry.id, { account })
        story.push(`entry ${entry.id} gets the account ${account}`)
        noteCorrected([entry])
        entries = (await club.ok('GET', '/members')).members
        for (const link of links.filter((one) => one.person === person).slice(-2)) await cast(link)
        await visit(person)
      }
    }

    await sync()
    await openVote()
    const useOldLink = () => links.length > 0 && cast(random.pick(links.slice(-10)))
    const acts = [...life, sync, sync, replaceLink, admitNewcomers, disconnect, useOldLink]
    for (let step = 1; step <= steps; step++) {
      await (random.chance(0.4) ? visit() : random.pick(acts)())
      if (step % 40 === 20) await openVote()
      if (step % 40 === 0) await mistypeAccount()
    }
    check(story.filter((line) => line.includes(' votes in ')).length > 5, 'hardly anybody has voted')
  })

test(`organisers (seed ${seed})`, async (t) => {
  const random = new Random(seed)
  const club = await openAssociation(t, flags)
  const { people, story, life, check } = openWorld(random)
  const owners = new Map()
  const sessions = []
  const readOthers = async () => (await club.ok('GET', '/organisers')).slice(1)

  async function sync(person = random.pick(people)): Promise<void> {
    const name = `Person ${person.id}`
    const known = (await readOthers()).find((one) => one.name === name)
    const account = person.login
    if (known ? person.belongs && known.account === account : !person.belongs) return
    const { status } = await (!known
      ? club.call('POST', '/organisers', { name, account })
      : person.belongs
        ? club.call('PUT', `/organisers/${known.id}/account`, { account })
        : club.call('DELETE', `/organisers/${known.id}`))
    if (status === 200) owners.delete(known?.id)
    story.push(`${name} is brought up to date: ${status}`)
  }

  async function replaceLink(): Promise<void> {
    const [one] = random.shuffled(await readOthers())
    if (!one) return
    await club.ok('POST', `/organisers/${one.id}/link`)
    owners.delete(one.id)
    story.push(`${one.name} gets a new link`)
  }

  const organiserAt = async (surfer) =>
    JSON.parse((await surfer.ask('/organise/api/association')).text).organiser

  async function visit(person = random.pick(people)): Promise<void> {
    const surfer = new Surfer(club)
    await comeBack(surfer, person.login, '/sign-in?organiser')
    const own = await organiserAt(surfer)
    story.push(`${person.login} signs in as ${own?.name}`)
    const listed = (await readOthers()).find(({ account }) => account === person.login)
    if (listed && listed.id !== own?.id && !(own && owners.has(listed.id)))
      check(await isNamed(club, 'organiserLockedOut', listed.name), 'a listed organiser is shut out unseen')
    if (!own) return check(![...owners.values()].includes(person), 'a bound organiser is refused')
    check((owners.get(own.id) ?? person) === person, "a stranger has taken a bound organiser's place")
    owners.set(own.id, person)
    check(new Set(owners.values()).size === owners.size, 'somebody is two organisers')
    sessions.push({ person, surfer })
  }

  for (const person of people) await sync(person)
  for (let step = 0; step < steps; step++)
    await (random.chance(0.5) ? visit() : random.pick([...life, sync, sync, replaceLink])())
  check(sessions.length > 5, 'hardly anybody has signed in')
  for (const { person, surfer } of sessions) {
    const own = await organiserAt(surfer)
    check(!own || owners.get(own.id) === person, 'a session has outlasted its binding')
  }
})
