import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { doors } from '../../doors.ts'
import { serverEvents } from './events.ts'

test('event names are unique across the doors and the server', () => {
  const names = [serverEvents, ...doors.map(({ events }) => events)].flatMap((table) => Object.keys(table))
  assert.deepEqual([...new Set(names)], names)
})

test('every event that a door’s source code logs is in its own table or the server’s', () => {
  for (const { name, events } of doors) {
    const folder = fileURLToPath(new URL(`../../${name}`, import.meta.url))
    const logged = readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((file) => /(?<!\.test)\.tsx?$/.test(file))
      .flatMap((file) =>
        Array.from(
          readFileSync(`${folder}/${file}`, 'utf8').matchAll(/\bevent: '(\w+)'/g),
          ([, event = '']) => event,
        ),
      )
    assert.ok(logged.length > 0, name)
    const known = new Set([...Object.keys(events), ...Object.keys(serverEvents)])
    assert.deepEqual(
      logged.filter((event) => !known.has(event)),
      [],
    )
  }
})
