import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Hono } from 'hono'
import * as callers from './caller.ts'
import { coversGroup } from './group-scope.ts'
import { addRoutes } from './route.ts'

const listsWith = (type: callers.CallerType): string[] =>
  Object.entries(callers)
    .filter(([, list]) => Array.isArray(list) && list.includes(type))
    .map(([name]) => name)
    .toSorted()

test('a narrow pass or role is in no list that gives more', () => {
  assert.deepEqual(listsWith('sharedReader'), ['minutesReaders'])
  assert.deepEqual(listsWith('editingOrganiser'), ['minutesEditors'])
  assert.deepEqual(listsWith('readingOrganiser'), ['minutesReaders', 'participants'])
  assert.deepEqual(listsWith('member'), ['keyHolders', 'minutesReaders', 'participants'])
  assert.deepEqual(listsWith('groupOrganiser'), ['everyRole'])
  for (const token of callers.everyToken) assert.deepEqual(listsWith(token), ['everyToken'])
})

test('whoever runs a meeting or a vote may follow it, and read its minutes', () => {
  for (const type of [...callers.deskUsers, ...callers.officers])
    for (const list of ['participants', 'minutesReaders'])
      assert.ok(listsWith(type).includes(list), `${type} in ${list}`)
})

test("a group's organiser has only that group, and none once it is deleted", () => {
  const scopes = [{}, { group: 3 }, { group: 4 }, { group: null }]
  assert.deepEqual(
    scopes.map((scope) => coversGroup(scope, 3)),
    [true, true, false, false],
  )
})

test('a route takes only numbers as ids, and only requests with the field that its path names', async () => {
  const app = new Hono()
  const table = ['/join?list', '/join', '/result/:meeting'].map((path) => ({
    method: 'GET' as const,
    path,
    summary: '',
    allows: [],
    serve: () => Promise.resolve(new Response(path)),
  }))
  addRoutes(app, '', table, null)
  for (const [asked, answer] of [
    ['/join?list', '/join?list'],
    ['/join?data&list=abc', '/join?list'],
    ['/join?listed', '/join'],
    ['/result/12', '/result/:meeting'],
    ['/result/12a', '404 Not Found'],
    ['/result/-1', '404 Not Found'],
  ])
    assert.equal(await (await app.request(asked)).text(), answer, asked)
})
