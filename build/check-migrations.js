import { existsSync, readdirSync, readFileSync } from 'node:fs'

/** The number and file of each migration. A door lists its own in its schema.ts or door.ts, one on a line. */
export const listMigrations = () =>
  readdirSync('src')
    .flatMap((folder) => [`src/${folder}/schema.ts`, `src/${folder}/door.ts`])
    .filter((file) => existsSync(file))
    .flatMap((file) =>
      Array.from(readFileSync(file, 'utf8').matchAll(/^ +(\d+):\s/gm), ([, number]) => ({
        number: Number(number),
        file,
      })),
    )

/** Throws if a number is used twice: a database that has one of the two would silently skip the other. */
export function checkMigrations(migrations = listMigrations()) {
  const next = Math.max(...migrations.map(({ number }) => number)) + 1
  const files = new Map()
  for (const { number, file } of migrations) {
    // The first release has this one pair.
    if (number === 1 && file === 'src/db/schema.ts') continue
    if (files.has(number))
      throw new Error(
        `migration ${number} is in ${files.get(number)} and in ${file}; the next free number is ${next}`,
      )
    files.set(number, file)
  }
}
