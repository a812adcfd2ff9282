import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, test } from 'node:test'
import { pageTable } from '../../../src/association/api/join/table.ts'
import { organiserTable } from '../../../src/association/api/table.ts'
import { programTable } from '../../../src/association/api/v1/table.ts'
import { hashOf } from '../../../src/edge/tokens/secret.ts'
import { meetingTable } from '../../../src/meeting/http/table.ts'
import invitationTexts from '../../../src/texts/en/invitations.json' with { type: 'json' }
import signInTexts from '../../../src/texts/en/sign-in.json' with { type: 'json' }
import { signingFlags } from '../../releases/evening.ts'
import { ask } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { decisionsOf, homeOf } from '../../support/decisions.ts'
import { makeElection, tellersOf } from '../../support/election.ts'
import { election } from '../../support/long-vote.ts'
import { connect } from '../../support/meeting-client.ts'
import { openGithub } from '../../support/providers.ts'
import { allRoutes } from '../../support/routes.ts'
import {
  checkerOf,
  draw,
  rootOf,
  secretMotion,
  secretPollOf,
  secretRules,
  stampOf,
} from '../../support/secret-vote.ts'
import { until } from '../../support/until.ts'
import { changeMember } from '../../support/organisers.ts'

const github = await openGithub({ after })
const club = await openAssociation({ after }, ['-behindproxy', ...github.flags, ...(await signingFlags())])
const { origin } = club
const { sql } = club.db
const names = 'Ada Bo Cy Di Eve Flo Gil Hal Ivo Jo'.split(' ')
const members = await club.addMembers(names.map((name) => ({ name, email: `${name}@example.org` })))
const [chair, member, secretary, formerSecretary, banned, replaced, candidate, ...tellers] = members

let visitors = 0
/** Each request comes from another address, so that none is slowed down. */
const elsewhere = () => ({ 'x-forwarded-for': `10.0.${++visitors >> 8}.${visitors & 255}` })
const keyIn = (address: string): string => /\/meeting\/\d+\/([\w-]+)/.exec(address)[1]
const secretOf = (text: string): string => text.split('=')[1]
const addPaper = async (id: number) =>
  (await club.ok('POST', `/meetings/${id}/papers?name=Quote`, Buffer.from('%PDF-'))).id

async function finishedElection() {
  const voters = await makeElection(club, { chair, keys: tellersOf(tellers), signs: true })
  const paper = await addPaper(voters.vote.id)
  const takeTurns = (phase: string) =>
    until(
      `the vote is ${phase}`,
      async () => {
        for (const teller of tellers) if ((await voters.asTeller(teller)).json.turn) await voters.step(teller)
        return (await voters.vote.phase()) === phase
      },
      120_000,
    )
  await takeTurns('open')
  for (const voter of members.slice(0, 5)) await voters.cast(voter, 0)
  await voters.vote.timeUp()
  await takeTurns('over')
  return { id: voters.vote.id, paper }
}

async function finishedMeeting() {
  const id = await club.schedule(chair)
  const present = await Promise.all(members.slice(0, 5).map((one) => club.join(id, one)))
  const [desk] = present
  const clerk = await visit(club.cookie, id, 'run')
  for (const command of [{ type: 'rules', rules: secretRules }, { type: 'open' }, secretMotion])
    assert.equal(await ask(desk, command), 'done')
  const poll = await secretPollOf(desk, secretMotion.question)
  const checker = await checkerOf(id, poll)
  const papers = await Promise.all(present.map((voter, n) => draw(voter, checker, members[n])))
  await secretPollOf(desk, secretMotion.question, ({ phase }) => phase === 'urn')
  for (const write of papers) await stampOf(club.plenum, poll.id, await write(0))
  await rootOf(desk, 1)
  assert.equal(await ask(desk, { type: 'finish' }), 'done')
  return { id, poll: poll.id, clerk }
}

