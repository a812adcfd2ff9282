import { createHash } from 'node:crypto'
import { appendFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { gunzipSync, gzipSync } from 'node:zlib'

// The files in dumps/. All but the backups are gzipped, and are named here without `.gz`.

export const dumpPath = (name: string): string => fileURLToPath(new URL(`dumps/${name}`, import.meta.url))

export const listDumps = (): string[] =>
  readdirSync(dumpPath(''))
    .filter((file) => file !== 'README.md' && file !== 'SHA256SUMS')
    .map((file) => file.replace(/\.gz$/, ''))

const contentOf = (name: string): Buffer =>
  name.endsWith('.backup') ? readFileSync(dumpPath(name)) : gunzipSync(readFileSync(dumpPath(`${name}.gz`)))

export const readDump = (name: string): string => contentOf(name).toString()

export const checksumLine = (name: string): string =>
  `${createHash('sha256').update(contentOf(name)).digest('hex')}  ${name}`

export const addChecksum = (name: string): void =>
  appendFileSync(dumpPath('SHA256SUMS'), `${checksumLine(name)}\n`)

export function writeDump(name: string, text: string): void {
  writeFileSync(dumpPath(`${name}.gz`), gzipSync(text, { level: 9 }), { flag: 'wx' })
  addChecksum(name)
}
