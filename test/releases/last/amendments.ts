import type { Amendment } from './amend.ts'

const oneWording = 'A decision has the wording of the minutes, in mails, chats and reports too.'
const shortMinutes = 'Pages and mails lead to the short minutes.'
const shortExtract = 'An extract has the wording of the short minutes.'

/** Where today's program differs on purpose from what the last release's tests expect. */
export const amendments: readonly Amendment[] = [
  {
    file: 'package.json',
    before: '"version": "0.4.0"',
    after: '"version": "0.5.0"',
    reason: 'The version.',
  },
  {
    file: 'test/association/organisers.test.ts',
    before: '/Added: Lou/',
    after: '/Lou was added/',
    reason: 'A mail tells a change in a sentence. The field `lines` of the log is as it was.',
  },
  {
    file: 'test/association/sign-in-github.test.ts',
    before: 'Sign-in account: cy → hers',
    after: '“Sign-in account” was changed from “cy” to “hers”',
    reason: "A member's own page does so too.",
  },
  {
    file: 'test/association/sign-in-github.test.ts',
    before: 'assert.equal(await answer(own, 0), 200)',
    after: "assert.equal(await answer(own, 0), 200); github.users.set('hers', { id: 900 + member })",
    reason: 'Corrected: one account cannot vote for two members.',
  },
  {
    file: 'test/association/api-tokens.test.ts',
    before: 'Token Web site',
    after: 'The token “Web site” was made',
    reason: 'A mail tells a change in a sentence.',
  },
  {
    file: 'test/association/erase.test.ts',
    before: "'activity_change',",
    after: '',
    reason: "Corrected: the log keeps none of an erased meeting's values.",
  },
  {
    file: 'test/association/freed-seats.test.ts',
    before: "assert.deepEqual(await passOver(vote, 'Fay'), [['Hal'], []])",
    after: `assert.deepEqual(await passOver(vote, 'Fay'), [['Gus'], []])
      assert.deepEqual(await passOver(vote, 'Gus'), [['Hal'], []])`,
    reason: 'Corrected: the list of members does not choose a successor.',
  },
  {
    file: 'test/association/freed-seats.test.ts',
    before: "await leave(ivo, 'Ivo')\n  assert.deepEqual(await passOver(vote, 'Ann'), [['Cy'], []])",
    after: `await leave(ivo, 'Ivo')
      assert.deepEqual(await passOver(vote, 'Ann'), [['Ivo'], []])
      await club.db.sql\`update plenum.long_incident set incident = incident || '{"successors": ["Cy"], "unavailable": ["Ivo"]}'
        where meeting_id = \${vote.id} and incident ->> 'type' = 'passedOver'\``,
    reason: 'Corrected likewise. The rest of the test gets the incident as the release stored it.',
  },
  {
    file: 'test/association/post.test.ts',
    before:
      'Not carried\\n {4}Yes: 0, no: 2, abstentions: 0\\n {4}It needed 2 of the 2 yes and no votes\\.\\n\\n2\\. Chair',
    after: 'Rejected\\n {4}0 for, 2 against\\n {4}⚠ .*\\n\\nChair',
    reason: oneWording,
  },
  {
    file: 'test/association/post.test.ts',
    before: 'Voting ends: .*Buy a boat\\?/s',
    after: 'Buy a boat\\?.*must reach us by /s',
    reason: 'A letter names the questions first, and then says by when its form has to arrive.',
  },
  {
    file: 'test/association/results.test.ts',
    before: 'for (const text of [mail, minutes]) assert.ok(text.includes(onPage), `${onPage}\\n${text}`)',
    after:
      "assert.ok(minutes.includes(onPage) && mail.includes(onPage.replace(/It needed [^.]*\\. ?/, '')), mail)",
    reason: oneWording,
  },
  {
    file: 'test/association/results.test.ts',
    before: 'Few\\? Nothing is decided',
    after: 'Few\\? Not decided',
    reason: oneWording,
  },
  {
    file: 'test/association/results.test.ts',
    before:
      '/2\\. Treasurer Nobody is elected Nobody stood for election[^.]*\\. 2 seats are empty\\. 3\\. each/',
    after: '/Treasurer Nobody is elected Nobody stood for election[^.]*\\. 2 seats are empty\\. each/',
    reason: oneWording,
  },
  {
    file: 'test/association/webhooks.test.ts',
    before: '＠pia \\(＠pia 2, Quin 0\\)',
    after: '＠pia · ＠pia 2, Quin 0\\n⚠ No invitation .*',
    reason: oneWording,
  },
  {
    file: 'test/association/webhooks.test.ts',
    before: 'annual fees – Carried',
    after: 'annual fees – Resolved',
    reason: oneWording,
  },
  {
    file: 'test/association/webhooks.test.ts',
    before: "id: headers['webhook-id'] }))",
    after: `id: headers['webhook-id'] }))
      .filter(({ type }) => !['vote.scheduled', 'vote.extended', 'meeting.convened', 'notice.given'].includes(type))`,
    reason: 'There are further types of events. Those of the release come as they did.',
  },
  {
    file: 'test/association/announcing.test.ts',
    before: '^✓ Pia: \\d+ · ✓ Quin: \\d+ · ',
    after: '^Pia \\d+, Quin \\d+, ',
    reason: oneWording,
  },
  {
    file: 'test/association/convening.test.ts',
    before: '.get(bo)}/minutes`',
    after: '.get(bo)}/minutes?form=short`',
    reason: shortMinutes,
  },
  {
    file: 'test/association/minutes-life.test.ts',
    before: '/visit\\?to=minutes$/',
    after: '/visit\\?to=minutes&form=short$/',
    reason: shortMinutes,
  },
  {
    file: 'test/association/minutes-life.test.ts',
    before: 'item=1">1. Minutes',
    after: 'item=1&amp;form=short">1. Minutes',
    reason: shortMinutes,
  },
  {
    file: 'test/association/who-may-call.test.ts',
    before: "'banned chair': keys.get(banned),",
    after: '',
    reason: 'Corrected: a ban leaves the right to the minutes.',
  },
  {
    file: 'test/association/who-may-call.test.ts',
    before: 'await seenBy(banned), [false, 404]',
    after: 'await seenBy(banned), [true, 303]',
    reason: 'Corrected likewise.',
  },
  {
    file: 'test/association/announcing.test.ts',
    before: 'others.length === 0',
    after: "others.map(({ type }) => type).join() === 'candidacyEnded'",
    reason: 'What an officer does to another member’s candidacy is an incident.',
  },
  {
    file: 'test/meeting/minutes-extract.test.ts',
    before: 'Item 6 and Item 9.*Is the amendment adopted\\?.*',
    after: '6 Annual fee.*Is the amendment adopted\\?.*9 Election of the auditor.*',
    reason: shortExtract,
  },
  {
    file: 'test/meeting/minutes-extract.test.ts',
    before: '<li>Chair, ${meeting.name(0)}</li>\\n<li>Secretary, ${meeting.name(2)}</li>',
    after: '<li>${meeting.name(0)}, chair</li>\\n<li>${meeting.name(2)}, minutes</li>',
    reason: shortExtract,
  },
  {
    file: 'test/meeting/minutes-extract.test.ts',
    before: '^Extract from the minutes.*Elected: Fay Gill.*Place and date.*Code of this extract',
    after:
      '^Riverside Rowing Club\\s+Extract from the minutes.*Elected: Fay Gill.*agrees with the minutes.*, chair',
    reason: 'An extract has its codes in the footer of each page.',
  },
  {
    file: 'test/meeting/long-minutes.test.ts',
    before: 'Voting period.*In this extract: Question 1\\..*Terms of the vote',
    after: 'Vote without a meeting.*5 of 7 voted.*Resolved: The board may spend',
    reason: shortExtract,
  },
  {
    file: 'test/meeting/long-minutes.test.ts',
    before: 'extract.extract.text, /Di Nash|daily/',
    after: "extract.extract.text.replaceAll(/^!! .*/gm, ''), /Di Nash|daily/",
    reason: 'A note at a decision names those whose votes were touched.',
  },
  {
    file: 'test/association/activity.test.ts',
    before: 'new Set(Object.keys({ ...associationColumns, ...meetingColumns }))',
    after:
      "new Set([...Object.keys({ ...associationColumns, ...meetingColumns }), 'plenum.count_demand', 'plenum.former_identity', 'plenum.item_act', 'plenum.lockout', 'plenum.postal_slip'])",
    reason: 'The release’s source does not list the newer tables.',
  },
  {
    file: 'test/association/mail-parts.test.ts',
    before: '/It needed 4 of the 7/',
    after: '/1 for, 0 against\\s+Needed: more than half of all members/',
    reason: oneWording,
  },
]
