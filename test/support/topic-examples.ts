import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { freePort } from '../../demo/port.ts'
import { startPlenum } from './server.ts'

const read = (file) => readFileSync(new URL(`../../${file}`, import.meta.url), 'utf8')

/** A page's fenced and indented blocks. */
const blocksOf = (file) =>
  Array.from(
    read(file).matchAll(/^```\w+\n([^]*?)^```$|(?<=\n\n)((?: {4}.*\n)+)/gm),
    ([, fenced, indented]) => (fenced ?? indented).trim(),
  )

const blocks = ['docs/clients/topic.md', 'docs/operator/topic.md'].flatMap(blocksOf)
const names =
  'module oldSubscribe oldMessage welcome subscribe ack message events claims curl hub fedora'.split(' ')
assert.equal(blocks.length, names.length, 'each example needs a name here, and a test')

/** The examples in the topic door's manual, and the command in deploy/haproxy.cfg. */
export const printed = {
  ...Object.fromEntries(names.map((name, at) => [name, blocks[at]])),
  node: /^# +(plenum .*)$/m.exec(read('deploy/haproxy.cfg'))[1],
}

/** Replaces the addresses and paths in an example by those of the test. No address of another machine may remain. */
export function localized(example, places) {
  let text = example
  for (const [place, here] of Object.entries(places)) {
    assert.ok(text.includes(place), `the example has no ${place}`)
    text = text.replaceAll(place, here)
  }
  for (const [, host] of text.matchAll(/:\/\/(?:[^@/\s]*@)?([^:/\s]+)/g))
    assert.match(host, /^(localhost|127\.0\.0\.1)$/)
  return text
}

/** Starts a printed `plenum` command on free ports. `door` is its `-topic-listen` listener. */
export async function runPrinted(t, command, places, env = {}) {
  const [listen, door] = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${await freePort()}`]
  const line = localized(command, places).replace(/(?<=-topic-listen ):\d+/, door)
  const words = execFileSync('/bin/sh', ['-c', `plenum() { printf '%s\\n' "$@"; }\n${line}`], {
    encoding: 'utf8',
  })
  const flags = words.trim().split('\n')
  const plenum = await startPlenum({
    database: '',
    bare: true,
    flags,
    listen,
    env: { PLENUM_LISTEN: listen, ...env },
  })
  t.after(() => plenum.kill())
  return {
    plenum,
    door: { url: (path) => `http://${door}${path}`, socketUrl: (path) => `ws://${door}${path}` },
  }
}
