import { type Marking, markings } from '../../counting/marks.ts'
import { rankedMethodNames } from './ranks.ts'

export const methods = Object.keys(markings) as Marking[]

export const allMethods = [...methods, ...rankedMethodNames]
