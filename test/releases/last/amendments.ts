import type { Amendment } from './amend.ts'

const withheld =
  'A leak is closed: extracts and webhooks name no voter, and have no text that an officer has typed.'

/** Where today's program differs on purpose from what the last release's tests expect. */
export const amendments: readonly Amendment[] = [
  {
    file: 'package.json',
    before: '"version": "0.5.0"',
    after: '"version": "0.6.0"',
    reason: 'The version.',
  },
  {
    file: 'test/meeting/documents/short-minutes.test.ts',
    before: 'assert.match(said, /Decisions Result 2 Rents Resolved 3 Hens Resolved 4 Water.* Rejected/)',
    after: 'assert.doesNotMatch(said, /Decisions Result/)',
    reason: 'Corrected: the opening list could call a refused application "Carried", and is deleted.',
  },
  {
    file: 'test/meeting/long/long-minutes.test.ts',
    before: 'changed this result\\..* Di Nash\\./m',
    after: 'changed this result\\..* paper answer of one member\\./m',
    reason: withheld,
  },
  {
    file: 'test/association/one-wording.test.ts',
    before: 'Object.entries(forMembers)) assertPrints(outlet, text, worded)',
    after: `Object.entries(forMembers)) assertPrints(outlet, text, outlet !== 'the extract' ? worded : JSON.parse(
      JSON.stringify(worded).replaceAll('from Di. The reason given was: “Di has not paid”.', 'from one member.')))`,
    reason: withheld,
  },
  {
    file: 'test/association/webhooks/chats.test.ts',
    before: 'Notice from .*＠all It is blue',
    after: 'Organiser gave a notice',
    reason: withheld,
  },
]
