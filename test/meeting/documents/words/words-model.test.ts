// Whatever a meeting does to a motion, only the words that were voted on stand on its ballot and above its decision.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { choicesOf } from '../../../../src/meeting/documents/short/extract.ts'
import { wordingOf } from '../../../../src/meeting/parts/agenda/standing/wording.ts'
import { ancestorsOf } from '../../../../src/meeting/parts/agenda/tree.ts'
import type { Item } from '../../../../src/page/client/live/assembly/items.ts'
import { decisionsShown } from '../../../../src/page/client/proceedings/decisions.ts'
import { decisionsOf } from '../../../support/decisions.ts'
import { openMailingClub } from '../../../support/mailing-club.ts'
import { Random, seed } from '../../../support/random.ts'
import { until } from '../../../support/until.ts'
import { amountsIn, newAmount, WordedMeeting } from './worded-meeting.ts'

const { club, members, takeMails } = await openMailingClub(['-rate', '0'])
const ids = { Ada: members[0], Bo: members[1] }

const proviso = ', provided that the committee has first asked three firms for their prices in writing'
const pastedForms: ((words: string) => string)[] = [
  (words) => `Motion: ${words}`,
  (words) => `Motion: ${words}, for:\n   - the water\n   - the paths`,
  (words) => `Motion: ${words}${proviso.repeat(3)}.`,
  (words) => `Rent of the plots\n   Motion: ${words}.`,
  (words) => `Business that members have sent in\n   a) Motion: ${words}${proviso.repeat(2)}`,
  (words) => `Business of the committee\n   a) Motion: ${words}`,
]

const agendaText = (random: Random): string =>
  random
    .shuffled(pastedForms)
    .map((form, n) => `${n + 1}. ${form(`That the rent rises to ${newAmount()}`)}`)
    .join('\n')

type Course = (meeting: WordedMeeting, id: number, random: Random) => Promise<void>

const debate: Course = async (meeting, id, random) => {
  if (random.chance(0.2)) await meeting.edit(id)
  while (random.chance(0.4)) await meeting.amend(id, random.chance(0.3), random.chance(0.7))
}

const settle: Course = async (meeting, id, random) => {
  if (random.chance(0.3)) return await meeting.press(id, 'do.postpone')
  await meeting.vote(id, random.chance(0.6))
  if (meeting.carried.has(id) && !meeting.state.result.text && random.chance(0.4)) await meeting.change(id)
}

const divide: Course = async (meeting, id, random) => {
  const parts = await meeting.divide(id)
  if (random.chance(0.25)) return await meeting.voteJointly(id, 'motion')
  if (random.chance(0.25)) {
    await meeting.press(id, 'do.undivide')
    meeting.slips.push(...parts.flatMap((part) => amountsIn(meeting.wordings.get(part))))
    return await settle(meeting, id, random)
  }
  for (const part of parts) for (const course of [debate, settle]) await course(meeting, part, random)
}

/** These take turns, so that a few rounds have them all. */
const waysToCounter = ['choice', 'rivalFirst', 'rejected', 'withdrawn']
let countered = 0

const counter: Course = async (meeting, id, random) => {
  const rival = await meeting.counter(id, random.chance(0.3))
  const way = waysToCounter[countered++ % waysToCounter.length]
  if (way === 'choice') return await meeting.voteJointly(id, 'choice')
  if (way === 'rivalFirst') return await meeting.vote(rival, true)
  await (way === 'rejected' ? meeting.vote(id, false) : meeting.press(id, 'do.withdraw'))
  if (way === 'withdrawn' && meeting.at(rival).state !== 'now')
    meeting.faults.push(`passed over: ${meeting.at(rival).title}`)
  for (const course of [debate, settle]) await course(meeting, rival, random)
}

const decideFurther: Course = async (meeting, id, random) => {
  let last = id
  while (meeting.at(id).state !== 'withdrawn' && random.chance(0.45)) {
    last = await meeting.addFurther(last)
    if (meeting.at(last).parent !== id) meeting.faults.push(`not side by side: ${meeting.at(last).label}`)
    await settle(meeting, last, random)
  }
}

/** Each resolution in a plain text, after the headings that it stands under. */
function resolutionsIn(text: string): string[] {
  const lines = text.split('\n')
  let headings: string[] = []
  return lines.flatMap((line, n) => {
    if (/^-{3,}$/.test(line)) headings = [lines[n - 1]]
    if (/^\.{3,}$/.test(line)) headings = [headings[0], lines[n - 1]]
    return line.startsWith('Resolved') ? [...headings, line].join(' | ') : []
  })
}

async function readMail({ id }: WordedMeeting): Promise<string> {
  await takeMails()
  const path = `/meeting/${id}/${(await club.keys(id)).get(ids.Ada)}/minutes.mails`
  await club.request('POST', path, { origin: club.origin }, Buffer.from(''))
  return (await takeMails()).find(({ to }) => to[0] === 'bo@example.org').text
}

