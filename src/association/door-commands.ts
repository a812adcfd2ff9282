import type { DoorCommands } from '../hub/door.ts'
import { initCommand, organiserCommand } from './access-commands.ts'
import { linksCommand } from './invitations/command.ts'
import { importCommand } from './import-command/command.ts'
import { membersCommand } from './member-commands.ts'
import { eraseCommand, scheduleCommand } from './meeting-commands.ts'
import { tokenCommand, tokensCommand } from './token-commands.ts'
import { webhookCommand } from './webhooks/command.ts'

export const associationDoorCommands: DoorCommands = {
  door: 'association',
  commands: [
    initCommand,
    organiserCommand,
    importCommand,
    membersCommand,
    scheduleCommand,
    linksCommand,
    eraseCommand,
    tokenCommand,
    tokensCommand,
    webhookCommand,
  ],
}
