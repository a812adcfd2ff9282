/** The logic of secret votes. It is loaded only when one begins, because its library is larger than many pages. */
export { isNamedKey, openBallots, WrongKey } from '../../ballot-box/open.ts'
