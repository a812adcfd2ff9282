import type { TestContext } from 'node:test'
import type { Browser, Page } from 'playwright-core'
import { openPage } from './browser.ts'
import type { MeetingFixture } from './meeting-fixture.ts'
import type { Plenum } from './server.ts'

/**
 * This imitates the script of pgeu-system's page, and throws as it would if an assumption fails: there are at most five
 * answers, a tally has numbers, admins are told who has voted, and a poll stays unchanged until it is cleared.
 */
const script = `
const get = (selector) => document.querySelector(selector)
const { address, isAdmin } = JSON.parse(document.body.dataset.given)
const people = new Map()
let last = 0

function showPeople(changed) {
  for (const one of changed) people.set(one.id, one)
  const items = Array.from(people.values(), ({ id, name }) => {
    const item = document.createElement('li')
    item.dataset.id = id
    item.textContent = name
    return item
  })
  get('#people').replaceChildren(...items)
}

function showLine({ id, fromname, message }) {
  const item = document.createElement('li')
  item.textContent = fromname + ' ' + message
  get('#lines').append(item)
  last = Math.max(last, id)
}

function showPoll(poll) {
  const isNew = get('#poll').hidden
  get('#poll').hidden = !poll
  if (!poll) return
  if (isNew) {
    get('h2').innerText = poll.question
    for (const button of document.querySelectorAll('button')) button.hidden = true
    poll.answers.forEach((answer, n) => {
      const button = get('#answer-' + n)
      button.innerText = answer
      button.hidden = button.disabled = false
    })
    get('meter').max = people.size
  }
  if (isAdmin)
    for (const item of document.querySelectorAll('#people li'))
      item.className = poll.voted.includes(Number(item.dataset.id)) ? 'voted' : ''
  get('meter').value = poll.tally.reduce((sum, votes) => sum + votes)
}

const takes = {
  users: ({ users }) => (people.clear(), showPeople(users)),
  adduser: (one) => showPeople([one]),
  removeuser: ({ id }) => (people.delete(id), showPeople([])),
  message: showLine,
  messages: (lines) => lines.forEach(showLine),
  poll: showPoll,
  status: () => undefined,
}

let socket
function connect() {
  socket = new WebSocket(address + last)
  socket.onmessage = take
  socket.onclose = () => setTimeout(connect, 1000)
}
connect()

function take({ data }) {
  const frame = JSON.parse(data)
  get('#status').textContent = frame.type === 'error' ? frame.msg : 'Connected'
  if (frame.type !== 'error') takes[frame.type](frame.data)
}
for (const [n, button] of document.querySelectorAll('button').entries())
  button.onclick = () => {
    socket.send(JSON.stringify({ type: 'vote', question: get('h2').innerText, vote: n }))
    for (const other of document.querySelectorAll('button')) other.disabled = other === button
  }
`

const buttons = [0, 1, 2, 3, 4].map((n) => `<button id="answer-${n}"></button>`).join('')

/** Opens pgeu-system's page for a member. The test fails if the page's script fails. */
export async function openSitePage(
  t: TestContext,
  browser: Browser,
  plenum: Plenum,
  meeting: MeetingFixture,
  index: number,
  isAdmin = false,
): Promise<Page> {
  const address = plenum.socketUrl(`/ws/meeting/${meeting.id}/${meeting.key(index)}/`)
  const given = JSON.stringify({ address, isAdmin })
  const body = `<!doctype html><html lang="en"><title>Meeting</title><body data-given='${given}'>
    <p id="status"></p><ul id="people"></ul><ol id="lines"></ol>
    <section id="poll" hidden><h2></h2>${buttons}<meter></meter></section><script>${script}</script>`
  // The page must come from this machine, because Chromium lets no other page connect to it.
  const page = await openPage(t, browser, plenum, '/', { bypassCSP: true })
  await page.setContent(body)
  return page
}