async function heldElection() {
  const questions = [election('Treasurer', ['Gil', 'Pia'])]
  const voters = await makeElection(club, { chair, questions, terms: { holdDays: 7 } })
  const { id } = voters.vote
  await voters.vote.reaches('open')
  const paper = await addPaper(id)
  for (const voter of members.slice(0, 5)) await voters.cast(voter, [1, 0])
  await voters.vote.timeUp()
  await voters.vote.reaches('counted')
  await sql`insert into membership_meeting_meetingadmins (meeting_id, member_id) values (${id}, ${candidate})`
  return { id, paper }
}

const [vote, meeting, held] = await Promise.all([finishedElection(), finishedMeeting(), heldElection()])
const planned = await club.schedule(chair)
await until(
  'both are listed',
  async () => new Set((await decisionsOf(club)).map((one) => one.meeting)).size === 2,
)
for (const { id } of [vote, meeting]) await club.ok('PUT', `/meetings/${id}/shared`, { isShared: true })
// Both votes attach the meeting's minutes, so that whoever is let in finds some.
await sql`
  insert into plenum.item (meeting_id, id, position, label, kind, title, proposed, approves)
  select unnest(${[vote.id, held.id]}::int[]), 99, 99, '', 'other', 'Minutes', true, ${meeting.id}`
const [newcomer] = await club.addMembers([{ name: 'Kim', email: 'kim@example.org' }])
const home = await homeOf(club, newcomer)

const sharedPass = async (id: number) =>
  keyIn((await club.request('GET', `${home}&minutes=${id}`, {})).headers.get('location'))

async function visit(cookie: string, id: number, to: string): Promise<string> {
  const { headers } = await club.request('GET', `/organise/api/meetings/${id}/visit?to=${to}`, { cookie })
  return keyIn(headers.get('location'))
}

async function passesOf(cookie: string, id: number) {
  const { json } = await club.request('POST', `/organise/api/meetings/${id}/pass`, { cookie, origin })
  return {
    actingOrganiser: keyIn(json.path),
    readingOrganiser: await visit(cookie, id, 'minutes'),
    editingOrganiser: await visit(cookie, id, 'minutes.write'),
  }
}

let organisers = 0
async function newSession(role = {}) {
  const { link } = await club.ok('POST', '/organisers', { name: `Organiser ${++organisers}`, ...role })
  return { cookie: await club.signIn(link), id: (await club.ok('GET', '/organisers')).at(-1).id }
}

const roles = {
  administrator: secretOf(club.cookie),
  organiser: secretOf((await newSession({ role: 'organiser' })).cookie),
  groupOrganiser: secretOf((await newSession({ role: 'groupOrganiser', group: 1 })).cookie),
  readingToken: (await club.ok('POST', '/tokens', { name: 'Website', readsMembers: true })).token,
  writingToken: (await club.ok('POST', '/tokens', { name: 'Register', mayWrite: true, readsMembers: true }))
    .token,
}

/** The ways in which a session ends, and its passes with it. */
const endings = {
  'signed out': ({ cookie }) => club.request('DELETE', '/organise/session', { cookie, origin }),
  relinked: ({ id }) => club.ok('POST', `/organisers/${id}/link`),
  'confined to a group': ({ id }) =>
    club.ok('PUT', `/organisers/${id}/role`, { role: 'groupOrganiser', group: 1 }),
  removed: ({ id }) => club.ok('DELETE', `/organisers/${id}`),
  // This comes last, because the next sign-in deletes expired sessions.
  expired: ({ cookie }) =>
    sql`update plenum.organiser_session set expires_at = now() where hash = ${hashOf(secretOf(cookie))}`,
}

