// The last release, whose own tests `npm run test:release` runs against today's build.

export const commit = '55ebdc76d100e3af79ab821987b56bc9da49fcbe'
export const schema = 158

/** Parts of paths in that release. These files drive the built program, and need no broker. */
const usualPatterns = [
  'test/association/',
  'test/chat/chat.',
  'test/counting/count.',
  ...['clock-set-back', 'restore', 'slow-upgrade', 'takeover'].map((name) => `test/db/${name}.`),
  'test/document/document.',
  'test/files/commands.',
  ...[
    'acts/',
    'assembly/',
    'documents/',
    'live/history.',
    'live/join.',
    'live/lifecycle.',
    'long/',
    'minutes/',
    'parts/',
    'plenum-v1.',
    'polls.',
    'preparation/',
    'real/',
    'store/',
    'voting/',
  ].map((name) => `test/meeting/${name}`),
  'test/presence/presence.',
  'test/quick/doors.',
  'test/runtimes/conformance.',
  ...['backup', 'check', 'commands', 'metrics', 'offsite/offsite-faults', 'status'].map(
    (name) => `test/server/${name}.`,
  ),
  'test/topic/wires.',
]

/** The test files that the patterns name, without those of pages. A pattern that names none is a fault, as after a move. */
export function chooseFiles(paths: readonly string[], patterns = usualPatterns): string[] {
  const tests = paths.filter((path) => path.endsWith('.test.ts') && !path.includes('/browser/'))
  return patterns.flatMap((pattern) => {
    const files = tests.filter((path) => path.includes(pattern))
    if (files.length === 0) throw new Error(`no test file of the release has "${pattern}" in its path`)
    return files
  })
}
