import assert from 'node:assert/strict'
import { hexOf } from '../../src/meeting/parts/ballot/check.ts'
import { addLine, beginChain } from '../../src/meeting/minutes/chain.ts'
import { closingLine, openingLine, pollLines } from '../../src/meeting/minutes/fingerprints.ts'
import { noteText } from '../../src/meeting/minutes/notes.ts'
import { canonical, sha256 } from '../../src/meeting/minutes/hashes.ts'
import { readSigner } from '../../src/meeting/minutes/sign.ts'
import { verifyCommand } from '../../src/meeting/cli/verify.ts'

/** The script is imported at run time, uncompiled, exactly as it is released. */
const script = await import(new URL('../../release/verify-minutes.mjs', import.meta.url).href)

/** A key used only to sign minutes in tests. */
export const testKey = `-----BEGIN PRIVATE KEY-----
MC4CAQAwBQYDK2VwBCIEIAABAgMEBQYHCAkKCwwNDg8QERITFBUWFxgZGhscHR4f
-----END PRIVATE KEY-----
`
export const signer = readSigner(testKey)

/** Runs `plenum verify` on a file's contents. */
export const verify = (file: object, ...args: string[]) =>
  verifyCommand.run(verifyCommand.parse(['file.json', ...args]), {
    read: () => Buffer.from(JSON.stringify(file)),
  })

/** Runs both verifiers on minutes, which have to agree on the status. */
export async function verifyBoth(
  file: object,
  options: { digest?: string; key?: string; code?: string } = {},
  what = '',
) {
  const own = await verify(file, ...Object.entries(options).flatMap(([name, value]) => [`--${name}`, value]))
  const second = script.checkMinutes(JSON.stringify(file), options.digest, options)
  const texts: string[] = [own.text, second.lines.join('\n')]
  assert.equal(own.status, second.status, [what, ...texts].join('\n'))
  return { status: own.status, texts }
}

/** Returns a copy of minutes that `change` has edited, signed again with all its notes, as whoever has the key can. */
export function signedAgain(original, change) {
  const file = structuredClone(original)
  change(file)
  const text = canonical(file.facts)
  let before: string | null = null
  const notes = file.notes.map((note) => ({
    ...note,
    ...signer.sign((before = noteText(sha256(text), before, note))),
  }))
  return { ...file, signature: signer.sign(text), notes }
}

/** Like `signedAgain` for a change of the facts, with new fingerprints and seals: only a recount can find it. */
export const sealedAgain = (original, change) =>
  signedAgain(original, ({ facts, lines }) => {
    const fingerprints = () =>
      [openingLine(facts), ...facts.polls.flatMap((poll) => pollLines(facts, poll)), closingLine(facts)].map(
        ({ text }) => text,
      )
    const before = fingerprints()
    change(facts)
    const after = fingerprints()
    let hash = beginChain(facts.meeting.id, lines[0].id)
    for (const line of lines) {
      line.text = after[before.indexOf(line.text)] ?? line.text
      hash = addLine(hash, line)
      for (const seal of facts.seals) if (seal.line === line.id) seal.hash = hexOf(hash)
    }
  })

/** The paths of all values in `value` that hold no others. */
export const leavesOf = (value: unknown, path: string[] = []): string[][] =>
  typeof value === 'object' && value !== null && Object.keys(value).length > 0
    ? Object.entries(value).flatMap(([name, one]) => leavesOf(one, [...path, name]))
    : [path]

/** Gives the value at `path` another value. */
export function changeAt(root, path: readonly string[]): void {
  const holder = path.slice(0, -1).reduce((one, name) => one[name], root)
  const name = path.at(-1) ?? ''
  const value = holder[name]
  const others = {
    number: () => value + 1,
    boolean: () => !value,
    string: () => `x${value}`,
    object: () => (value ? [0] : 1),
  }
  holder[name] = others[typeof value]()
}
