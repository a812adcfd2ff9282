import * as v from 'valibot'
import { nameField } from '../../edge/text/json.ts'
import { isStamped, openChecker, sha256 } from '../parts/ballot/check.ts'
import { hashOfKey } from './hashes.ts'
import { BallotFields, bytes, der } from '../parts/ballot/fields.ts'
import { codeOf, digestText } from '../parts/ballot/texts.ts'

const id = v.pipe(v.number(), v.safeInteger(), v.minValue(0))

/** What a page saves if ballots that the urn stamped are missing from the list (docs/clients/verifying-ballots.md). */
const Receipts = v.array(
  v.object({ meeting: id, poll: id, key: der, stampKey: der, ...BallotFields, stamp: bytes(64) }),
)
type Receipt = v.InferOutput<typeof Receipts>[number]
type Finding = Readonly<{
  check: 'form' | 'stamps' | 'key' | 'code' | 'list'
  ok: boolean | null
  text: string
}>

export const isReceipts = (input: unknown): boolean =>
  Array.isArray(input) && v.is(v.object({ stamp: v.string(), stampKey: v.string() }), input[0])

async function holds(receipt: Receipt): Promise<boolean | null> {
  const { meeting, poll, stamp } = receipt
  // A stamp does not cover the question. A key that cannot be read has stamped nothing.
  const checker = await openChecker({ meeting, poll, question: '', answers: [] }, receipt).catch(() => null)
  return checker ? await isStamped(checker, receipt, stamp) : false
}

/** Checks the stamps, and optionally their key, given by the beginning of its hash, and that one ballot has `code`. */
export async function checkReceipts(
  input: unknown,
  key: string | null,
  code: string | null,
): Promise<Finding[]> {
  const read = v.safeParse(Receipts, input, { abortEarly: true })
  if (!read.success)
    return [{ check: 'form', ok: false, text: `The file is damaged: ${nameField(read.issues[0].path)}` }]
  const findings: Finding[] = []
  const codes: string[] = []
  for (const receipt of read.output) {
    const [own, ok] = [codeOf(await sha256(receipt.pk)), await holds(receipt)]
    const stamp = `the stamp of key ${digestText(hashOfKey(receipt.stampKey))}`
    const text = `Ballot ${own} ${ok === false ? 'lacks' : 'has'} ${stamp}, for poll ${receipt.poll} of meeting ${receipt.meeting}`
    findings.push({ check: 'stamps', ok, text })
    codes.push(own.replace('-', ''))
  }
  const ok = key === null ? null : read.output.every(({ stampKey }) => hashOfKey(stampKey).startsWith(key))
  const text =
    key === null
      ? 'Not checked: whether that is the key that the record named for the stamps (--key)'
      : `That is ${ok ? '' : 'not '}the expected key ${digestText(key)}`
  findings.push({ check: 'key', ok, text })
  if (code !== null && !codes.includes(code.toUpperCase().replace(/[^A-Z2-7]/g, '')))
    findings.push({ check: 'code', ok: false, text: 'None of these ballots has that code' })
  const alone = 'Not proven by this file alone: that a ballot is missing. Look for it in the minutes (--code)'
  return [...findings, { check: 'list', ok: null, text: alone }]
}
