import type { DoorCommand, Outcome } from '../hub/door.ts'
import type { AssociationConfig } from './flags.ts'
import { Refusal } from './refusal.ts'
import { isOwn } from './settings.ts'

export type AssociationCommand<Input = unknown> = DoorCommand<Input, AssociationConfig>

/** Turns a `Refusal` into a command's failure, and throws any other error. */
export function sayRefusal(error: unknown): Outcome {
  if (error instanceof Refusal) return { text: error.message, ok: false }
  throw error
}

/** Makes a command say why it cannot run, unless the database is Plenum's own. */
export function onOwnDatabase<Input>(command: AssociationCommand<Input>): AssociationCommand<Input> {
  return {
    ...command,
    async run(sql, input, context) {
      if (await isOwn(sql)) return await command.run(sql, input, context).catch(sayRefusal)
      const [site] = await sql`select where to_regclass('membership_member') is not null`
      const text = site
        ? `this is the database of pgeu-system, which keeps the members and meetings itself: use the site instead of "plenum ${command.name}"`
        : 'this database has no association yet: "plenum init" makes one'
      return { text, ok: false }
    },
  }
}