/** What each outlet says of the decisions that were carried. */
async function finishAndRead(meeting: WordedMeeting) {
  const { short, vote, facts } = await meeting.finish()
  const choices = choicesOf(facts).map(({ id }) => id)
  const carried = [...meeting.carried].map((id) => meeting.at(id))
  const full = (await vote.minutes('minutes.txt')).text.split('\n')
  const extractedWith = (item: Item): Item =>
    [item, ...ancestorsOf(meeting.state.agenda, item)].find((one) => choices.includes(one.id))
  const query = carried.map((item) => `item=${extractedWith(item).id}`).join('&')
  const extract = query && JSON.parse((await vote.minutes(`minutes.extract.json?${query}`)).text).extract.text
  const listed = (await decisionsOf(club)).filter(
    (one) => one.meeting === meeting.id && ['carried', 'chosen'].includes(one.verdict),
  )
  const outlets = {
    minutes: resolutionsIn(short),
    extract: resolutionsIn(extract),
    full: carried.map(
      (item) => `${full.find((line) => line.startsWith(`Item ${item.label}:`))} | ${item.text}`,
    ),
    list: listed.map(({ name, subject, wording }) => [name, subject, wording].join(' | ')),
    mail: (await readMail(meeting)).split('\n\n').filter((one) => one.includes('Resolved')),
    screen: decisionsShown(meeting.state).flatMap(({ name, words, isAdopted }) =>
      isAdopted ? `${name} | ${words}` : [],
    ),
  }
  return { short, outlets }
}

/** These say that their words are not the resolved ones. */
const labelledQuotations = /Put forward: .*|on the agenda: [^)\n]*|“[^”]*”/gi

async function checkOutlets(meeting: WordedMeeting): Promise<void> {
  const { faults, carried, wordings, amendments, slips } = meeting
  const { short, outlets } = await finishAndRead(meeting)
  const resolved = [...carried].map((id) => wordings.get(id))
  for (const [outlet, texts] of Object.entries(outlets)) {
    for (const text of texts) meeting.allowOnly(resolved, outlet, text.replaceAll(labelledQuotations, ''))
    const whole = outlet === 'minutes' || outlet === 'extract' ? short : texts.join()
    for (const amount of resolved.flatMap(amountsIn))
      if (!whole.includes(amount)) faults.push(`missing in ${outlet}: ${amount}`)
  }
  for (const amount of amendments)
    if (!short.includes(`by “${amount}`)) faults.push(`amendment not minuted: ${amount}`)
  for (const amount of slips) if (short.includes(amount)) faults.push(`minuted but never put: ${amount}`)
  for (const [heading] of short.matchAll(/^[\d.]+( \(.*\))?(?=\n\.{3})/gm))
    faults.push(`bare heading: ${heading}`)
}

async function hold(meeting: WordedMeeting, random: Random): Promise<void> {
  const motions = meeting.noteMotions()
  await meeting.open('Ada', 'Bo')
  for (const { id, parent } of motions) {
    const isUnderMotion = motions.some((one) => one.id === parent)
    const own = [debate, random.pick([settle, settle, divide, counter])]
    // A decision can also come before the fate of the motion above it.
    const courses = isUnderMotion ? [settle] : own.toSpliced(random.pick([0, 2, 2]), 0, decideFurther)
    for (const course of courses) {
      if (meeting.at(id).state === 'postponed') break
      await course(meeting, id, random)
    }
  }
  await checkOutlets(meeting)
}

async function call(plan: object): Promise<WordedMeeting> {
  const meeting = new WordedMeeting(club, ids)
  await meeting.call([], {}, plan)
  return meeting
}

async function checkCopy(first: WordedMeeting): Promise<void> {
  const motions = (await call({ copyOf: first.id })).noteMotions()
  assert.ok(motions.length > 0)
  for (const motion of motions) {
    if (!first.everMoved.has(wordingOf(motion))) first.faults.push(`copied as: ${wordingOf(motion)}`)
    first.allowOnly([wordingOf(motion)], 'title of a copy', motion.title)
  }
}

async function takeUpFrom(first: WordedMeeting, next: WordedMeeting): Promise<void> {
  const postponed = first.state.agenda.filter(({ state }) => state === 'postponed')
  if (postponed.length === 0) return
  next.resolvedBefore.push(...[...first.carried].map((id) => first.wordings.get(id)))
  const matters = postponed.map(({ id }) => `${first.id}.${id}`)
  await club.ok('POST', `/meetings/${next.id}/open-items`, { matters })
  await until('they are taken up', () => next.state.agenda.length > 0)
  for (const [n, { id }] of postponed.entries()) {
    const words = wordingOf(next.state.agenda.find(({ origin }) => origin?.matter === matters[n]))
    if (words !== first.wordings.get(id)) first.faults.push(`came back as: ${words}`)
  }
}

for (let round = 0; round < 8; round++)
  test(`no replaced or defeated words stand at a decision, and none are lost: seed ${seed}, round ${round}`, async () => {
    const random = new Random(seed * 100 + round)
    const first = await call({ title: `Spring ${round}` })
    await first.paste(agendaText(random))
    assert.equal(
      first.noteMotions().flatMap((motion) => amountsIn(wordingOf(motion))).length,
      pastedForms.length,
    )
    await hold(first, random)
    await checkCopy(first)
    const next = await call({ title: `Autumn ${round}` })
    await takeUpFrom(first, next)
    await hold(next, random)
    const faults = [...first.faults, ...next.faults]
    assert.equal(faults.length, 0, faults.join('\n'))
  })
