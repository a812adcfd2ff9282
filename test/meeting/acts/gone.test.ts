// What the minutes say of those whom a chair has marked as gone.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { flat, openSociety } from '../../support/society.ts'
import { motion } from '../../support/real-meeting.ts'
import { verifyBoth } from '../../support/verifiers.ts'

const { club, ids, names, call } = await openSociety(['-grace', '0'])
const titles = ['Agenda', 'Lights', 'Boat']

/** Seven are online, and Gus holds the proxy of Kit. Then his connection is lost. */
async function loseGus() {
  const items = titles.map((title) => motion(title, `${title} it is.`))
  const { meeting, phones, cast, open, finish } = await call({ online: names.slice(0, 7), items })
  await meeting.give({ type: 'mandate', principal: ids.Kit, holder: ids.Gus })
  await open()
  await phones.Gus.reset()
  delete phones.Gus
  await meeting.desk.next('removeuser', ({ data }) => data.id === ids.Gus)
  const hold = (title: string, votes: string, gone?: number[]) =>
    meeting.put(title, {}, async (poll) => {
      await cast(poll, votes, title)
      if (gone) await meeting.give({ type: 'endpoll', poll, gone })
    })
  async function read() {
    const minutes = await finish()
    const acts = minutes.acts
      .filter(({ kind }) => kind.endsWith('Gone'))
      .map(({ kind, name, polls, toldAt }) => [kind, name, polls?.length, toldAt?.length])
    return { ...minutes, acts, full: flat((await minutes.vote.minutes('minutes.txt')).text) }
  }
  const comeBack = async () => void (phones.Gus = await club.join(meeting.id, ids.Gus))
  return { meeting, hold, comeBack, read }
}

test('only the full minutes name somebody who was marked as gone and stayed away', async () => {
  const { hold, read } = await loseGus()
  await hold('Agenda', 'yyyyyy', [ids.Gus])
  await hold('Lights', 'yyyynn')
  const { acts, short, full } = await read()
  assert.deepEqual(acts, [['markedGone', 'Gus', undefined, undefined]])
  assert.match(full, /Olga marked Gus as gone\./)
  assert.doesNotMatch(short, /gone/)
})

test('a return is told at the close votes that the member and their proxies missed', async () => {
  const { hold, comeBack, read } = await loseGus()
  await hold('Agenda', 'yyyyyy', [ids.Gus])
  await hold('Lights', 'yyyynn')
  await comeBack()
  await hold('Boat', 'yyyynn', [])
  const { acts, short, boxes, forPublic, vote } = await read()
  assert.deepEqual(acts, [
    ['markedGone', 'Gus', undefined, undefined],
    ['missedWhileGone', 'Gus', 2, 1],
    ['holderMissedWhileGone', 'Kit', 2, 1],
  ])
  assert.match(
    short,
    /Lights it is\. 4 for, 2 against.*Gus, whom Olga had marked as gone, did not vote, but was back later\. The proxy of Kit was not used.*Boat/,
  )
  assert.deepEqual(boxes, [])
  assert.doesNotMatch(forPublic, /Gus|Kit|Olga/)
  assert.equal((await verifyBoth((await vote.minutes()).json)).status, 0)
})

test('a check-in is a return too, and whoever votes again in time has missed only the first vote', async () => {
  const { meeting, hold, read } = await loseGus()
  await hold('Agenda', 'yyyynn', [ids.Gus])
  await meeting.arrive('Gus')
  await meeting.hands('Lights', [5, 3, 0])
  assert.deepEqual((await read()).acts.slice(1), [
    ['missedWhileGone', 'Gus', 1, 1],
    ['holderMissedWhileGone', 'Kit', 1, 1],
  ])
})

test('a sleeper who was skipped without a mark adds nothing to the minutes', async () => {
  const { hold, comeBack, read } = await loseGus()
  await hold('Agenda', 'yyyynn', [])
  await comeBack()
  const { acts, full } = await read()
  assert.deepEqual(acts, [])
  assert.doesNotMatch(full, /as gone/)
})
