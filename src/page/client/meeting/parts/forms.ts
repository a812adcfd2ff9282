/** The forms in which a member moves, nominates or gives a proxy, and the tab of people. Most members open none. */
export { Form } from '../member/forms.tsx'
export { LeaveIfForgotten } from '../member/forgotten.ts'
export { People } from '../member/people.tsx'
