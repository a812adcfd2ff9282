import type { DoorCommands } from '../hub/door.ts'
import { meetingCommands } from './cli/commands.ts'
import { countCommand } from './cli/count.ts'
import { keygenCommand } from './cli/keygen.ts'
import { rehearseCommand } from './cli/rehearse.ts'
import { verifyCommand } from './cli/verify.ts'

export const meetingDoorCommands: DoorCommands = {
  door: 'meeting',
  commands: meetingCommands,
  localCommands: [verifyCommand, countCommand, keygenCommand],
  stagedCommands: [rehearseCommand],
}
