/** The entry point of the chair's and the secretary's page: see desk/load.ts. */
import '../look.css'
import '../desk/desk.css'
export { Desk } from '../desk/desk.tsx'
export { FirstRules } from '../prepare/index.ts'
export { answersOf } from '../vote/terms.ts'
export { spokenResult } from '../vote/verdict.ts'
