import * as v from 'valibot'

const seconds = v.optional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(36_000)))

/** How people get to speak, a part of an assembly's rules. */
export const FloorRules = v.strictObject({
  /** `called`: while the meeting is open only who has the floor may write, and chairs. */
  mode: v.picklist(['free', 'called']),
  /** Whether those come first who have spoken least. */
  quietFirst: v.boolean(),
  /** How long one may speak, by what for; as long as one wants where it is not said. */
  seconds: v.strictObject({ speak: seconds, order: seconds, reply: seconds, question: seconds }),
})
export type FloorRules = v.InferOutput<typeof FloorRules>

export const defaultFloor: FloorRules = { mode: 'free', quietFirst: false, seconds: {} }
