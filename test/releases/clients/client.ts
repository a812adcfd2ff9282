// What the client scripts share. It knows Plenum only by its command line, its routes and its websocket.
// A change to what they send or expect is a break, and needs an upgrade step in the changelog.
import assert from 'node:assert/strict'
import { execFile, spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { chmod, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { WebSocket } from 'ws'
import { freePort } from '../../../demo/port.ts'
import { tether } from '../../../src/edge/process/tether.ts'
import { builtBundle } from '../../support/server.ts'

const env = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^(PLENUM_|PG|NODE_)/.test(name)),
)

export const [yes, no] = [0, 1]
export const names = ['Ada', 'Ben', 'Cem', 'Dora', 'Eva']
export const pdf = (words) => Buffer.from(`%PDF-1.7\n% ${words}\n%%EOF`)
const inDays = (days) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 16)
export const listOf = (some) => ['name,email', ...some.map((one) => `${one},${one}@example.org`)].join('\n')

async function until(what, find) {
  for (let tries = 0; tries < 1800; tries++) {
    const found = await find()
    if (found) return found
    await wait(100)
  }
  return assert.fail(`it never happened that ${what}`)
}

/** An association in a data folder. */
export class Club {
  async open() {
    this.folder = await mkdtemp(join(tmpdir(), 'plenum-client-'))
    // Under root, PostgreSQL runs as another user.
    await chmod(this.folder, 0o755)
    this.listen = `127.0.0.1:${await freePort()}`
    this.origin = `http://${this.listen}`
    this.data = join(this.folder, 'club')
    this.flags = ['-data', this.data, '-listen', this.listen, '-origin', this.origin, '-timezone', 'UTC']
    await this.start()
    const link = /organise#(\S+)/.exec(await this.run(0, 'organiser'))[1]
    const { headers } = await this.request(200, 'POST', '/organise/session', { link })
    this.cookie = headers.get('set-cookie').split(';')[0]
    await this.api('PUT', '/association', { name: 'Rowing Club', language: 'en', zone: 'UTC' })
    await this.run(0, 'import', await this.file('members.csv', listOf(names)))
  }

  async close() {
    await this.stop()
    await rm(this.folder, { recursive: true, force: true, maxRetries: 10 })
  }

  async start() {
    const args = [
      builtBundle,
      'serve',
      ...this.flags,
      '-rate',
      '0',
      '-poll',
      '0.2',
      '-requesttimeout',
      '3600',
    ]
    this.server = spawn(process.execPath, args, { env, stdio: ['ignore', 'ignore', 'pipe'] })
    tether(this.server, 'KILL')
    this.exited = once(this.server, 'exit')
    let log = ''
    this.server.stderr.on('data', (part) => (log += part))
    await until('the server is ready', async () => {
      assert.equal(this.server.exitCode, null, log)
      return (await fetch(`${this.origin}/readyz`).catch(() => null))?.ok
    })
  }

  async stop() {
    this.server.kill()
    assert.deepEqual(await this.exited, [0, null])
  }

  async file(name, content) {
    await writeFile(join(this.folder, name), content)
    return name
  }

  /** Runs a command with just these arguments, expects this exit status, and returns its standard output. */
  async runBare(status, ...args) {
    const { code, stdout, stderr } = await new Promise((resolve) => {
      const done = (error, stdout, stderr) => resolve({ code: error ? error.code : 0, stdout, stderr })
      execFile(process.execPath, [builtBundle, ...args], { cwd: this.folder, env }, done).stdin.end()
    })
    assert.equal(code, status, `plenum ${args.join(' ')} exits with ${code}: ${stdout}${stderr}`)
    return stdout.trim()
  }

  run(status, ...args) {
    return this.runBare(status, ...args, ...this.flags)
  }

  /** Expects this status, unless it is null. */
  async request(status, method, path, body) {
    const isFile = Buffer.isBuffer(body)
    const response = await fetch(this.origin + path, {
      method,
      headers: {
        origin: this.origin,
        connection: 'close',
        'content-type': isFile ? 'application/pdf' : 'application/json',
        ...(this.cookie && path.startsWith('/organise') && { cookie: this.cookie }),
      },
      ...(body && { body: isFile ? body : JSON.stringify(body) }),
    })
    const text = await response.text()
    assert.equal(response.status, status ?? response.status, `${method} ${path}: ${response.status} ${text}`)
    const { headers } = response
    return { text, headers, json: headers.get('content-type')?.includes('json') ? JSON.parse(text) : null }
  }

  async api(method, path, body) {
    return (await this.request(200, method, `/organise/api${path}`, body)).json
  }

  /** Makes a meeting or a vote with Ada in the chair. */
  async schedule(title, days, ...flags) {
    const id = (await this.run(0, 'schedule', title, inDays(days), 'Ada', ...flags)).split('\n').at(-1)
    const meeting = new Meeting(this, id)
    meeting.paths.organiser = (await this.api('POST', `/meetings/${id}/pass`)).path
    await meeting.readLinks()
    return meeting
  }

