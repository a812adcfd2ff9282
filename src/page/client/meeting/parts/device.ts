/** The ways out of a meeting: to leave it, to be forgotten on this device, or to copy one's link. Nobody needs them to vote. */
import '../device.css'
export { Leaving } from '../leaving.tsx'
export { CopyOwnLink, OwnDevice } from '../own-device.tsx'
