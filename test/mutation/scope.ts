import { readdirSync } from 'node:fs'
import { join } from 'node:path'

const deciding = [
  /^src\/counting\//,
  /^src\/meeting\/voting\//,
  /^src\/meeting\/parts\/(agenda|declared|hall)\//,
  /^src\/meeting\/assembly\/(advance-on|chair-proxies|entitled|questions|site-proxies)\.ts$/,
  /^src\/meeting\/minutes\/(acts|restated)\//,
  /^src\/association\/members\/(duplicates|match|report|rights|succession|table|twins)\.ts$/,
  /^src\/page\/client\/meeting\/desk\/(aftermath|agreement|division|joint|order|review)\.ts$/,
  /^src\/page\/client\/meeting\/table\/change\.ts$/,
  /^src\/page\/client\/forms\/terms\/(asked-majority|contested|proposed-ballot|terms|unanimity)\.ts$/,
  /^src\/page\/client\/forms\/prepare\/(own-draft|placing)\.ts$/,
  /^src\/page\/client\/live\/assembly\/items\.ts$/,
]

/** What lies among the rules, but only reads, stores or words something. */
const others = [
  /\.test\.ts$/,
  /^src\/counting\/(ballot-file|blt|preflib|table)/,
  /\/agenda\/(invitation\/|import\.ts)/,
  /\b(store|schema|protocol|frames|fields?|lines|words|texts)\.ts$/,
]

/** The pure code that decides who may vote, the words and terms that pages put, the count, what stands, and what the minutes tell of officers' acts and edits. */
export const filesInScope = (): string[] =>
  readdirSync('src', { recursive: true, encoding: 'utf8' })
    .map((path) => join('src', path))
    .filter((file) => file.endsWith('.ts') && deciding.some((pattern) => pattern.test(file)))
    .filter((file) => !others.some((pattern) => pattern.test(file)))
    .toSorted()
