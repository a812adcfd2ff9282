/** The logic of secret votes. It is loaded only when one begins, because its library is larger than many pages. */
export { isAnnounced } from '../../ballot-box/ballots.ts'
export { isNamedKey, openBallots, WrongKey } from '../../ballot-box/open.ts'

export { Countersigner, makeTellerKeys, openUrn, tellerKeysOf } from '../../ballot-box/teller.ts'
