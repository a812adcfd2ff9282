// Compares what a server's room believes with what it would load from the database now.

import assert from 'node:assert/strict'
import { existsSync, readFileSync } from 'node:fs'
import { isDeepStrictEqual } from 'node:util'
import { deserialize } from 'node:v8'
import { buildView } from '../../src/meeting/commands/view.ts'
import { meetingCodec } from '../../src/meeting/live/codec.ts'
import type { Meeting } from '../../src/meeting/model/view.ts'
import { writeAssembly } from '../../src/meeting/store/assembly.ts'
import { readMeeting } from '../../src/meeting/store/load.ts'
import type { Association } from './association.ts'
import { changeBundle } from './changed-bundle.ts'
import { until } from './until.ts'

/** Starts the server again, as a build whose rooms write their views into files at each poll. */
export async function showRooms(t, club: Association, flags: string[]): Promise<void> {
  const { bundle, remove } = await changeBundle(
    /get siteFingerprint\(\) \{/,
    `$&
      const files = process.getBuiltinModule('node:fs')
      const file = process.argv[1] + '.' + this.id
      files.writeFileSync(file + '.new', process.getBuiltinModule('node:v8').serialize(this.view))
      files.renameSync(file + '.new', file);`,
  )
  t.after(remove)
  await club.plenum.kill()
  club.bundle = bundle
  await club.start(flags)
}

async function loadView({ db: { sql } }: Association, live: Meeting): Promise<Meeting> {
  const stored = await readMeeting(sql, live.id)
  // Before the opening, a room reads the roll as its first step.
  const forecast = await writeAssembly(sql, live.id, { readRoll: 'forecast' })
  // A test's connection gives ids as text.
  stored.assembly.roll ??= forecast.map(([id, ...rest]: unknown[]) => [Number(id), ...rest])
  const here = new Map(Array.from(live.attendees, ([id, { presence }]) => [id, presence.subscriber]))
  return buildView(live.id, stored, live, here, { now: 0, graceMs: 0, crowd: 0 })
}

/** All that another node would be sent of a view, less what only counts the room's own steps or goes by its clock. */
function comparable(view: Meeting): unknown {
  const json = JSON.stringify(meetingCodec.view(view, 0), (key, value) =>
    ['revision', 'told', 'lastCommon', 'activeAgoMs'].includes(key) ? undefined : value,
  )
  return JSON.parse(json)
}

/** Waits until the room's view equals a freshly loaded one, and otherwise fails with their difference. */
export async function assertRoomIsFresh(club: Association, meeting: number, act: string): Promise<void> {
  const file = `${club.bundle}.${meeting}`
  let live: unknown
  let fresh: unknown
  try {
    await until(`the room has followed ${act}`, async () => {
      const view = existsSync(file) && deserialize(readFileSync(file))
      if (!view) return false
      live = comparable(view)
      fresh = comparable(await loadView(club, view))
      return isDeepStrictEqual(live, fresh)
    })
  } finally {
    assert.deepEqual({ [act]: live }, { [act]: fresh })
  }
}
