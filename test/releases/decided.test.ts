import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { test } from 'node:test'
import { canonical } from '../../src/meeting/minutes/hashes.ts'
import { releasedMethods, SeededAssembly } from '../support/seeded-assembly.ts'

function withoutLastEntry(write) {
  if (!write.vote) return write
  const { last: _last, ...vote } = write.vote
  return { ...write, vote }
}

/** The plan is neither stored nor sent. The opening compares it with the database, now in two more counts. */
function withPlanAsReleased(assembly) {
  const { officers: _officers, checkedIn: _checkedIn, ...plan } = JSON.parse(assembly.planned)
  return { ...assembly, planned: canonical(plan) }
}

/** The list of the missing has gained a field. */
const withoutPersons = ({ persons: _persons, ...missing }) => missing

/** Writes have gained what the minutes say of an officer's act, and who has left by choice. No frame and no line has it. */
function asReleased(entry) {
  if (entry?.persons) return withoutPersons(entry)
  if (!entry?.lines) return entry
  const { incidents: _incidents, acts: _acts, putBy: _putBy, gone: _gone, ...write } = entry
  if (write.assembly?.planned) write.assembly = withPlanAsReleased(write.assembly)
  if (!write.parts) return write
  if (write.parts.hall) write.parts = { ...write.parts, hall: write.parts.hall.map(withoutLastEntry) }
  // The release had one write for each part, where there is now a list.
  const parts = Object.entries(write.parts).map(([name, list]) => [name, list.length === 1 ? list[0] : list])
  return { ...write, parts: Object.fromEntries(parts) }
}

// `decided.json` has a digest for each seed from 1, made with the source of release 0.2.0. If one differs, compare that
// assembly's `log` with the one in a checkout of the release.
test('seeded assemblies are answered, stored and told as by the release', async () => {
  const digests: string[] = JSON.parse(await readFile(new URL('decided.json', import.meta.url), 'utf8'))
  assert.equal(digests.length, 300)
  for (const [n, digest] of digests.entries()) {
    const { log } = new SeededAssembly(n + 1, false, releasedMethods).play().meeting
    assert.equal(
      createHash('sha256')
        .update(canonical(log.map(asReleased)))
        .digest('hex')
        .slice(0, 16),
      digest,
      `seed ${n + 1}`,
    )
  }
})