  /** Opens a vote without a meeting on one motion, which ends as soon as it is decided. */
  async openVote() {
    const vote = await this.schedule('Boat', 0, '-until', inDays(7))
    const usual = { preset: null, majority: null, turnout: null, names: 'shown', showsTotals: false }
    await vote.post('organiser', 'vote.plan', {
      text: '',
      terms: { ...usual, isFinal: true, endsWhenDecided: true },
      nominationsUntil: null,
      questions: [{ item: null, text: '', draft: { kind: 'motion', question: 'Buy a boat?' } }],
    })
    await vote.reaches('open')
    return vote
  }

  /** Prepares a meeting with one motion, on which Ben, Cem and Dora vote yes in advance. */
  async voteInAdvance(amended) {
    const meeting = await this.schedule('Owners', 21)
    await this.run(0, 'rules', meeting.id, 'fr-copro')
    const rules = JSON.parse(await this.run(0, 'rules', meeting.id))
    const chair = await meeting.join('Ada')
    await chair.give({ type: 'rules', rules: { ...rules, advance: { ...rules.advance, amended } } })
    await chair.give({ type: 'item', kind: 'motion', title: 'Roof', text: 'The roof is mended.' })
    for (const name of ['Ben', 'Cem', 'Dora']) await meeting.answer(name, yes)
    return { meeting, chair }
  }
}

class Meeting {
  /** The paths with people's keys, by name. */
  paths = {}

  constructor(club, id) {
    this.club = club
    this.id = id
  }

  async readLinks() {
    for (const row of (await this.club.run(0, 'links', this.id)).split(/\r?\n/).slice(1)) {
      const [, name, , link] = row.replaceAll('"', '').split(',')
      this.paths[name] = `/meeting/${this.id}/${link.split('/').at(-1)}`
    }
  }

  async get(name, route, status = 200) {
    const { json, text } = await this.club.request(status, 'GET', `${this.paths[name]}/${route}`)
    return json ?? text
  }

  async post(name, route, body, status = 200) {
    return (await this.club.request(status, 'POST', `${this.paths[name]}/${route}`, body)).json
  }

  answer(name, choice, status = 200) {
    return this.post(name, 'vote.answers', { answers: [{ item: 1, choice }] }, status)
  }

  async enterPaper(name, choice) {
    const member = (await this.get('organiser', 'vote.desk')).voters.find((one) => one.name === name).id
    const paper = { member, receivedOn: inDays(0).slice(0, 10), answers: [{ item: 1, choice }] }
    return await this.post('organiser', 'vote.paper', paper)
  }

  reaches(phase) {
    return until(
      `the vote is ${phase}`,
      async () => (await this.get('organiser', 'vote.desk')).phase === phase,
    )
  }

  /** Waits for the signed minutes, which `plenum verify` has to accept. */
  async minutes() {
    const minutes = await until('the minutes are signed', async () => {
      const served = await this.get('Ada', 'minutes.json', null)
      return served.signature && served
    })
    await this.club.runBare(0, 'verify', await this.club.file('minutes.json', JSON.stringify(minutes)))
    return minutes
  }

  async join(name) {
    const { listen, origin } = this.club
    const socket = new WebSocket(`ws://${listen}/ws${this.paths[name]}/0`, ['plenum.v1'], { origin })
    const frames = []
    socket.on('message', (data) => frames.push(JSON.parse(Buffer.from(data).toString())))
    await once(socket, 'open')
    const sees = (type, fits = () => true) =>
      until(`${name} gets ${type}`, () => frames.find((one) => one.type === type && fits(one.data)))
    /** Expects the command to be done, or refused with this code. */
    async function give(command, code) {
      const id = randomUUID()
      socket.send(JSON.stringify({ ...command, id }))
      const reply = await until('a reply comes', () => frames.find((one) => (one.id ?? one.data?.id) === id))
      assert.equal(reply.code ?? reply.type, code ?? 'ack', JSON.stringify(reply))
    }
    await sees('welcome')
    return { sees, give }
  }
}

/** Opens the meeting of `voteInAdvance`, lets the chair vote no on its motion, finishes it, and returns the tally. */
export async function countRoof({ meeting, chair }, more = {}) {
  const question = 'Roof: do you agree?'
  await chair.give({ type: 'open' })
  await chair.sees('assembly', ({ forecast }) => !forecast)
  await chair.give({ type: 'newpoll', kind: 'motion', question, minutes: 5, item: 1, ...more })
  await chair.give({ type: 'vote', question, vote: no })
  await chair.sees('pollend')
  await chair.give({ type: 'finish' })
  return (await meeting.minutes()).facts.polls[0].decision.outcome.tally
}
