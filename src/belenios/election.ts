import * as v from 'valibot'
import { parsed } from './archive.ts'
import { curve } from './curve.ts'
import { demand, Unknown } from './fault.ts'
import { belenios2048, rfc3526 } from './fields.ts'
import type { Element, Group } from './group.ts'
import { compact, hexHash } from './hashes.ts'
import { Count } from './shapes.ts'
import { stepwise, type Work } from './work.ts'

/** The answers to a summed question are added up while encrypted. Those to a ranked one are shuffled, and each is decrypted. */
export type Question = Readonly<
  { question: string; answers: readonly string[] } & (
    | { type: 'summed'; blank: boolean; min: number; max: number }
    | { type: 'ranked' }
  )
>

/** What the election's own text says, which is all that a check of a ballot, a shuffle or a decryption needs. */
export type Election = Readonly<{
  text: string
  name: string
  uuid: string
  /** Binds each proof to this election. */
  fingerprint: string
  group: Group
  key: Element
  questions: readonly Question[]
  /** Whether its description ends with `signedNote`. */
  isSigned: boolean
}>

/** Every ballot covers the election's description, so nobody can deny afterwards that there were signatures. */
export const signedNote = '\n\nSigned by its tellers: check it with election.proofs.json.'

/** The texts that the first event names. */
export type Setup = Readonly<{ election: string; trustees: string; credentials: string }>

let ed25519 = curve

/** Lets a program use faster arithmetic (sodium.ts). It has to call this before it reads an election. */
export function speedUpCurve(faster: Group): void {
  ed25519 = faster
}

/** @throws Unknown */
export function groupNamed(name: string): Group {
  const group = [ed25519, belenios2048, rfc3526].find((one) => one.name === name)
  if (!group) throw new Unknown(`the group ${name.slice(0, 40)}`)
  return group
}

const asked = { question: v.string(), answers: v.array(v.string()) }
const Summed = v.object({ ...asked, blank: v.optional(v.boolean(), false), min: Count, max: Count })
const Typed = v.object({ type: v.string(), value: v.unknown() })

const Described = v.object({
  name: v.string(),
  description: v.fallback(v.string(), ''),
  uuid: v.string(),
  group: v.string(),
  public_key: v.string(),
  questions: v.array(v.union([Typed, Summed])),
})

function questionOf(json: v.InferOutput<typeof Described>['questions'][number], group: Group): Question {
  if (!('type' in json)) {
    demand(json.min <= json.max, 'a question asks for more answers than it allows')
    return { ...json, type: 'summed' }
  }
  if (json.type !== 'NonHomomorphic') throw new Unknown(`a question of the type ${json.type.slice(0, 40)}`)
  demand(group.ranked, `a ranked question is not possible in the group ${group.name}`)
  return {
    ...parsed(v.object(asked), JSON.stringify(json.value ?? null), 'a ranked question'),
    type: 'ranked',
  }
}

const badCredential = 'a credential is malformed, or outside the group'

/** The weights by public credential. `checkCredentials` does the costly rest. */
export function readWeights(text: string): Map<string, bigint> {
  const weights = new Map<string, bigint>()
  for (const entry of parsed(v.array(v.string()), text, 'the list of credentials')) {
    const [, credential, weight = '1'] = /^([0-9a-f]+)(?:,(\d{1,30}))?$/.exec(entry) ?? []
    demand(credential, badCredential)
    demand(!weights.has(credential), 'a credential is listed twice')
    weights.set(credential, BigInt(weight))
  }
  return weights
}

export function* checkCredentials({ group }: Election, credentials: readonly string[]): Work {
  // Anybody could sign for the neutral element.
  yield* stepwise(credentials, (one) => demand(group.read(one)?.equals(group.one) === false, badCredential))
}

/** Preparing the key for many powers takes as long as checking a ballot, so the last election is kept. */
let last: Election | undefined

/** @throws Fault, Unknown */
export function readElection(text: string): Election {
  if (last?.text === text) return last
  const { version } = parsed(v.object({ version: v.optional(v.number(), 0) }), text, 'the election')
  if (version !== 1) throw new Unknown(`version ${version} of the election's format`)
  const { name, uuid, ...described } = parsed(Described, text, 'the election')
  const group = groupNamed(described.group)
  const questions = described.questions.map((one) => questionOf(one, group))
  const key = group.read(described.public_key, true)
  demand(key, "the election's key is outside the group")
  demand(!key.equals(group.one), "the election's key hides nothing")
  const isSigned = described.description.endsWith(signedNote)
  return (last = { text, name, uuid, fingerprint: compact(hexHash(text)), group, key, questions, isSigned })
}

/** The places of the ranked questions. */
export const rankedIn = ({ questions }: Pick<Election, 'questions'>): number[] =>
  questions.flatMap(({ type }, at) => (type === 'ranked' ? [at] : []))
