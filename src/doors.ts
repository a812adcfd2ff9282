import { associationDoor } from './association/door.ts'
import { chatDoor } from './chat/door.ts'
import { documentDoor } from './document/door.ts'
import type { Door, LoadedDoor, MainDoor } from './hub/door.ts'
import { meetingDoor } from './meeting/door.ts'
import { presenceDoor } from './presence/door.ts'
import { topicDoor } from './topic/door.ts'

/** This server's doors. The core knows them only through this list. */
export const doors = [meetingDoor, chatDoor, documentDoor, topicDoor, presenceDoor, associationDoor] as const

export const mainDoor: MainDoor & { readonly name: string } = meetingDoor

export const loadDoor = async (door: Door): Promise<LoadedDoor> =>
  ({ ...door, ...(await door.load()) }) as LoadedDoor
