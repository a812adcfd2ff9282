// Each confirmed answer in advance is counted for the question that it was given to, or the minutes say why not and its
// member was told. The model knows nothing of the server's code: it keeps what each member was shown.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isDeepStrictEqual } from 'node:util'
import { freePort } from '../../../../demo/port.ts'
import { prepareMeeting, printedVersion, signedMinutes } from '../../../support/advance.ts'
import { ask, houseRules } from '../../../support/assembly.ts'
import { Association, openAssociation } from '../../../support/association.ts'
import { isLong } from '../../../support/long-form.ts'
import { inHours, LongVote } from '../../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../../support/mail-server.ts'
import { Random, seed } from '../../../support/random.ts'
import { backUp, restore } from '../../../support/restore.ts'
import { until } from '../../../support/until.ts'

const names = ['Ada', 'Ben', 'Cem', 'Dora', 'Eva', 'Finn', 'Gus']
const amendedRules = ['lapse', 'yesLapses', 'stand']
type Shown = { item: number; title: string; text: string; hasPaper: boolean; amended: string | null }
type Answer = { member: number; choice: number; isOnPaper: boolean; shown: Shown }

async function play(
  nodes: Association[],
  flags: string[],
  smtp,
  [chair, ...members]: number[],
  random: Random,
  seen: Set<string>,
) {
  const [club, far] = [nodes[0], nodes.at(-1)]
  const items = ['Roof', 'Lift', 'Gate'].map((title) => ({ kind: 'motion', title, text: 'Spend 100.' }))
  const first = random.pick(amendedRules)
  const prepared = await prepareMeeting(club, {
    chair,
    items,
    advance: { amended: first },
    meeting: { zone: 'UTC' },
  })
  const { id } = prepared
  let { vote } = prepared
  const ways = nodes.map((node) => new LongVote(node, id, vote.officers))
  const { rules } = await vote.desk()
  const [today, earlier] = [0, -72].map((hours) => inHours(hours).slice(0, 10))
  /** Whether a member's last take-back was today, or between the two days on which forms arrive. */
  const withdrawers = new Map<number, 'today' | 'between'>()
  const mailsBefore = smtp.received.length
  let desk = await far.join(id, chair)
  let model = {
    agenda: items.map(({ title, text }, n): Shown => ({
      item: n + 1,
      title,
      text,
      hasPaper: false,
      amended: first,
    })),
    lastItem: items.length,
    answers: [] as Answer[],
    forms: [] as { form: string; agenda: Shown[] }[],
    /** The incidents that the minutes must have, each with the member who must be mailed these words. */
    owed: [] as { type: string; member?: number; words?: string }[],
  }

  const same = (one: Shown, other: Shown) => isDeepStrictEqual({ ...one, item: 0 }, { ...other, item: 0 })
  const nowOf = ({ shown }: Answer) => model.agenda.find(({ item }) => item === shown.item)
  function fateOf(answer: Answer): string {
    const [{ shown }, now] = [answer, nowOf(answer)]
    if (now?.title !== shown.title || now.amended !== shown.amended) return 'lapsed'
    if (same(shown, now)) return 'same'
    return shown.amended === 'lapse' ? 'lapsed' : `changed to ${now.text} ${now.hasPaper}`
  }
  const answerOf = (member, item) =>
    model.answers.find((one) => one.member === member && one.shown.item === item)
  function store(answer: Answer): void {
    const before = answerOf(answer.member, answer.shown.item)
    model.answers = [...model.answers.filter((one) => one !== before), structuredClone(answer)]
  }

  /** An act that concerns answers has to be refused with their number, and done once that is confirmed. */
  async function act(inModel: () => unknown, send: (isKnown: boolean) => Promise<string>): Promise<void> {
    const before = model.answers.map(fateOf)
    inModel()
    for (const { shown, member } of model.answers) {
      const twin = shown.item === 0 && model.agenda.find((now) => same(shown, now))
      if (twin && !answerOf(member, twin.item)) shown.item = twin.item
    }
    const votes = model.answers.filter((one, n) => ![before[n], 'same'].includes(fateOf(one))).length
    if (votes > 0) assert.match(await send(false), new RegExp(`concerns ${votes} votes`))
    assert.equal(await send(votes > 0), 'done')
  }
  const atDesk = (command: object) => (advanceKnown: boolean) => ask(desk, { ...command, advanceKnown })
  const edit = (now: Shown, patch: object) =>
    act(() => Object.assign(now, patch), atDesk({ type: 'item', item: now.item, ...patch }))
  const setRule = (amended: string | null) =>
    act(
      () => model.agenda.forEach((one) => (one.amended = amended)),
      atDesk({
        type: 'rules',
        rules: { ...rules, advance: amended ? { ...rules.advance, amended } : undefined },
      }),
    )

  async function online(shown: Shown, member: number): Promise<void> {
    const choice = random.below(3)
    const { status, text } = await random
      .pick(ways)
      .as(member, 'answers', { answers: [{ item: shown.item, choice }] })
    assert.equal(status, 200, text)
    store({ member, choice, shown, isOnPaper: false })
  }
  async function onPaper(now: Shown, member: number): Promise<void> {
    model.forms.push({ form: await printedVersion(vote, member), agenda: structuredClone(model.agenda) })
    const { form, agenda } = random.pick(
      model.forms.filter((one) => one.agenda.some(({ item }) => item === now.item)),
    )
    const [shown, choice] = [agenda.find(({ item }) => item === now.item), random.below(3)]
    const receivedOn = random.chance(0.3) ? earlier : today
    const { json } = await random
      .pick(ways)
      .at(vote.officers, 'paper', { member, receivedOn, form, answers: [{ item: now.item, choice }] })
    const isTakenBack =
      withdrawers.has(member) && (receivedOn === earlier || withdrawers.get(member) === 'today')
    const isOnline = answerOf(member, now.item)?.isOnPaper === false
    assert.equal(json.code, isOnline ? 'votedOtherWay' : isTakenBack ? 'formTakenBack' : undefined)
    if (!json.code) store({ member, choice, shown, isOnPaper: true })
  }
  const events: Record<string, (now: Shown, member: number) => Promise<void>> = {
    title: (now) => edit(now, { title: now.title.endsWith('.') ? now.title.slice(0, -1) : `${now.title}.` }),
    text: (now) => edit(now, { text: `Spend ${random.pick([100, 500, 900])}.` }),
    async rules() {
      if (random.chance(0.5)) await setRule(null)
      await setRule(random.pick([first, ...amendedRules]))
    },
    async paper(now) {
      const paper = (await club.ok('GET', `/meetings/${id}`)).papers.find(({ item }) => item === now.item)
      await act(
        () => (now.hasPaper = !paper),
        async (isKnown) => {
          const { json } = paper
            ? await club.call('DELETE', `/meetings/${id}/papers/${paper.id}?advanceKnown=${isKnown}`)
            : await club.call(
                'POST',
                `/meetings/${id}/papers?name=offer.pdf&item=${now.item}&advanceKnown=${isKnown}`,
                Buffer.from('%PDF-1.4'),
              )
          return json.message ?? 'done'
        },
      )
    },
    async retype(now) {
      await act(
        () => {
          model.agenda = model.agenda.filter((one) => one !== now)
          for (const { shown } of model.answers) if (shown.item === now.item) shown.item = 0
        },
        atDesk({ type: 'removeitem', item: now.item }),
      )
      const item = ++model.lastItem
      await act(
        () => model.agenda.push({ ...now, item, hasPaper: false }),
        atDesk({ type: 'item', kind: 'motion', title: now.title, text: now.text }),
      )
    },
    async withdraw() {
      const { member } = random.pick(model.answers)
      const { status, text, json } = await random.pick(ways).as(member, 'takeback', {})
      assert.equal(status, 200, text)
      assert.deepEqual([json.answers, json.outdated], [[], []])
      withdrawers.set(member, random.chance(0.5) ? 'today' : 'between')
      if (withdrawers.get(member) === 'between')
        await club.db.sql`
          update plenum.taken_back set taken_at = taken_at - interval '2 days' where meeting_id = ${id} and member_id = ${member}`
      model.answers = model.answers.filter((one) => one.member !== member)
    },
    async takeBack() {
      const { member } = model.answers.find(({ isOnPaper }) => isOnPaper) ?? {}
      if (!member) return
      await vote.desk('paper', { member, receivedOn: today, answers: [], reason: 'The wrong member' })
      model.answers = model.answers.filter((one) => one.member !== member || !one.isOnPaper)
      model.owed.push({ type: 'paperTakenBack', member, words: 'The wrong member' })
    },
  }
  const mailIsOut = () =>
    until(
      'the mail is out',
      async () =>
        (await club.db.sql`select from plenum.post where kind = 'incident' and due_at is not null`).count ===
        0,
      60_000,
    )
  async function outage(): Promise<void> {
    await mailIsOut()
    await Promise.all(nodes.map(({ plenum }) => plenum.kill()))
    await club.db.sql`update plenum.long_clock set seen_at = seen_at - interval '1 hour'`
    for (const node of nodes) await node.start(flags)
    await until('the outage is known', async () =>
      (await vote.desk()).incidents.some(({ type }) => type === 'outage'),
    )
    model.owed.push({ type: 'outage' })
    desk = await far.join(id, chair)
  }
  async function loseAnswer(now: Shown, member: number): Promise<void> {
    // A mail that is being sent during the backup would wait until its claim runs out.
    await mailIsOut()
    const [file, kept] = [await backUp(club), structuredClone(model)]
    await online(now, member)
    await restore(club, file, { flags, args: ['-real'], others: nodes.slice(1) })
    club.cookie = await club.signIn()
    vote = new LongVote(club, id, (await club.ok('POST', `/meetings/${id}/pass`)).path)
    model = kept
    model.owed.push({ type: 'restored', member, words: 'restored from a backup' })
    desk = await far.join(id, chair)
  }

  const plan = [...Object.values(events), ...Object.values(events), outage, loseAnswer]
  while (plan.length > 0)
    for (const step of [online, online, onPaper, ...plan.splice(random.below(plan.length), 1)])
      await step(random.pick(model.agenda), random.pick(members))

  const give = async (command: object) => assert.equal(await atDesk(command)(true), 'done')
  await give({ type: 'open' })
  assert.equal((await vote.as(random.pick(members), 'takeback', {})).json.code, 'voteOver')
  const put = model.agenda.slice(random.below(2))
  for (const { item, title } of put)
    for (const question of [...(random.chance(0.5) ? [`Postpone ${title}?`] : []), title]) {
      const reworded =
        question === title
          ? random.chance(0.5) && { purpose: 'motion', question: `Adopt ${title}` }
          : { purpose: 'side' }
      const chosen = random.chance(0.5) && { majority: 'article25', isMajorityChosen: true }
      await give({ type: 'newpoll', kind: 'motion', question, item, minutes: 5, ...reworded, ...chosen })
      await give({ type: 'endpoll' })
    }
  await give({ type: 'finish' })
  const { polls, incidents } = (await signedMinutes(vote)).file.facts
  const counts = (one: Answer) =>
    put.includes(nowOf(one)) &&
    fateOf(one) !== 'lapsed' &&
    (fateOf(one) === 'same' || one.shown.amended === 'stand' || one.choice !== 0)
  for (const { question, votes } of polls)
    assert.deepEqual(
      new Map(votes.map((one) => [one.id, one.answer])),
      new Map(
        model.answers
          .filter((one) => counts(one) && one.shown.title === question.replace('Adopt ', ''))
          .map((one) => [one.member, one.choice]),
      ),
      question,
    )
  for (const answer of model.answers) {
    const { member, shown } = answer
    seen.add(counts(answer) ? 'counted' : 'not counted')
    if (counts(answer)) continue
    const type =
      fateOf(answer) !== 'lapsed' && put.includes(nowOf(answer)) ? 'advanceChanged' : 'advanceLapsed'
    assert.ok(
      incidents.some(
        (one) => one.type === type && one.members.includes(member) && one.titles.includes(shown.title),
      ),
      JSON.stringify(answer),
    )
    model.owed.push({
      type,
      member,
      words: `“${shown.title}”[^.]*(\\.”[^.]*)* ${type === 'advanceLapsed' ? 'lapsed' : 'answered an earlier'}`,
    })
  }
  await mailIsOut()
  for (const { type, member, words } of model.owed) {
    assert.ok(
      incidents.some((one) => one.type === type),
      type,
    )
    if (!member) continue
    const own = smtp.received
      .slice(mailsBefore)
      .filter(({ subject }) => subject.includes(names[members.indexOf(member) + 1]))
    assert.match(
      own
        .map(({ text }) => text)
        .join()
        .replace(/\s+/g, ' '),
      new RegExp(words),
    )
    assert.ok(
      (await vote.as(member, 'json')).json.notices.some((one) => one.type === type),
      type,
    )
  }
}

