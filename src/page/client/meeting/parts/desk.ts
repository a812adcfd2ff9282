/** The entry point of the chair's and the secretary's page: see desk/load.ts. */
import '../../ballot/look.css'
import '../desk/desk.css'
import '../../forms/unsaved/unsaved.css'
export { DeskOrTable as Desk } from '../table/choice.tsx'
export { FirstRules } from '../desk/first-rules.tsx'
export { Unsaved } from '../desk/unsaved.tsx'
export { answersOf } from '../../ballot/terms.ts'
export { spokenResult } from '../../ballot/verdict.ts'
