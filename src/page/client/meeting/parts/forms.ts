/** The forms in which a member moves, nominates or gives a proxy, the tabs of the agenda and of people, and the last screen. Nobody needs them to vote. */
import '../../kit/style/blocks.css'
import '../member/sheets.css'
export { Agenda } from '../member/agenda.tsx'
export { Closing } from '../member/closing.tsx'
export { Form } from '../member/forms.tsx'
export { LeaveIfForgotten } from '../member/forgotten.ts'
export { People } from '../member/people.tsx'
