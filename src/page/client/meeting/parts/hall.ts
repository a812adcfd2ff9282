/** The entry point of what ushers and tellers do in the hall: see use-part.ts. */
import '../../kit/style/blocks.css'
import '../hall/hall.css'
export { Counting } from '../hall/counting.tsx'
export { Door } from '../hall/door.tsx'
export { RoomList } from '../hall/room-list.tsx'
export { BoothQueue } from '../hall/booth.tsx'
export { deskRefusalText } from '../../forms/terms/refusals.ts'
