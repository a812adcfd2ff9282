/** The entry point of the chair's and the secretary's page: see desk/load.ts. */
import '../../ballot/look.css'
import '../desk/desk.css'
export { DeskOrTable as Desk } from '../table/choice.tsx'
export { FirstRules } from '../desk/first-rules.tsx'
export { answersOf } from '../../ballot/terms.ts'
export { spokenResult } from '../../ballot/verdict.ts'