const drafts = {
  ordinary: null,
  statutes: { question: '', majority: 'statutes' },
  secret: { question: '', mode: 'secret' },
}

/** Adds a heading and a sub-item, and changes both between the answers. Each answer keeps the step by which it has lapsed. */
async function answerSubItem({ give, vote }, item: number, members: number[], random: Random) {
  const now = { above: 'ordinary', own: 'ordinary', text: 'Spend 100.' }
  const terms = () => (now.own === 'ordinary' ? now.above : now.own)
  const answers: { member: number; terms: string; text: string; lapsedBy: string | null }[] = []
  await give({ type: 'item', title: `Heading ${item}` })
  await give({ type: 'item', kind: 'motion', title: `Loan ${item}`, text: now.text, parent: item - 1 })
  const steps = {
    above() {
      now.above = random.pick(Object.keys(drafts))
      return { item: item - 1, draft: drafts[now.above] }
    },
    own() {
      now.own = now.own === 'ordinary' ? 'statutes' : 'ordinary'
      return { item, draft: drafts[now.own] }
    },
    text() {
      now.text = `Spend ${random.pick([100, 500])}.`
      return { item, text: now.text }
    },
  }
  for (const member of members) {
    if (terms() !== 'secret') {
      assert.equal((await vote.as(member, 'answers', { answers: [{ item, choice: 1 }] })).status, 200)
      answers.push({ member, terms: terms(), text: now.text, lapsedBy: null })
    }
    const step = random.pick(['above', 'above', 'above', 'own', 'text'])
    await give({ type: 'item', ...steps[step](), advanceKnown: true })
    for (const one of answers)
      one.lapsedBy = one.terms === terms() && one.text === now.text ? null : (one.lapsedBy ?? step)
  }
  return { item, answers, ...now }
}

