/** A teller's keys and signatures. Other members need not load these before they vote. */
export { isAnnounced } from '../../ballot-box/ballots.ts'
export { Countersigner, makeTellerKeys, openUrn, tellerKeysOf } from '../../ballot-box/teller.ts'
export { tellerTexts } from '../../ballot/teller-texts.ts'
