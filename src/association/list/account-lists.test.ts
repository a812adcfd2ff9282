import assert from 'node:assert/strict'
import { test } from 'node:test'
import { column, fileOf, read, refused, remarks } from '../../../test/support/lists.ts'

const yamlOf = (...entries: string[]): string =>
  `eligible_voters:\n${entries.map((one) => `- ${one}\n`).join('')}`

test('a voters.yaml and its pasted entries give accounts', () => {
  assert.deepEqual(column(fileOf('exports/voters.yaml'), 'account'), [
    '7-ada-example',
    'Bo-Example',
    'cleo-example',
  ])
  assert.deepEqual(remarks(fileOf('exports/voters.yaml')), [])
  assert.deepEqual(column(fileOf('exports/bullets.txt'), 'account'), [
    'ada-example',
    'bo-example',
    'cleo-example',
  ])
})

test('a login stays as it is written, whatever else it could mean', () => {
  const logins = 'name no null None 0123 1e3 0x1F true Total Past github 2020-01-01'.split(' ')
  for (const text of [yamlOf(...logins), yamlOf(...logins).replace(/.*/, '')]) {
    assert.deepEqual(column(text, 'account'), logins)
    assert.ok(column(text, 'entitled').every(Boolean))
    assert.ok(remarks(text).includes('numericAccount 6'))
  }
})

for (const text of [
  '\ufeff---\r\neligible_voters: # all\r\n  - "ada" # new\r\n  # - cy\r\n  -\r\n  - \'@bo\'\r\n...\r\n',
  'year: 2026\nofficers:\n- cy\neligible_voters: [ada, bo]\nineligible_voters:\n- di',
  '```yaml\nvoters:\n- ada\n- bo\n```',
  '  - "ada" # new\n  - bo',
  '# Voters\n<!--\n* @cy\n-->\n* @ada <!-- new -->\n* @bo',
  '* **@ada**\n* ~~@cy~~\n* @bo',
  '1. ada\n1. @bo (Bo Dahl)',
  '- Ada Berg (@ada)\n- Bo (@bo)',
  '| Name | GitHub |\n| --- | :-: |\n| Ada Berg | @ada |\n| Bo Dahl | bo |',
  'GitHub ID:\n1. ada\n2. bo',
  '* [Ada Berg](https://github.com/ada)\n\n* `bo`',
  '---\ntitle: "Voters"\n---\n# Election\nAsk vote@example.org, please.\n- **May** - one added\n## IDs\n- ada\n- bo\n\n[rules]: /rules',
])
  test(`two accounts are read from ${JSON.stringify(text)}`, () =>
    assert.deepEqual(column(text, 'account'), ['ada', 'bo']))

test('an entry that is no account is named by its line', () => {
  assert.deepEqual(remarks(`# Voters\n\n${yamlOf('ada', 'Bo Dahl')}`), ['badAccount 5'])
  refused(yamlOf('ada', 'bo\n  - cy'), 'notOneAccount', { row: 3 })
  refused(yamlOf('ada', 'name: Bo'), 'notOneAccount', { row: 3 })
  refused(yamlOf('ada', '@bo'), 'brokenYaml', { row: 3 })
})

test('YAML without one plain list of voters is refused', () => {
  refused('name: Election\nelection_officers:\n- ada\n- bo', 'noVotersKey')
  refused(`${yamlOf('ada')}---\n${yamlOf('bo')}`, 'noVotersKey')
  refused(yamlOf(''), 'emptyList')
})

test('aliases, depth and the number of values are bounded', () => {
  refused(`some: &some [ada, bo]\n${yamlOf('*some')}`, 'notOneAccount', { row: 3 })
  refused(yamlOf('['.repeat(30) + ']'.repeat(30)), 'brokenYaml')
  refused(`${yamlOf('ada')}other: [${'a,'.repeat(300_000)}]`, 'tooMany')
})

test('the sections of a page are asked about', () => {
  const { members, columns } = read('## Voters\n- ada\n## Emeritus\n- bo\n## Former members\n- cy')
  assert.deepEqual(
    members.map(({ entitled }) => entitled),
    [true, true, false],
  )
  assert.equal(columns.at(-1)!.doubt, 'values')
})

test('an entry that is commented out is named, and is no heading of those below it', () => {
  assert.deepEqual(remarks('- ada\n# - past\n- bo\n- cy'), ['noHeader', 'skipped 2'])
})

test('first names, and bullets inside a cell, are no accounts', () => {
  for (const text of ['- Ada\n- Bo', 'Name,Notes\nAda,"Plays\n- golf\n- chess\n- go\n- polo\n"\nBo,'])
    assert.deepEqual(column(text, 'account'), [undefined, undefined])
})

test('a status beside an account is asked about, as a heading is', () => {
  for (const [entry, word, entitled] of [
    ['@fay (emeritus)', 'emeritus', true],
    ['fay # Emerita since 2020', 'Emerita since 2020', true],
    ['@fay (inactive)', 'inactive', false],
    ['Fay Berg (@fay) # non-voting', 'non-voting', false],
  ] as const) {
    const { members, columns } = read(`- ${entry}\n- @bo (Bo Dahl)\n- [Cy](https://github.com/past)`)
    const asked = columns
      .find(({ doubt }) => doubt === 'values')
      ?.values?.all.filter(({ isKnown }) => !isKnown)
    assert.deepEqual(
      asked?.map((one) => one.word),
      [word],
    )
    assert.deepEqual(
      members.map((one) => [one.account, one.entitled]),
      [
        ['fay', entitled],
        ['bo', true],
        ['past', true],
      ],
    )
  }
  assert.deepEqual(column('## Voters\n- ada\n## Former members\n- fay (emeritus)', 'entitled'), [true, false])
})
