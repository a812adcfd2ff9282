import { associationDoorCommands } from './association/door-commands.ts'
import type { DoorCommands } from './hub/door.ts'
import { meetingDoorCommands } from './meeting/door-commands.ts'

/** The doors' commands. They import most of the program, so they stand apart from the doors, which every start evaluates. */
export const commandsOfDoors: readonly DoorCommands[] = [meetingDoorCommands, associationDoorCommands]
