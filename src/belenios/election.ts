import * as v from 'valibot'
import { type Archive, Hash, parsed } from './archive.ts'
import { curve } from './curve.ts'
import { demand, Unknown } from './fault.ts'
import { belenios2048, rfc3526 } from './fields.ts'
import { type Element, type Group, product } from './group.ts'
import { compact } from './hashes.ts'
import { Count, type Shapes, shapesOf } from './shapes.ts'
import { type KeyPart, readTrustees } from './trustees.ts'

/** The answers to a summed question are added up while encrypted. Those to a ranked one are shuffled, and each is decrypted. */
export type Question = Readonly<
  { question: string; answers: readonly string[] } & (
    | { type: 'summed'; blank: boolean; min: number; max: number }
    | { type: 'ranked' }
  )
>

export type Election = Readonly<{
  name: string
  uuid: string
  /** Binds each proof to this election. */
  fingerprint: string
  group: Group
  shapes: Shapes
  key: Element
  parts: readonly KeyPart[]
  questions: readonly Question[]
  /** By public credential. */
  weights: ReadonlyMap<string, bigint>
}>

const groups = [curve, belenios2048, rfc3526]

const asked = { question: v.string(), answers: v.array(v.string()) }
const Summed = v.object({ ...asked, blank: v.optional(v.boolean(), false), min: Count, max: Count })
const Typed = v.object({ type: v.string(), value: v.unknown() })

const Described = v.object({
  name: v.string(),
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

function readWeights(group: Group, text: string): Map<string, bigint> {
  const weights = new Map<string, bigint>()
  for (const entry of parsed(v.array(v.string()), text, 'the list of credentials')) {
    const [, credential = '', weight = '1'] = /^([0-9a-f]+)(?:,(\d{1,30}))?$/.exec(entry) ?? []
    // Anybody could sign for the neutral element.
    demand(
      group.read(credential)?.equals(group.one) === false,
      'a credential is malformed, or outside the group',
    )
    demand(!weights.has(credential), 'a credential is listed twice')
    weights.set(credential, BigInt(weight))
  }
  return weights
}

/** Reads and checks what the first event names: the election, its trustees and its credentials. */
export function readElection({ textOf }: Archive, payload: string | undefined): Election {
  const setup = parsed(
    v.object({ election: Hash, trustees: Hash, credentials: Hash }),
    textOf(payload),
    'the setup',
  )
  const text = textOf(setup.election)
  const { version } = parsed(v.object({ version: v.optional(v.number(), 0) }), text, 'the election')
  if (version !== 1) throw new Unknown(`version ${version} of the election's format`)
  const { name, uuid, ...described } = parsed(Described, text, 'the election')
  const group = groups.find((one) => one.name === described.group)
  if (!group) throw new Unknown(`the group ${described.group.slice(0, 40)}`)
  const questions = described.questions.map((one) => questionOf(one, group))
  const parts = readTrustees(group, textOf(setup.trustees))
  const key = group.read(described.public_key, true)
  demand(
    key?.equals(
      product(
        group,
        parts.map((part) => part.key),
      ),
    ),
    "the election's key is not that of its trustees",
  )
  demand(key && !key.equals(group.one), "the election's key hides nothing")
  const weights = readWeights(group, textOf(setup.credentials))
  const fingerprint = compact(setup.election)
  return { name, uuid, fingerprint, group, shapes: shapesOf(group), key, parts, questions, weights }
}
