import * as v from 'valibot'

export const maxSeconds = 36_000

const seconds = v.optional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(maxSeconds)))

/** The floor section of an assembly's rules. */
export const FloorRules = v.strictObject({
  /** In the mode `called`, only the speaker and chairs may write while the meeting is open. */
  mode: v.picklist(['free', 'called']),
  /** Whether the members who have spoken least go first. */
  quietFirst: v.boolean(),
  /** The time limit per kind of request. A missing one means no limit. */
  seconds: v.strictObject({ speak: seconds, order: seconds, reply: seconds, question: seconds }),
})
export type FloorRules = v.InferOutput<typeof FloorRules>

export const defaultFloor: FloorRules = { mode: 'free', quietFirst: false, seconds: {} }
