import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { text as readText } from 'node:stream/consumers'
import { completeLanguages } from '../../src/texts/languages.ts'
import type { Association } from '../support/association.ts'
import { decisionsOf } from '../support/decisions.ts'
import { programOf } from '../support/program.ts'
import { until } from '../support/until.ts'
import type { Settled } from './settled.ts'

// Reads what people and programs are told of settled meetings, in the same way from a release and from today's build.

/** `flags` lead a server's webhook to `calls`. */
export async function openReceiver() {
  const calls = []
  const server = createServer((request, response) => {
    void readText(request).then((body) => {
      calls.push(JSON.parse(body))
      response.end()
    })
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const address = `http://127.0.0.1:${server.address().port}/`
  return {
    calls,
    flags: ['-webhook', address, '-webhook-secret', Buffer.alloc(32, 'secret').toString('base64')],
    close: () => server.close().closeAllConnections(),
  }
}

/** Has the results and notices posted once more, as if they had just happened, and returns those calls. */
async function repeatEvents({ db: { sql } }: Association, calls: object[]) {
  const waiting = () => sql`select from plenum.webhook_event where due_at is not null`
  await until('no event waits', async () => (await waiting()).count === 0, 20_000)
  calls.length = 0
  await sql.begin(async (tx) => {
    await tx`update plenum.webhook set since = '-infinity'`
    await tx`update plenum.minutes set made_at = now()`
    await tx`delete from plenum.webhook_event where type <> 'notice.given'`
    await tx`insert into plenum.webhook_event (meeting_id, type, happened_at)
      select meeting_id, 'result.announced', now() from plenum.minutes`
    await tx`
      update plenum.webhook_event q set due_at = now(), tries = 0, happened_at = now() - interval '1 hour' + place * interval '1 second'
      from (select ctid, row_number() over (order by happened_at) place from plenum.webhook_event) ordered
      where q.ctid = ordered.ctid and type = 'notice.given'`
  })
  await until('all events are posted', async () => (await waiting()).count === 0, 20_000)
  return calls
}

const textOfPage = (page: string): string =>
  page
    .replace(/.*<main[^>]*>(.*)<\/main>.*/s, '$1')
    .replaceAll(/<\/(?:p|h\d|li|tr)>/g, '\n')
    .replaceAll(/<[^>]*>/g, ' ')
    .replaceAll(/ +/g, ' ')

/** Each member's number, name, address, right to vote and last day, and how many have a vote. */
export async function readVoters(club: Association) {
  const rows = (await club.run('members')).stdout.trim().split(/\r?\n/)
  return {
    members: rows.map((row) => row.split(',').slice(0, 5).join()),
    entitled: (await club.ok('GET', '/association')).entitled,
  }
}

export async function readStanding(club: Association) {
  return {
    seats: await club.ok('GET', '/seats'),
    rules: await club.ok('GET', '/club-rules'),
    file: (await club.call('GET', '/club-rules.pdf')).text,
  }
}

/** The query for an extract of all that the page offers. */
const allItemsOn = (page: string): string =>
  Array.from(page.matchAll(/name="item" value="(\d+)"/g), ([, item]) => `item=${item}`).join('&')

/** Each meeting's extract in each language: its signed file, and the code that its paper ends with. */
export async function readExtracts(club: Association, meetings: readonly Settled[]) {
  const extracts = []
  for (const { id, title, key } of meetings)
    for (const language of completeLanguages) {
      const get = async (name: string): Promise<string> =>
        (await club.request('GET', `/meeting/${id}/${key}/minutes.${name}`, { 'accept-language': language }))
          .text
      const query = `${allItemsOn(await get('choose'))}&lang=${language}`
      const code = textOfPage(await get(`extract?${query}`))
        .match(/(?:[\da-f]{4}-){7}[\da-f]{4}/g)
        .at(-1)
      const file = JSON.parse(await get(`extract.json?${query}`))
      assert.equal(file.extract.language, language)
      extracts.push({ title, language, code, file })
    }
  return extracts
}

/** The statements on each meeting, by its title and then by their outlet. */
export async function readStatements(
  club: Association,
  { token, meetings }: { token: string; meetings: readonly Settled[] },
  calls: object[],
) {
  async function get(path: string): Promise<string> {
    const { status, text } = await club.request('GET', path, { 'accept-language': 'en-GB' })
    assert.equal(status, 200, `${path}: ${text}`)
    return text
  }
  const program = programOf(club, token)
  const listed = await decisionsOf(club)
  const { decisions } = await program.ok('GET', '/decisions')
  const events = await repeatEvents(club, calls)
  const statements = {}
  for (const { id, title, key } of meetings) {
    const minutes = `/meeting/${id}/${key}/minutes`
    const query = allItemsOn(await get(`${minutes}.choose`))
    const isOwn = ({ meeting }): boolean => meeting === id
    statements[title] = {
      short: await get(`${minutes}.txt?form=short`),
      full: await get(`${minutes}.txt`),
      extract: JSON.parse(await get(`${minutes}.extract.json?${query}`)).extract.text,
      list: listed.filter(isOwn),
      apiList: decisions.filter(isOwn),
      page: textOfPage(await get(`/result/${id}`)),
      result: JSON.parse(await get(`/result/${id}/result.json`)),
      apiResult: (await program.ok('GET', `/meetings/${id}`)).result,
      webhooks: events
        .filter(({ data }) => data.meeting.id === id)
        .map(({ type, text, data }) => ({ type, text, result: data.result })),
    }
  }
  return statements
}

const numbersIn = (text: string): string[] => text.match(/\d+/g) ?? []

export const decisionWithoutProse = ({ subject, wording, verdict, day, place, isCorrected, result }) => ({
  ...{ subject, wording, verdict, day, place, isCorrected },
  numbers: numbersIn(result),
})

const resultWithoutProse = ({ code, turnout, questions }) => ({
  code,
  turnout,
  questions: questions.map(({ subject, verdict, unit, bars }) => ({ subject, verdict, unit, bars })),
})

/** What no later release may change in one meeting's lists and results. */
export const withoutProse = ({ list, apiList, result, apiResult, webhooks }) => ({
  lists: [list, apiList].map((all) => all.map(decisionWithoutProse)),
  results: [result, apiResult, ...webhooks.flatMap((call) => call.result ?? [])].map(resultWithoutProse),
  events: webhooks.map(({ type }) => type),
})