/** The secret of each kind of caller at a meeting. */
async function callersAt(id: number): Promise<Record<string, string>> {
  await sql`
    insert into plenum.office (meeting_id, member_id, name, role, appointed_by, to_at)
    values (${id}, ${secretary}, 'Cy', 'secretary', ${chair}, null), (${id}, ${member}, 'Bo', 'usher', ${chair}, null),
      (${id}, ${formerSecretary}, 'Di', 'secretary', ${chair}, now())`
  const keys = await club.keys(id)
  return {
    member: keys.get(member),
    teller: keys.get(tellers[0]),
    formerSecretary: keys.get(formerSecretary),
    secretary: keys.get(secretary),
    chair: keys.get(chair),
    ...(await passesOf(club.cookie, id)),
    ...(id === held.id ? { chairWhoStands: keys.get(candidate) } : { sharedReader: await sharedPass(id) }),
    ...roles,
    homeOwner: secretOf(home),
  }
}

for (const scene of [vote, meeting, held]) scene.callers = await callersAt(scene.id)
meeting.callers.clerk = meeting.clerk

/** Secrets that once opened this meeting, or that open the other. */
async function spoiltAt({ id }, other): Promise<Record<string, string>> {
  const keys = await club.keys(id)
  await sql`insert into membership_meeting_meetingadmins (meeting_id, member_id) values (${id}, ${banned}), (${id}, ${replaced})`
  await sql`insert into plenum.ban (meeting_id, member_id, banned_by) values (${id}, ${banned}, ${chair})`
  await sql`update membership_membermeetingkey set key = reverse(key) where key = ${keys.get(replaced)}`
  const expired = await sharedPass(id)
  await sql`update plenum.minutes_pass set expires_at = now() where hash = ${hashOf(expired)}`
  const spoilt = {
    'replaced link': keys.get(replaced),
    'expired sharedReader': expired,
  }
  for (const kind of ['chair', 'actingOrganiser', 'readingOrganiser', 'editingOrganiser', 'sharedReader'])
    spoilt[`${kind} of another meeting`] = other.callers[kind]
  if (other.clerk) spoilt['clerk of another meeting'] = other.clerk
  for (const [how, end] of Object.entries(endings)) {
    const session = await newSession()
    const secrets = { organiser: secretOf(session.cookie), ...(await passesOf(session.cookie, id)) }
    for (const [kind, secret] of Object.entries(secrets)) spoilt[`${how} ${kind}`] = secret
    await end(session)
  }
  // Only its passes to other groups' meetings have ended.
  delete spoilt['confined to a group organiser']
  return spoilt
}

/** The body is broken, and an organiser's ids name nothing, so that those who are let in change nothing. */
async function isLetIn(route, scene, secret: string): Promise<boolean> {
  const isOrganisers = !meetingTable.includes(route)
  const ids = { paper: scene.paper ?? 0, poll: scene.poll ?? 0, file: `${scene.poll ?? 0}.json` }
  const path = isOrganisers
    ? `${programTable.includes(route) ? '' : '/organise/api'}${route.path.replace(/:\w+/g, '999999')}`
    : `/meeting/${scene.id}/${secret}/${route.path.replace(/:(\w+).*/, (_, name) => ids[name])}`
  const headers = {
    origin,
    cookie: `plenum_organiser=${secret}`,
    authorization: `Bearer ${secret}`,
    ...elsewhere(),
  }
  const { status, text } = await club.request(
    route.method,
    ['minutes.attached', 'ballot-papers'].includes(route.path) ? `${path}?item=99` : path,
    headers,
    route.method === 'GET' ? undefined : Buffer.from('{'),
  )
  assert.ok(status < 500 && status !== 429, `${route.method} ${route.path}: ${status} ${text}`)
  return status !== 403 && status !== (isOrganisers ? 401 : 404)
}

async function whoIsLetIn(route, scenes): Promise<string> {
  const tries = scenes.flatMap((scene) =>
    Object.entries(scene.callers).map(async ([kind, secret]) =>
      (await isLetIn(route, scene, secret)) ? [kind] : [],
    ),
  )
  return [...new Set((await Promise.all(tries)).flat())].join(' ') || 'nobody'
}

