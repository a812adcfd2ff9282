/** The forms in which a member moves, nominates or gives a proxy. Most members open none. */
export { Form } from '../member/forms.tsx'
export { LeaveIfForgotten } from '../member/forgotten.ts'
