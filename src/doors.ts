import { chatDoor } from './chat/door.ts'
import { documentDoor } from './document/door.ts'
import type { MainDoor } from './hub/door.ts'
import { meetingDoor } from './meeting/door.ts'
import { presenceDoor } from './presence/door.ts'
import { topicDoor } from './topic/door.ts'

/** The doors of this server. The core learns of them only here; doors.test.ts lists the texts that mention one. */
export const doors = [meetingDoor, chatDoor, documentDoor, topicDoor, presenceDoor] as const

export const mainDoor: MainDoor & { readonly name: string } = meetingDoor
