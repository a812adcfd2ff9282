// The last release, whose own tests `npm run test:release` runs against today's build.

export const commit = '030a1b8ea73da989a89ec95de8639d364936c12f'
export const schema = 111

/** Parts of paths in that release. These files drive the built program, and need no browser or broker. */
export const usualPatterns = [
  'test/association/',
  'test/chat/chat.',
  'test/document/document.',
  'test/files/commands',
  ...[
    'agenda',
    'annul-and-bloc',
    'assembly',
    'booth',
    'casting-vote',
    'conformance',
    'count',
    'election',
    'floor',
    'guests',
    'hall',
    'history',
    'join',
    'lifecycle',
    'long-minutes',
    'minutes',
    'minutes-extract',
    'minutes-readers',
    'minutes-versions',
    'paper-votes',
    'plenum-v1',
    'polls',
    'preparing',
    'ranked',
    'record',
    'roles',
    'sealed',
    'secret',
    'shares',
    'voting',
  ].map((name) => `test/meeting/${name}.`),
  ...['backup', 'check', 'commands', 'doors', 'metrics', 'status'].map((name) => `test/operations/${name}.`),
  'test/presence/presence.',
  'test/topic/wires',
]
