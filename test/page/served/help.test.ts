import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { after, test } from 'node:test'
import { openAssociation } from '../../support/association.ts'
import { helpFor } from '../../../src/page/client/organise/help-topics.ts'

const club = await openAssociation({ after })
const get = (query: string) => club.request('GET', `/help${query}`, {})
const linksIn = (html: string) => Array.from(html.matchAll(/href="\?page=([^"]+)"/g), ([, to]) => to)

test('every link from a screen, and from one page of the help to another, leads to its section', async () => {
  const fromScreens = readdirSync('src', { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.tsx?$/.test(file))
    .flatMap(
      (file) =>
        readFileSync(`src/${file}`, 'utf8').match(/(?<=['"=])(organiser|chair|member)\/[a-z#-]+(?=['"])/g) ??
        [],
    )
  assert.ok(fromScreens.length > 30)
  const targets = new Set([...fromScreens, ...linksIn((await get('')).text)])
  for (const target of targets) {
    const [page, anchor] = target.split('#')
    const { status, text } = await get(`?page=${page}`)
    assert.equal(status, 200, target)
    assert.ok(anchor === undefined || text.includes(` id="${anchor}"`), target)
    assert.doesNotMatch(text, /href="[^":]*\.md/, target)
    for (const next of linksIn(text)) targets.add(next)
  }
})

test('the search puts the fitting section first, and keeps what is typed as text', async () => {
  assert.equal(linksIn((await get('?search=Lost+link')).text)[0], 'organiser/invitations#a-link-is-lost')
  const { text } = await get('?search=%22%3E%3Cxyzzy%3E')
  assert.match(text, /Nothing found/)
  assert.doesNotMatch(text, /<xyzzy/)
  assert.equal((await get(`?search=${'x'.repeat(101)}`)).status, 400)
  assert.equal((await get('?page=../README')).status, 404)
})

test('the search takes everyday words and other endings, and quotes a passage without its markup', async () => {
  for (const [question, target] of [
    ['How do I cancel a vote?', 'organiser/votes#call-the-vote-off'],
    ['inviting by email', 'organiser/invitations#invite-by-e-mail'],
    ['AGM', 'organiser/meetings#call-a-meeting'],
    ['postal vote', 'organiser/votes#enter-a-paper-answer'],
    ['new secretary', 'organiser/activity#add-an-organiser'],
    ['new secretary', 'organiser/activity#hand-over-to-a-new-secretary'],
    ['handover', 'organiser/activity#hand-over-to-a-new-secretary'],
    ['successor', 'organiser/activity#hand-over-to-a-new-secretary'],
    ['member died', 'organiser/members#change-one-member'],
    ['wrong attachment', 'organiser/incidents#the-question'],
  ]) {
    const { text } = await get(`?search=${encodeURIComponent(question)}`)
    assert.ok(linksIn(text).slice(0, 3).includes(target), question)
  }
  assert.match((await get('?search=request+for+a+lost+link')).text, /<br>a request for a lost link: a day/)
})

test('a long page lists its sections before the first of them', async () => {
  const [top] = (await get('?page=organiser/votes')).text.split('<h2')
  assert.match(top, /href="#get-the-result"/)
})

test('each section of the organiser’s page has a help topic of its own', () => {
  const office = readFileSync(
    new URL('../../../src/page/client/organise/office.tsx', import.meta.url),
    'utf8',
  )
  const sections = Array.from(office.matchAll(/section === '(\w+)'/g), ([, name]) => name)
  assert.ok(sections.length > 10)
  assert.deepEqual(
    sections.filter((name) => helpFor(name) === helpFor('unknown')),
    [],
  )
})

test('the released address of a page that has moved still leads to its subject', async () => {
  assert.match((await get('?page=operator/online')).text, /id="if-the-link-does-not-open"/)
})

test('the released address of a renamed section still leads to it', async () => {
  const { text } = await get('?page=chair/hall')
  assert.match(text, /id="count-votes-on-paper"><\/span><h2 id="count-the-halls-votes"/)
})

test('every page that a release has served is still served', async () => {
  const released = {
    '': 'pgeu-system promises secrecy',
    'chair/': 'advance assembly elections guests hall minutes open-items prepare shares',
    'clients/': 'long-votes verifying',
    'member/': 'notes officers secret secret-days taking-part verify voting-for-days your-link',
    'operator/': 'association backup online',
    'organiser/':
      'activity committee erasing incidents invitations meetings members postal privacy starting table tellers votes',
    'reference/': 'browsers counting imports presets',
  }
  for (const [folder, names] of Object.entries(released))
    for (const name of names.split(' '))
      assert.equal((await get(`?page=${folder}${name}`)).status, 200, folder + name)
})
