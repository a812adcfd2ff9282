import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseEnvFile } from './env-file.ts'

const values = (text: string): Record<string, string> =>
  Object.fromEntries(parseEnvFile(text).map(({ name, value }) => [name, value]))

test('a line assigns a value to a name; comments and empty lines are skipped', () => {
  assert.deepEqual(values('# one\n; two\n\n  A=1\nB = two words  \r\nC=\n\tD=a#b;c=d\n'), {
    A: '1',
    B: 'two words',
    C: '',
    D: 'a#b;c=d',
  })
  assert.deepEqual(values(''), {})
  assert.deepEqual(values('A=1\nA=2'), { A: '2' })
})

test('a value may be quoted', () => {
  assert.deepEqual(values(`A="a b "\nB=' c "d" '\nC="e \\"f\\" \\\\ \\$g \\n"\nD='\\'\nE="#"\nF=it's`), {
    A: 'a b ',
    B: ' c "d" ',
    C: 'e "f" \\ $g \\n',
    D: '\\',
    E: '#',
    F: "it's",
  })
})

test('a backslash escapes the next character, and at the end of a line continues that line', () => {
  assert.deepEqual(values('A=a\\ b\\\\\nB=one,\\\ntwo,\\\nthree\nC="x\\\ny"\nD=4'), {
    A: 'a b\\',
    B: 'one,two,three',
    C: 'xy',
    D: '4',
  })
})

test('a malformed line is refused by its number, without quoting it', () => {
  for (const [text, pattern] of [
    ['A=1\ns3cret', /^line 2 is not NAME=value$/],
    ['set A=s3cret', /^line 1 is not NAME=value$/],
    ['1A=s3cret', /^line 1 is not/],
    ['A=1\n\nB="s3cret', /^line 3 has a quote that is not closed/],
    ["B='s3cret", /^line 1 has a quote/],
    ['B="a" s3cret', /^line 1 has a quote/],
  ] as const)
    assert.throws(
      () => parseEnvFile(text),
      ({ message }: Error) => pattern.test(message) && !message.includes('s3cret'),
    )
})

test('an assignment has the number of the line on which it begins', () => {
  assert.deepEqual(
    parseEnvFile('A=1\\\n2\nB=3').map(({ name, line }) => [name, line]),
    [
      ['A', 1],
      ['B', 3],
    ],
  )
})
