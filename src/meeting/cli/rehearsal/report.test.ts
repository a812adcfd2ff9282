import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Figures } from './figures.ts'
import { Report } from './report.ts'

const said: string[] = []
const stage = { say: (line: string) => void said.push(line), version: '1.2.3', runtime: 'node 20' }

test('the report prints a line per step as it runs, then the figures and whether all was well', () => {
  const report = new Report(stage, false)
  report.add('entry', 'all are in')
  assert.deepEqual(said, ['ok    all are in'])
  const figures = new Figures()
  for (const ms of [10, 10, 2500]) figures.entry.add(ms)
  figures.refuse(429)
  Object.assign(figures.votes, { sent: 3, stored: 3, counted: 2 })
  Object.assign(report.place, {
    memoryBytes: 2 ** 26,
    webServer: 'nginx',
    postgresql: '18.1',
    clockOffsetMs: -3,
  })
  report.add('record', 'a vote is missing', false)
  report.finish(figures)
  assert.deepEqual(said.slice(1), [
    'WRONG a vote is missing',
    'to be in               10 ms for half of them, 2.5 s for 99 %',
    'votes                  3 sent, 3 stored, 2 counted',
    'memory                 64 MiB',
    'refused on the way     1 with status 429',
    "database's clock       3 ms from this machine's",
    'versions               plenum 1.2.3, node 20, PostgreSQL 18.1, nginx',
    'Something is wrong: see the lines that begin with WRONG.',
  ])
  assert.equal(report.ok, false)
})
