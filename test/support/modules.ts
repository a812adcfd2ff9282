import { pathToFileURL } from 'node:url'
import { builtBundle } from './server.ts'

/** A door's module as the package exports it. */
export const importModule = (door: string) =>
  import(new URL(`clients/${door}.js`, pathToFileURL(builtBundle)).href)

/** `done`, or the code with which a command has failed. */
export const outcomeOf = (command: Promise<unknown>): Promise<string> =>
  command.then(
    () => 'done',
    ({ code }) => code,
  )