/** A lapsed answer never counts. Its question is refused until the chair knows, with a purpose or without. */
async function playInherited(club: Association, [chair, ...members]: number[], random: Random) {
  const rules = { majorities: houseRules.majorities }
  const meeting = await prepareMeeting(club, { chair, items: [], advance: { amended: 'lapse' }, rules })
  const { give, desk, vote } = meeting
  const subItems = []
  for (let item = 2; item <= 32; item += 2)
    subItems.push(await answerSubItem(meeting, item, members.slice(0, 3), random))
  await give({ type: 'open' })
  for (const subItem of subItems) {
    const { item, answers, above, own } = subItem
    const hasMajority = own === 'statutes' || (above === 'statutes' && random.chance(0.5))
    const terms = {
      ...(hasMajority && { majority: 'statutes' }),
      ...(random.chance(0.5) && { purpose: 'motion' }),
    }
    const command = { type: 'newpoll', kind: 'motion', question: `Loan ${item}`, item, minutes: 5, ...terms }
    const isRefused = answers.some((one) => one.lapsedBy)
    assert.match(
      await ask(desk, command),
      isRefused ? /in advance/ : /^done$/,
      JSON.stringify([subItem, terms]),
    )
    if (isRefused) await give({ ...command, advanceKnown: true })
    await give({ type: 'endpoll' })
  }
  await give({ type: 'finish' })
  const { polls, incidents } = (await signedMinutes(vote)).file.facts
  for (const [n, { answers }] of subItems.entries()) {
    const leftOut = incidents.flatMap((one) =>
      one.type === 'advanceLeftOut' && one.number === n + 1 ? one.members : [],
    )
    for (const { member, lapsedBy } of answers) {
      assert.equal(
        polls[n].votes.some(({ id }) => id === member),
        lapsedBy === null,
      )
      assert.equal(leftOut.includes(member), lapsedBy !== null)
    }
  }
}

