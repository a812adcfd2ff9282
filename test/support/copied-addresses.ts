import assert from 'node:assert/strict'
import type { Page } from 'playwright-core'
import { handleOf } from '../../src/edge/handles/key-cookie.ts'
import { houseRules } from './assembly.ts'
import type { Association } from './association.ts'
import { homeOf } from './decisions.ts'
import { press, shows, type Window } from './engine.ts'
import { makeLongVote } from './long-vote.ts'
import { finishedMinutes, give } from './officers.ts'

/** The path that a browser shows once it has opened this one. */
export const withHandle = (path: string): string => path.replace(/(?<=[/=])[\w-]{54}(?![\w-])/, handleOf)

/** Puts back the key that this browser keeps for the handle in an address. */
export async function withOwnKey(page: Page, address: string): Promise<string> {
  const [handle] = /handle-[\w-]+/.exec(address)
  const { value } = (await page.context().cookies()).find(({ name }) => name.endsWith(handle))
  return address.replace(handle, value)
}

/** Runs in the page. */
const addresses = `JSON.stringify([location.href, ...[...document.links].map((link) => link.href),
  ...[...document.forms].map((form) => form.action), ...[...document.querySelectorAll('[formaction]')].map((one) => one.formAction)])`

/**
 * Takes a member and a chair through an evening and a written vote in the `own` browser. It collects each page's address and all
 * its links and forms, and then opens every one of them in the `other` browser.
 */
export async function tryCopiedAddresses(club: Association, own: Window, other: Window): Promise<void> {
  const [ada, bo] = await club.addMembers([
    { name: 'Ada Müller' },
    { name: 'Bo Ek', email: 'bo@example.org' },
  ])
  const id = await club.schedule(ada, { title: 'Spring meeting' })
  await club.ok('POST', `/meetings/${id}/papers?name=Accounts.pdf`, Buffer.from('%PDF-1.4\n%%EOF\n'))
  await club.ok('PUT', '/club-rules?name=Rules.pdf&day=2020-01-01', Buffer.from('%PDF-1.4\n%%EOF\n'))
  await club.call('GET', `/meetings/${id}/invitations/print`)
  const vote = await makeLongVote(club, { chair: ada })
  const [keys, voteKeys, home] = [await club.keys(id), await club.keys(vote.id), await homeOf(club, bo)]
  const secrets = [...keys.values(), ...voteKeys.values(), home.slice(-54)]
  const [chairs, members, voters] = [
    `${id}/${keys.get(ada)}`,
    `${id}/${keys.get(bo)}`,
    `${vote.id}/${voteKeys.get(bo)}`,
  ]

  const met = new Set<string>()
  async function collect(text: string): Promise<void> {
    await shows(own, text)
    const html = String(await own.evaluate('location.href + document.documentElement.outerHTML'))
    assert.ok(!secrets.some((secret) => html.includes(secret)), `the page with "${text}" has a key`)
    for (const address of JSON.parse(String(await own.evaluate(addresses))))
      if (address.includes('handle-')) met.add(address.split('#')[0])
  }
  async function open(path: string, text: string): Promise<void> {
    await own.goto(club.origin + path)
    await collect(text)
  }

  await open(home, 'Read and vote')
  await open(`/join/${members}/list`, 'Help')
  await open(`/join/${members}`, 'Accounts.pdf')
  await press(own, 'Go to the meeting')
  await collect('You are in')
  const desk = await club.join(id, ada)
  await give(
    desk,
    { type: 'rules', rules: houseRules },
    { type: 'item', title: 'The roof' },
    { type: 'open' },
  )
  await open(`/meeting/${members}`, 'Spring meeting')
  await open(`/meeting/${members}/record`, 'Print')
  await open(`/meeting/${chairs}`, 'The meeting is open')
  await open(`/meeting/${chairs}/hall`, 'present')
  await own.goto('about:blank')
  await finishedMinutes(club, id, await club.join(id, ada))
  for (const who of [members, chairs]) {
    await open(`/meeting/${who}`, 'the minutes')
    await open(`/meeting/${who}/minutes?form=short`, 'Print')
  }
  await open(`/meeting/${chairs}/minutes`, 'Print')
  await open(`/meeting/${chairs}/minutes.write`, 'Add a task')
  await open(`/meeting/${chairs}/minutes.choose`, 'Extract')
  await open(`/join/${chairs}/send`, 'minutes')
  await open(`/meeting/${members}/check`, 'Spring meeting')

  await open(`/join/${voters}/form`, 'Print')
  await open(`/join/${voters}`, 'Buy a boat?')
  for (const control of ['Yes', 'Review your vote', 'Send my vote']) await press(own, control)
  await collect('Your vote is stored')
  assert.equal((await vote.desk()).turnout.voted, 1)
  await vote.end()
  await open(`/meeting/${voters}/vote`, 'minutes')
  await open(`/meeting/${voters}/minutes?form=short`, 'Print')

  for (const kind of [
    /list=/,
    /papers\/\d/,
    /minutes\.docx/,
    /minutes\.write/,
    /\/record$/,
    /\/vote$/,
    /token=/,
  ])
    assert.ok(
      [...met].some((address) => kind.test(address)),
      `no address is like ${kind}`,
    )
  for (const address of met) {
    await other.goto(address)
    assert.equal(
      await other.evaluate(`document.querySelector('h1').innerText`),
      'Open your own link',
      address,
    )
  }
}
