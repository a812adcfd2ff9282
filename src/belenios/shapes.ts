import * as v from 'valibot'
import type { Ciphertext, Element, Group } from './group.ts'

// Shapes of JSON that depend on the group. Whatever they let through lies in it.

export type Proof = Readonly<{ challenge: bigint; response: bigint }>

type Shape<Output> = v.GenericSchema<unknown, Output>

export type Shapes = Readonly<{
  element: Shape<Element>
  exponent: Shape<bigint>
  ciphertext: Shape<Ciphertext>
  proof: Shape<Proof>
}>

const readBy = <Output>(read: (text: string) => Output | null, fault: string): Shape<Output> =>
  v.pipe(
    v.string(),
    v.rawTransform(({ dataset, addIssue, NEVER }) => {
      const output = read(dataset.value)
      if (output === null) addIssue({ message: fault })
      return output ?? NEVER
    }),
  )

export function shapesOf(group: Group): Shapes {
  const element = readBy((text) => group.read(text), 'has a value outside the group')
  const exponent = readBy(
    (text) => (/^(0|[1-9]\d{0,616})$/.test(text) && BigInt(text) < group.order ? BigInt(text) : null),
    "has a number that is not below the group's order",
  )
  return {
    element,
    exponent,
    ciphertext: v.strictObject({ alpha: element, beta: element }),
    proof: v.strictObject({ challenge: exponent, response: exponent }),
  }
}

export const Count = v.pipe(v.number(), v.safeInteger(), v.minValue(0))

/** A weight or a sum of weights. Large ones are written as text. */
export const Weight = v.pipe(
  v.union([Count, v.pipe(v.string(), v.regex(/^\d{1,30}$/))]),
  v.transform((weight) => BigInt(weight)),
)

/** JSON as the format writes it: compact, with big numbers and elements as text. */
export const written = (value: unknown): string =>
  JSON.stringify(value, (_, one: unknown) =>
    typeof one === 'bigint' || (one instanceof Object && 'power' in one) ? (one as Element).toString() : one,
  )
