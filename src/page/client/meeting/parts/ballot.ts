/** The logic of secret votes. It is loaded only when one begins, because its library is larger than many pages. */
export { isAnnounced } from '../ballot/ballots.ts'
export { isNamedKey, openBallots, WrongKey } from '../ballot/open.ts'

export { Countersigner, makeTellerKeys, openUrn, tellerKeysOf } from '../ballot/teller.ts'
