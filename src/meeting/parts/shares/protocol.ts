import * as v from 'valibot'
import { typedWeight } from '../../../counting/shares.ts'
import { idField } from '../../model/fields.ts'
import { fault, invalid, missing } from '../../model/rejections.ts'

const maxWeights = 100
const noWeight = fault('invalidWeight')

export const WeightField = v.pipe(
  v.union([v.string(), v.number()], noWeight),
  v.transform((typed) => typedWeight(String(typed))),
  v.string(noWeight),
)

export const WeightsFields = v.object({
  weights: v.pipe(
    v.array(
      v.object({ user: idField(missing('user')), weight: WeightField }, invalid('weights')),
      invalid('weights'),
    ),
    v.maxLength(maxWeights, invalid('weights')),
    v.check((all) => new Set(all.map(({ user }) => user)).size === all.length, invalid('weights')),
  ),
})

export type GivenWeights = v.InferOutput<typeof WeightsFields>['weights']
