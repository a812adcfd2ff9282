/** A folder of backups that Plenum has made by itself. Their names say all that is needed to choose among them. */
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import type { Contents } from './backup-contents.ts'

/** How many backups of each occasion stay. */
const kept = { daily: 7, meeting: 3, stop: 2, upgrade: 2, offsite: 1 } as const
export type Occasion = keyof typeof kept

export const dayMs = 86_400_000
/** Erased members must leave the backups too. The last general assembly is within this time. */
const maxAgeMs = 400 * dayMs
const alwaysKept = 3

export type Shelved = Readonly<{
  path: string
  made: Date
  occasion: Occasion
  /** The beginning of the association's id: several may share a folder. */
  owner: string
  isEmpty: boolean
  /** Whether it was made while the database held no vote's secrets. */
  isClean: boolean
}>

export const ownerOf = ({ id }: Contents): string => (id ?? '').slice(0, 8)

export function shelve(
  folder: string,
  made: Date,
  occasion: Occasion,
  contents: Contents & { isClean: boolean },
): Shelved {
  const [owner, { isEmpty, isClean }] = [ownerOf(contents), contents]
  const marks = `${isEmpty ? '-empty' : ''}${isClean ? '-clean' : ''}`
  const name = `${made.toISOString().replaceAll(':', '')}-${occasion}-${owner}${marks}.plenum`
  return { path: join(folder, name), made, occasion, owner, isEmpty, isClean }
}

/** The backups in these folders, the newest first. Files of other names are not Plenum's to touch. */
export async function listShelved(...folders: readonly string[]): Promise<Shelved[]> {
  const found: Shelved[] = []
  for (const folder of new Set(folders))
    for (const name of await readdir(folder).catch(() => [])) {
      const [, time = '', occasion = '', owner = '', empty, clean] =
        /^([\d-]{10}T[\d.]{10}Z)-([a-z]+)-([\da-f]{8})(-empty)?(-clean)?\.plenum$/.exec(name) ?? []
      const made = new Date(time.replace(/T(\d\d)(\d\d)/, 'T$1:$2:'))
      if (Object.hasOwn(kept, occasion) && !Number.isNaN(made.getTime()))
        found.push({
          path: join(folder, name),
          made,
          occasion: occasion as Occasion,
          owner,
          isEmpty: Boolean(empty),
          isClean: Boolean(clean),
        })
    }
  return found.sort((one, other) => other.made.getTime() - one.made.getTime())
}

/** Those of `all` that go once `fresh` is known to be whole. An empty backup never pushes out a filled one. */
export function surplus(all: readonly Shelved[], fresh: Shelved): Shelved[] {
  const others = all.filter(
    ({ path, owner, isEmpty }) => path !== fresh.path && owner === fresh.owner && (isEmpty || !fresh.isEmpty),
  )
  // It comes first even if the clock was set back.
  const inOrder = [fresh, ...others]
  return inOrder.filter(
    ({ occasion, made }, index) =>
      inOrder.slice(0, index).filter((newer) => newer.occasion === occasion).length >= kept[occasion] ||
      (index >= alwaysKept && fresh.made.getTime() - made.getTime() > maxAgeMs),
  )
}
