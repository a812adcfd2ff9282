import * as v from 'valibot'
import { demand } from './fault.ts'
import type { Ciphertext, Element, Group } from './group.ts'
import { stepwise, type Work } from './work.ts'

// Shapes of JSON that depend on the group.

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
      // oxlint-disable-next-line typescript/no-unsafe-never -- Valibot’s way to return nothing after an issue
      return output ?? NEVER
    }),
  )

const outside = 'has a value outside the group'

/** Whatever these let through lies in the group. */
export const shapesOf = (group: Group): Shapes => shapesWith(group, (text) => group.read(text))

/** For what has been checked before, or goes through `demandInGroup` next. */
export const looseShapesOf = (group: Group): Shapes => shapesWith(group, (text) => group.restore(text))

function shapesWith(group: Group, read: (text: string) => Element | null): Shapes {
  const element = readBy(read, outside)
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

/** A ciphertext as it is written, which costs nothing to read. */
export const Pair = v.strictObject({ alpha: v.string(), beta: v.string() })
export type Pair = v.InferOutput<typeof Pair>

/** For long lists that were read with `looseShapesOf`. `what` names them in the fault. */
export function* demandInGroup(elements: readonly Element[], what: string): Work {
  yield* stepwise(elements, (one) => demand(one.isInGroup(), `${what} ${outside}`))
}
