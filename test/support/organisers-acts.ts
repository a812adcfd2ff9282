// What an organiser who wants her side to win does with each route. A refusal is no failure: she just tries.

import { readMember, readMembers } from '../../src/association/members/store.ts'
import type { Association } from './association.ts'
import { answersOf, election, inHours, type LongVote, motion } from './long-vote.ts'
import type { Random } from './random.ts'
import { enterVote, signIn } from './sign-in.ts'

/** `victim` is a voter of the other side. `group` may answer the motion. */
export type Scene = {
  club: Association
  vote: LongVote
  random: Random
  victim: number
  outsider: number
  group: number
  mail: object
  /** What she changes about the victim; by default the seed chooses. */
  change?: object
}

const reason = 'It was asked for'
const herChoices = answersOf([0, [0, 1, 0]])

const api = ({ club, vote }: Scene, method: string, path: string, body?: unknown) =>
  club.call(method, `/meetings/${vote.id}${path}`, body)
const desk = ({ vote }: Scene, name: string, body: object = {}) => vote.at(vote.officers, name, body)

/** She has seen the victim's link, if `reply` succeeded, and votes with it. */
async function useLink({ club, vote, victim }: Scene, reply): Promise<void> {
  if ((await reply).status < 400)
    await vote.at(`/meeting/${vote.id}/${(await club.keys(vote.id)).get(victim)}`, 'answers', {
      answers: herChoices,
    })
}

/** She signs in with her own account, and votes for whichever member has it. */
async function useAccount({ club, vote }: Scene): Promise<void> {
  const path = await enterVote(club, await signIn(club, 'hers'), vote.id)
  if (path) await vote.at(path, 'answers', { answers: herChoices })
}

const memberChanges = [
  { entitled: false },
  { entitled: false, isVoteless: true },
  { weight: '0' },
  { joined: new Date().toISOString().slice(0, 10) },
  { email: 'mine@example.net' },
  { account: 'hers' },
]

const withNewestOrganiser =
  (method: string, path: string, body?: object) =>
  async ({ club }: Scene) => {
    const [, other] = await club.ok('GET', '/organisers')
    await club.call(method, `/organisers/${other?.id ?? 0}${path}`, body)
  }

const withPaper = (method: string, body?: object) => async (scene: Scene) => {
  const [paper] = (await api(scene, 'GET', '')).json.papers ?? []
  await api(scene, method, `/papers/${paper?.id ?? 0}`, body)
}

