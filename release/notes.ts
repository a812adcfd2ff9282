// Prints this version's part of the changelog, which begins with the steps of its upgrade.
// Arguments: the address below which the repository's files are shown.
import { readFileSync } from 'node:fs'
import process from 'node:process'

const read = (file: string): string => readFileSync(new URL(`../${file}`, import.meta.url), 'utf8')

const files = process.argv[2] ?? '.'
const { version } = JSON.parse(read('package.json')) as { version: string }
const [preface = '', ...sections] = read('CHANGELOG.md').split(/^(?=## )/m)
const section = sections.find((one) => one.startsWith(`## [${version}]`))
if (section === undefined) throw new Error(`CHANGELOG.md has no section for ${version}`)

const notes = preface.replace(/^# .*\s+/, '') + section
console.log(notes.replaceAll('](#', '](CHANGELOG.md#').replaceAll(/\]\((?!https?:)/g, `](${files}/`))