const plain = (path: string): string => path.replace(/\{.*?\}(?=\/|$)/g, '')
const nameOf = ({ method, path }): string => `${method} ${plain(path)}`

/** A page refuses by saying that the link has ended. It may have nothing to show to those whom it lets in. */
async function whoOpens({ method, path }, { id, callers }): Promise<string> {
  async function opens(secret: string): Promise<boolean> {
    const address = plain(path)
      .replace(':meeting', id)
      .replace(':key', secret)
      .replace('?list', `?list=${secret}`)
    const { status, text } = await club.request(method, address, { origin, ...elsewhere() })
    assert.ok(status < 500 && status !== 429 && text !== 'not found\n', `${method} ${path}: ${status}`)
    return ![invitationTexts['join.ended'], invitationTexts['join.suspended'], signInTexts.ended].some(
      (words) => text.includes(words),
    )
  }
  if (await opens('x'.repeat(54))) return 'anybody'
  const kinds = []
  for (const [kind, secret] of Object.entries(callers)) if (await opens(secret)) kinds.push(kind)
  return kinds.join(' ') || 'nobody'
}

test('each route lets in exactly those whom who-may-call.txt names', async () => {
  const found = []
  for (const route of [...organiserTable, ...programTable])
    found.push(
      `${nameOf(route)}: ${await whoIsLetIn(route, [vote, { ...meeting, callers: { clerk: meeting.clerk } }])}`,
    )
  await club.ok('PUT', '/club-rules?name=Rules&day=2020-01-01', Buffer.from('%PDF-'))
  for (const route of meetingTable)
    found.push(`${nameOf(route)}: ${await whoIsLetIn(route, [vote, meeting])}`)
  for (const route of meetingTable) found.push(`held ${nameOf(route)}: ${await whoIsLetIn(route, [held])}`)
  for (const route of pageTable) found.push(`page ${nameOf(route)}: ${await whoOpens(route, vote)}`)
  const listed = readFileSync(new URL('who-may-call.txt', import.meta.url), 'utf8').match(/^\w.*/gm) ?? []
  const differences = [
    ...listed.filter((line) => !found.includes(line)).map((line) => `- ${line}`),
    ...found.filter((line) => !listed.includes(line)).map((line) => `+ ${line}`),
  ]
  assert.equal(differences.length, 0, `\n${differences.join('\n')}`)
})

test('a chair who stands can do nothing at the desk while the result is held', async () => {
  for (const name of ['announce', 'count', 'release']) {
    const path = `/meeting/${held.id}/${held.callers.chairWhoStands}/vote.${name}`
    assert.equal((await club.request('POST', path, {}, {})).json.code, 'ownElection')
  }
})

test('no route takes a credential that is expired, withdrawn or of another meeting', async () => {
  const atVote = { ...vote, callers: await spoiltAt(vote, meeting) }
  for (const route of [...organiserTable, ...meetingTable])
    assert.equal(await whoIsLetIn(route, [atVote]), 'nobody', nameOf(route))
  const atMeeting = { ...meeting, callers: await spoiltAt(meeting, vote) }
  for (const route of meetingTable)
    assert.equal(await whoIsLetIn(route, [atMeeting]), 'nobody', nameOf(route))
})

test('a banned chair reads the minutes, and may do nothing else', async () => {
  for (const scene of [vote, meeting]) {
    const callers = { banned: (await club.keys(scene.id)).get(banned), reader: await sharedPass(scene.id) }
    for (const route of meetingTable)
      assert.equal(
        await whoIsLetIn(route, [{ ...scene, callers: { banned: callers.banned } }]),
        (await isLetIn(route, scene, callers.reader)) ? 'banned' : 'nobody',
        nameOf(route),
      )
  }
})

