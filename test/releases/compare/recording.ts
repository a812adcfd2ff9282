// The last release's answers to a few meetings, so that the first tier needs no build of it.

import { createHash } from 'node:crypto'
import { readFile, writeFile } from 'node:fs/promises'
import type { Answers } from './answers.ts'
import { generate, type Script } from './generator.ts'
import { lastRelease } from './releases.ts'

const file = new URL('recorded.jsonl', import.meta.url)

/** These were chosen so that few meetings have many kinds of steps and answers. */
const seeds = [30, 56, 70, 77, 100, 123, 124, 141, 157, 162, 202, 206, 218, 229]

export const recordedScripts = seeds.map((seed) => generate(seed, lastRelease.unknownFields))

const headOf = (scripts: readonly Script[]): string =>
  JSON.stringify({
    commit: lastRelease.commit,
    scripts: createHash('sha256').update(JSON.stringify(scripts)).digest('hex'),
  })

/** After its head, the file has a line for each entry. */
export async function writeRecord(answers: readonly Answers[]): Promise<void> {
  const lines = seeds.flatMap((seed, place) =>
    Object.entries(answers[place]).map((entry) => JSON.stringify([seed, ...entry])),
  )
  await writeFile(file, `${[headOf(recordedScripts), ...lines].join('\n')}\n`)
}

export async function readRecord(scripts: readonly Script[]): Promise<Answers[]> {
  const [head, ...lines] = (await readFile(file, 'utf8')).trim().split(/\r?\n/)
  if (head !== headOf(scripts))
    throw new Error('the generator or the last release has changed: run npm run test:release -- --record')
  const rows = lines.map((line) => JSON.parse(line))
  return scripts.map(({ seed }) =>
    Object.fromEntries(rows.filter((row) => row[0] === seed).map((row) => row.slice(1))),
  )
}
