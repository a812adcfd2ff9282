import { changeBundle, type ChangedBundle } from './changed-bundle.ts'

/** Matches the line in which a room's owner passes facts to its replica. */
const handover = /^( *replica\.onFacts\()(\w+)(\);)$/m

/** This code runs in the server. A fact that does not survive a JSON round trip ends the room. */
const throughJson = `((facts) => {
  const heard = JSON.parse(JSON.stringify(facts), (_name, value) =>
    value?.type === 'Buffer' && Array.isArray(value.data) ? Buffer.from(value.data) : value)
  require('node:assert/strict').deepEqual(heard, facts, 'facts are plain data')
  return heard
})`

/** Copies the built server, patched so that rooms pass all facts through JSON, as between processes. */
export const factsAsJson = (): Promise<ChangedBundle> => changeBundle(handover, `$1${throughJson}($2)$3`)