test("a banned member's page has the decisions and the minutes", async () => {
  await club.ok('PUT', `/meetings/${vote.id}/shared`, { isShared: false })
  const seenBy = async (who: number) => {
    const page = await homeOf(club, who)
    const { text } = await club.request('GET', page, {})
    return [
      text.includes('Buy a boat?'),
      (await club.request('GET', `${page}&minutes=${vote.id}`, {})).status,
    ]
  }
  assert.deepEqual(await seenBy(member), [true, 303])
  assert.deepEqual(await seenBy(banned), [true, 303])
})

test('a pass to a desk ends with its session, and no other pass opens a websocket', async () => {
  const firstFrame = async (id: number, key: string) => {
    const client = await connect(club.plenum, `/ws/meeting/${id}/${key}/0`, {
      protocols: ['plenum.v1'],
      headers: elsewhere(),
    })
    await until('the server has answered', () => client.frames.length > 0)
    return client.frames[0].type
  }
  const other = await club.schedule(chair)
  for (const [how, end] of Object.entries(endings)) {
    const session = await newSession()
    const passes = [
      await visit(session.cookie, planned, 'prepare'),
      await visit(session.cookie, planned, 'run'),
    ]
    for (const pass of passes) {
      assert.equal(await firstFrame(planned, pass), 'welcome')
      assert.equal(await firstFrame(other, pass), 'disconnect')
    }
    await end(session)
    for (const pass of passes) assert.equal(await firstFrame(planned, pass), 'disconnect', how)
  }
  for (const pass of Object.values(await passesOf(club.cookie, planned)))
    assert.equal(await firstFrame(planned, pass), 'disconnect')
})

test('beside the tables there are only pages, which are the same for every key', async () => {
  const declared = new Set([
    ...pageTable.map(nameOf),
    ...organiserTable.map(({ method, path }) => `${method} /organise/api${path}`),
    ...meetingTable.map(({ method, path }) => `${method} /meeting/:meeting/:key/${plain(path)}`),
  ])
  const others = (await allRoutes()).everyones
    .map(({ method, path }) => `${method} ${plain(path)}`)
    .filter(
      (route) =>
        /^\w+ \/(organise\/api\/|meeting\/:meeting\/:key\/|join|sign-in|result)/.test(route) &&
        !declared.has(route),
    )
  // Before a page with a ballot stands `nameFirstParts`, which adds only a header.
  assert.deepEqual(
    others,
    ['', '', 'vote', 'vote', 'teller', 'check', 'hall'].map((page) => `GET /meeting/:meeting/:key/${page}`),
  )
})

test('a chair who has left, has another address or has handed over may do only what a member may', async () => {
  const [left, moved, former] = tellers
  const putInCharge = async (chairs: number[]) =>
    await club.ok('PUT', `/meetings/${vote.id}`, {
      ...(await club.ok('GET', `/meetings/${vote.id}`)),
      chairs,
    })
  await putInCharge([left, moved, former])
  const keys = await club.keys(vote.id)
  const callers = {
    left: keys.get(left),
    moved: keys.get(moved),
    former: keys.get(former),
    member: keys.get(member),
  }
  const desk = meetingTable.find(({ path }) => path === 'vote.desk')
  assert.equal(await whoIsLetIn(desk, [{ ...vote, callers }]), 'left moved former')
  await putInCharge([left, moved])
  await changeMember(club, left, { entitled: false })
  await changeMember(club, moved, { email: 'moved@example.org' })
  for (const route of meetingTable.filter((one) => !one.isForTellers))
    assert.match(
      await whoIsLetIn(route, [{ ...vote, callers }]),
      /^(nobody|left moved former member)$/,
      nameOf(route),
    )
  await assert.rejects(putInCharge([left]), /chairWithoutVote/)
  await putInCharge([moved])
  const renewed = (await club.keys(vote.id)).get(moved)
  assert.equal(await whoIsLetIn(desk, [{ ...vote, callers: { ...callers, renewed } }]), 'renewed')
  const { json } = await club.request('GET', `/meeting/${vote.id}/${renewed}/minutes.json`, {})
  assert.deepEqual(json.facts.chairs, ['Ada'])
})