test('answers lapse through inherited terms as through an item’s own', async (t) => {
  const club = await openAssociation(t, ['-rate', '0'])
  const people = await club.addMembers(names.map((name) => ({ name })))
  for (let round = 0; round < (isLong ? 20 : 1); round++)
    await playInherited(club, people, new Random(seed * 100 + round))
})

for (const count of [1, 2])
  test(`each answer in advance counts for what was asked, or its member and the minutes are told: ${count} nodes`, async (t) => {
    const flags = ['-rate', '0', ...(count > 1 ? ['-bus', 'postgres'] : [])]
    const nodes: Association[] = []
    t.after(() => nodes[1]?.plenum.kill())
    const club = await openAssociation(t, flags, trustingMail)
    nodes.push(club)
    if (count > 1) {
      nodes.push(
        Object.assign(new Association(club.db, `http://127.0.0.1:${await freePort()}`, club.link), {
          env: trustingMail,
        }),
      )
      await nodes[1].start(flags)
    }
    const smtp = await openMailServer(t)
    await club.ok('PUT', '/mail', smtp.settings)
    const people = await club.addMembers(names.map((name) => ({ name, email: `${name}@example.org` })))
    const seen = new Set<string>()
    for (let round = 0; round < (isLong ? 20 : 1); round++)
      await play(nodes, flags, smtp, people, new Random(seed * 100 + round * 2 + count), seen)
    assert.equal(seen.size, 2, 'some answers are counted, and some are not')
  })
