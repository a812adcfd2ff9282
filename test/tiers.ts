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
  'test/acme': 'second',
  'test/server': 'second',
  'test/hostile': 'second',
  'test/deployment': 'second',
  'test/build': 'second',
  'test/demo': 'second',
  'test/bench/scenarios': 'second',
  'test/releases/older': 'second',
}

/** The first tier runs these tests on every runtime. */
export const runtimesFolder = 'test/runtimes'
