/**
 * - `quick`: run by `npm test`, as a part of the first tier
 * - `first`: run by `.ci/run` for every change, which has to install the programs that these tests need
 * - `second`: added by `.ci/run --all`
 */
export type Tier = 'quick' | 'first' | 'second'

/** A test's tier is that of the innermost folder here that holds it. `*` stands for any path. */
export const folderTiers: Readonly<Record<string, Tier>> = {
  src: 'quick',
  'test/quick': 'quick',

  test: 'first',
  '*/journeys': 'first',
  'test/page/served': 'first',
  'test/server/settings': 'first',

  '*/browser': 'second',
  'test/page': 'second',
  'test/chat': 'second',
  'test/document': 'second',
  'test/presence': 'second',
  'test/topic': 'second',
  'test/association/mix': 'second',
  'test/faults': 'second',
  'test/nodes': 'second',
  'test/acme': 'second',
  'test/server': 'second',
  'test/hostile': 'second',
  'test/deployment': 'second',
  'test/build': 'second',
  'test/demo': 'second',
  'test/bench/scenarios': 'second',
  'test/releases/older': 'second',
}

/** Files whose tier is not their folder's. Rights, secrecy and the last release's client scripts belong in the first tier. */
export const fileTiers: Readonly<Record<string, Tier>> = {
  // A few paths through each folder.
  'test/faults/acknowledged.test.ts': 'first',
  'test/nodes/meeting.test.ts': 'first',
  'test/nodes/paused-follower.test.ts': 'first',
  'test/nodes/sequences.test.ts': 'first',
  'test/server/deleted-secrets.test.ts': 'first',
  'test/server/secret-backups.test.ts': 'first',

  // The models that cost most.
  'test/association/activity/accountability-model.test.ts': 'second',
  'test/association/sign-in/accounts-model.test.ts': 'second',
  'test/meeting/documents/words/words-model.test.ts': 'second',
  'test/meeting/long/advance/advance-model.test.ts': 'second',
  'test/meeting/long/events-model.test.ts': 'second',
  'test/meeting/long/long-votes-model.test.ts': 'second',
  'test/meeting/model.test.ts': 'second',
  'test/meeting/voting/votes-model.test.ts': 'second',

  // Other files that cost much.
  'test/association/api/oversize.test.ts': 'second',
  'test/association/import-command/timed-import.test.ts': 'second',
  'test/association/sign-in/outages.test.ts': 'second',
  'test/belenios/faults.test.ts': 'second',
  'test/belenios/make.test.ts': 'second',
  'test/belenios/verify.test.ts': 'second',
  'test/db/restore.test.ts': 'second',
  'test/db/takeover.test.ts': 'second',
  'test/meeting/documents/corrected-wording.test.ts': 'second',
  'test/meeting/documents/one-result.test.ts': 'second',
  'test/meeting/long/corrections.test.ts': 'second',
  'test/meeting/long/result/announcing.test.ts': 'second',
  'test/meeting/long/result/election-slips.test.ts': 'second',
  'test/meeting/long/secret/result-inputs.test.ts': 'second',
  'test/meeting/minutes/minutes-proof.test.ts': 'second',
  'test/meeting/voting/chosen-majority.test.ts': 'second',
  'test/page/meeting/journeys/assembly-evening.test.ts': 'second',
  'test/page/organise/journeys/long-vote-ways-secret.test.ts': 'second',
  'test/page/organise/journeys/long-vote-ways.test.ts': 'second',
  'test/releases/extracts.test.ts': 'second',
  'test/releases/stages.test.ts': 'second',
}

/** The first tier runs these tests on every runtime but the oldest Deno, which the second adds. */
export const runtimesFolder = 'test/runtimes'
