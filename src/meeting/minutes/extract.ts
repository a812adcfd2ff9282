// An extract is signed as the text that is printed. So its file holds nothing that the paper does not show.

import * as v from 'valibot'
import { printable } from '../../edge/text/printable.ts'
import { digestLetters, digestText } from '../parts/ballot/texts.ts'
import type { MinutesCheck } from './facts.ts'
import { canonical, sha256 } from './hashes.ts'
import { checkKey, checkSignature } from './verify.ts'

export const extractFormat = 'plenum-extract-1'

const format = v.literal(extractFormat)
const hash = v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/))

const ExtractFields = v.strictObject({
  format,
  extract: v.strictObject({
    format,
    meeting: v.strictObject({ id: v.pipe(v.number(), v.safeInteger()), name: v.string() }),
    /** The code of the version of the minutes that it is taken from, and the last digest of their record. */
    minutes: hash,
    digest: hash,
    language: v.string(),
    text: v.string(),
    key: v.nullable(v.string()),
  }),
  signature: v.nullable(v.strictObject({ key: v.string(), signature: v.string() })),
})

export type ExtractFile = v.InferOutput<typeof ExtractFields>
export type Extract = ExtractFile['extract']

export const codeOfExtract = (extract: Extract): string => sha256(canonical(extract))

/** An extract is worded anew at each print, so a well signed one can lack a true paper's code. It then has `isOtherPrint`. */
type ExtractCheck = MinutesCheck & Readonly<{ isOtherPrint?: true }>

const otherPrint =
  "So it is not the file of that paper: it is another print, or the paper was altered. Compare the paper's words with its text"

const provesNothing: MinutesCheck = {
  check: 'extract',
  ok: false,
  text: 'This extract is not signed, so it proves nothing without its own code',
}

/** Verifies an extract, optionally against a code and the beginning of a key's hash. Null if `input` is none. */
export function checkExtract(
  input: unknown,
  digest: string | null,
  key: string | null,
): { checks: ExtractCheck[]; extract?: Extract } | null {
  if (!v.is(v.object({ format }), input)) return null
  if (!v.is(ExtractFields, input))
    return { checks: [{ check: 'form', ok: false, text: 'The extract is damaged' }] }
  const { extract, signature } = input
  const source = `the minutes with the check code ${digestText(extract.digest)}, in the version with the code ${digestText(extract.minutes)}`
  const signed = checkSignature(extract, signature)
  const keyChecks = checkKey(extract, key)
  const isSound = signed.ok === true && keyChecks.every(({ ok }) => ok !== false)
  const code = digest === null ? null : findCode(extract, digest, isSound)
  return {
    extract,
    checks: [
      signed,
      ...keyChecks,
      {
        ...{ check: 'extract', ok: null },
        text: `An extract of ${printable(extract.meeting.name)} has no votes to count again. For that, check ${source}`,
      },
      ...(code ? [code] : []),
      ...(signed.ok === null && !code?.ok ? [provesNothing] : []),
    ],
  }
}

/** An extract can only name the codes of its minutes, so these prove nothing without its signature. */
function findCode(extract: Extract, typed: string, isSound: boolean): ExtractCheck {
  const found = (ok: boolean | null, text: string): MinutesCheck => ({ check: 'digest', ok, text })
  const letters = typed.toLowerCase().replace(/[^0-9a-f]/g, '')
  if (letters.length < digestLetters)
    return found(false, `A digest has ${digestLetters} letters and digits at least`)
  const shown = digestText(letters)
  if (codeOfExtract(extract).startsWith(letters)) return found(true, `${shown} is the code of this extract`)
  if ([extract.minutes, extract.digest].some((one) => one.startsWith(letters)))
    return found(null, `The extract names ${shown} as its source; only its signature vouches for that`)
  const lack = `Neither this extract nor its source has the code ${shown}`
  return isSound ? { ...found(false, `${lack}. ${otherPrint}`), isOtherPrint: true } : found(false, lack)
}