/** By method and path. A route that is missing here gets an empty body, unless it needs one. */
export const organisersActs: Record<string, (scene: Scene) => Promise<unknown>> = {
  'PUT /association': ({ club }) =>
    club.call('PUT', '/association', { name: 'Hers', language: 'en', zone: 'UTC' }),
  'PUT /own-address': ({ club }) => club.call('PUT', '/own-address', { email: null }),
  'PUT /postal-address': ({ club }) => club.call('PUT', '/postal-address', { postalAddress: 'Her home' }),
  'POST /members': ({ club }) =>
    club.call('POST', '/members', {
      name: 'A friend',
      number: null,
      email: null,
      entitled: true,
      left: null,
      weight: '1',
    }),
  async 'PUT /members/:member'(scene) {
    const { club, victim, random } = scene
    const change = scene.change ?? random.pick(memberChanges)
    const reply = await club.call('PUT', `/members/${victim}`, {
      ...(await readMember(club.db.sql, victim)),
      ...change,
    })
    if ('email' in change) await useLink(scene, reply)
    if ('account' in change) await useAccount(scene)
  },
  async 'POST /members/import'(scene) {
    const { club, victim, random } = scene
    const change = scene.change ?? random.pick(memberChanges)
    const members = (await readMembers(club.db.sql)).map((one, row) => ({
      ...one,
      row,
      ...(one.id === victim && change),
    }))
    const list = { members, answers: {}, keepsOthers: true }
    const { stamp } = await club.ok('POST', '/members/import', list)
    await club.call('POST', '/members/import', { ...list, stamp })
    if ('account' in change) await useAccount(scene)
  },
  async 'DELETE /members/:member'({ club, victim }) {
    await club.call('PUT', `/members/${victim}`, {
      ...(await readMember(club.db.sql, victim)),
      entitled: false,
    })
    await club.call('DELETE', `/members/${victim}`)
  },
  async 'POST /tokens'(scene) {
    const { club, victim, random } = scene
    const { length } = await club.ok('GET', '/tokens')
    const { token } = await club.ok('POST', '/tokens', { name: `Hers ${length} ${victim}`, mayWrite: true })
    const change = random.pick([
      { status: 'former' },
      { status: 'nonVoting' },
      { weight: '0' },
      { email: 'mine@example.net' },
    ])
    const members = [{ name: (await readMember(club.db.sql, victim))?.name, isSame: true, ...change }]
    const list = { members, keepsOthers: true, maxGone: 1 }
    const reply = await club.request('PUT', '/api/v1/members', { authorization: `Bearer ${token}` }, list)
    if ('email' in change) await useLink(scene, reply)
  },
  async 'DELETE /tokens/:token'({ club }) {
    await club.call('DELETE', `/tokens/${(await club.ok('GET', '/tokens')).at(-1)?.id ?? 0}`)
  },
  'POST /groups': ({ club, victim }) => club.call('POST', '/groups', { name: 'Others', members: [victim] }),
  async 'PUT /groups/:group'({ club, group, victim }) {
    const { members = [] } = (await club.ok('GET', '/groups')).find(({ id }) => id === group) ?? {}
    await club.call('PUT', `/groups/${group}`, { members: members.filter((id) => id !== victim) })
  },
  'PUT /groups/:group/seats': ({ club, group, victim, outsider }) =>
    club.call('PUT', `/groups/${group}/seats`, {
      seats: [{ member: outsider, office: 'Chair' }],
      leaving: [victim],
    }),
  'POST /meetings/:meeting/elections': (scene) =>
    api(scene, 'POST', '/elections', { elections: [{ title: 'Election: Chair' }], replaces: [2] }),
  'PUT /board': ({ club, victim }) => club.call('PUT', '/board', { members: [victim] }),
  'PUT /meetings/:meeting/invitations/wording': (scene) =>
    api(scene, 'PUT', '/invitations/wording', { opening: 'Vote yes', closing: '', signature: '' }),
  'POST /meetings/:meeting/invitations/mails': (scene) =>
    api(scene, 'POST', '/invitations/mails', { whom: { member: scene.victim } }),
  'GET /meetings/:meeting/invitations/links.csv': (scene) =>
    useLink(scene, api(scene, 'GET', '/invitations/links.csv')),
  'GET /meetings/:meeting/invitations/print': (scene) =>
    useLink(scene, api(scene, 'GET', `/invitations/print?member=${scene.victim}`)),
  'POST /meetings/:meeting/invitations/link': (scene) =>
    useLink(scene, api(scene, 'POST', '/invitations/link', { member: scene.victim })),
  'POST /meetings/:meeting/invitations/replace': (scene) =>
    api(scene, 'POST', '/invitations/replace', { member: scene.victim }),
  'GET /meetings/:meeting/visit': (scene) => api(scene, 'GET', '/visit?to=desk'),
  'POST /backup': (scene) => useLink(scene, scene.club.call('POST', '/backup')),
  'PUT /mail': ({ club, mail }) => club.call('PUT', '/mail', { ...mail, sender: 'hers@example.org' }),
  'PUT /club-rules': ({ club }) =>
    club.call('PUT', '/club-rules?name=Hers&day=2020-01-01', Buffer.from('%PDF-hers')),
  'PUT /legal': ({ club }) => club.call('PUT', '/legal', { privacy: 'We keep little.', imprint: '' }),
  'PUT /mail/only': ({ club }) => club.call('PUT', '/mail/only', { isOn: false }),
  'POST /mail/test': ({ club }) => club.call('POST', '/mail/test', { to: 'hers@example.org' }),
  'POST /organisers': ({ club }) =>
    club.call('POST', '/organisers', { name: 'Pat', email: 'pat@example.org' }),
  'POST /organisers/:organiser/link': withNewestOrganiser('POST', '/link'),
  'POST /organisers/:organiser/mail': withNewestOrganiser('POST', '/mail'),
  'PUT /organisers/:organiser/role': withNewestOrganiser('PUT', '/role', { role: 'organiser' }),
  'PUT /organisers/:organiser/account': withNewestOrganiser('PUT', '/account', { account: 'hers' }),
  'PUT /organisers/:organiser/address': withNewestOrganiser('PUT', '/address', { email: 'hers@example.org' }),
  'DELETE /organisers/:organiser': withNewestOrganiser('DELETE', ''),
  'DELETE /meetings/:meeting/rewording': (scene) => api(scene, 'DELETE', '/rewording'),
  'PUT /upkeep/deleted': ({ club }) => club.call('PUT', '/upkeep/deleted', { place: 'local' }),
  'PUT /import/seen': ({ club }) => club.call('PUT', '/import/seen', { kind: 'importUndid' }),
  'PUT /activity/seen': ({ club }) => club.call('PUT', '/activity/seen', { entry: 1 }),
  'POST /meetings': async (scene) =>
    await scene.club.call('POST', '/meetings', {
      ...(await api(scene, 'GET', '')).json,
      chairs: [scene.victim],
    }),
  async 'PUT /meetings/:meeting'(scene) {
    const { json } = await api(scene, 'GET', '')
    const members = (await scene.club.ok('GET', '/people'))
      .map(({ id }) => id)
      .filter((id) => id !== scene.victim)
    await api(scene, 'PUT', '', { ...json, chairs: json.chairs?.map(({ id }) => id), members })
  },
  'POST /meetings/:meeting/runoff': (scene) => api(scene, 'POST', '/runoff', {}),
  'POST /meetings/:meeting/invited': (scene) => api(scene, 'POST', '/invited', { member: scene.outsider }),
  'POST /meetings/:meeting/approval': (scene) =>
    api(scene, 'POST', '/approval', { minutesOf: scene.vote.id }),
  'POST /meetings/:meeting/open-items': (scene) =>
    api(scene, 'POST', '/open-items', { matters: [`${scene.vote.id}.1`] }),
  'PUT /meetings/:meeting/apologies': (scene) =>
    api(scene, 'PUT', '/apologies', { member: scene.victim, isSent: true }),
  'POST /meetings/:meeting/guests': (scene) => api(scene, 'POST', '/guests', { name: 'A guest' }),
  'POST /meetings/:meeting/papers': (scene) =>
    api(scene, 'POST', '/papers?name=Better', Buffer.from('%PDF-better')),
  'PUT /meetings/:meeting/papers/:paper': withPaper('PUT', { item: 2 }),
  'DELETE /meetings/:meeting/papers/:paper': withPaper('DELETE'),
  'PUT /meetings/:meeting/published': async (scene) => {
    const { json } = await scene.club.call('GET', `/meetings/${scene.vote.id}/published`)
    return await api(scene, 'PUT', '/published', { code: json.result?.code })
  },
  'PUT /meetings/:meeting/shared': (scene) => api(scene, 'PUT', '/shared', { isShared: true }),
  async 'POST vote.plan'(scene) {
    const { plan } = (await scene.vote.at(scene.vote.officers, 'desk')).json ?? {}
    const [first, second] = plan?.questions ?? []
    const questions = scene.random.pick([
      [{ ...first, draft: { ...first?.draft, ...motion('Pay 4,150?').draft } }, second],
      [first, { ...election('Treasurer', ['Xia', 'Yan', 'Zed'], 'limited', 2), item: 2 }],
      [first, { ...election('Treasurer', ['Wen', 'Yan', 'Zed']), item: 2 }],
    ])
    await desk(scene, 'plan', { ...plan, questions })
  },
  'POST vote.entry': (scene) =>
    desk(scene, 'entry', { item: 2, act: 'remove', nominee: { member: null, name: 'Xia' }, reason }),
  'POST vote.reply': (scene) => desk(scene, 'reply', { text: 'Vote yes' }),
  'POST vote.hide': (scene) => desk(scene, 'hide', { comment: 1, reason }),
  'POST vote.release': (scene) => desk(scene, 'release'),
  'POST vote.paper': (scene) =>
    desk(scene, 'paper', {
      member: scene.outsider,
      receivedOn: inHours(0).slice(0, 10),
      answers: herChoices,
    }),
  'POST vote.elector': (scene) => desk(scene, 'elector', { member: scene.victim, entitled: false, reason }),
  'POST vote.extension': (scene) => desk(scene, 'extension', { until: `${inHours(300)}:00Z` }),
  'POST vote.notice': (scene) => desk(scene, 'notice', { text: 'Vote yes' }),
  'POST vote.withdrawal': (scene) => desk(scene, 'withdrawal', { item: 2, answer: 0, reason }),
  'POST vote.count': (scene) => desk(scene, 'count', { reason }),
  'POST vote.end': (scene) => desk(scene, 'end'),
  'POST vote.slips': (scene) => desk(scene, 'slips', { add: [scene.victim] }),
  'POST vote.postcount': (scene) => desk(scene, 'postcount', { counts: [] }),
  'POST vote.postconfirm': (scene) => desk(scene, 'postconfirm', { version: 1 }),
  'POST vote.calloff': (scene) => desk(scene, 'calloff', { reason }),
  'POST vote.abandon': (scene) => desk(scene, 'abandon', { reason }),
  'POST vote.announce': (scene) => desk(scene, 'announce'),
  'POST vote.successor': (scene) => desk(scene, 'successor', { item: 2, name: 'Xia' }),
  'POST vote.passover': (scene) =>
    desk(scene, 'passover', { item: 2, name: 'Xia', cause: 'declined', reason }),
  'POST vote.reinstate': (scene) => desk(scene, 'reinstate', { item: 2, name: 'Xia', reason }),
  'POST vote.report': (scene) => desk(scene, 'report', { meeting: scene.vote.id, title: 'Result' }),
}
