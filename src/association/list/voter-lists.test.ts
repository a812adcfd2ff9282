import assert from 'node:assert/strict'
import { test } from 'node:test'
import { column, read, refused, remarks } from '../../../test/support/lists.ts'
import { rowsOf, workbookOf } from '../../../test/support/workbook.ts'

const addresses = ['a@x.org', 'b@x.org', 'c@x.org']
const names = ['Anna Berg', 'Ben Cole', 'Cy Diaz']
const lists: [string, string[]][] = [
  ['password,ab,a@x.org,Anna Berg\npassword,bc,b@x.org,Ben Cole\npassword,cd,c@x.org,Cy Diaz', names],
  ['password,ab,a@x.org,Anna Berg\ngoogle,b@x.org\npassword,cd,c@x.org,Cy Diaz', names.with(1, 'b@x.org')],
  ['password,ab,a@x.org\npassword,bc,b@x.org\npassword,cd,c@x.org', addresses],
  ['ab,a@x.org,Anna Berg\nbc,b@x.org,Ben Cole\ncd,c@x.org,Cy Diaz', names],
  ['a@x.org\nb@x.org\n#d@x.org\nc@x.org\n', addresses],
  ['a@x.org,,12\nb@x.org\nc@x.org,cy,3', addresses],
  ['a@x.org,a@x.org\nb@x.org,b@x.org\nc@x.org,c@x.org', addresses],
  ['guest,a@x.org\nguest,b@x.org\nguest,c@x.org', addresses],
  ['voter_id,email,precinct\nva,a@x.org,North\nvb,b@x.org,East\nvc,c@x.org,South', addresses],
  ['Anna Berg <a@x.org>\nb@x.org\nCy Diaz <c@x.org>', names.with(1, 'b@x.org')],
  ['<a@x.org>\nb@x.org\nCy Diaz <c@x.org>', addresses.with(2, 'Cy Diaz')],
  ['"Berg, \\"A\\"" <a@x.org>\r\nBen Cole <b@x.org>\r\nCy Diaz <c@x.org>', names.with(0, 'Berg, "A"')],
  [
    'Digest members:\n  a@x.org (Anna Berg)\n  b@x.org (Cole, Ben)\n  c@x.org (Cy Diaz)',
    names.with(1, 'Cole, Ben'),
  ],
  ['Anna Berg <a@x.org>, Ben Cole <b@x.org>, Cy Diaz <c@x.org>\n', names],
  ['To: "Anna Berg" <a@x.org>, Ben\n Cole\n\t<b@x.org>\nCc: \'Cy Diaz\' <c@x.org>', names],
  ['Berg, Anna <a@x.org>; b@x.org; Cy Diaz <c@x.org>;', ['Berg, Anna', 'b@x.org', 'Cy Diaz']],
  ['a@x.org;b@x.org;\nc@x.org', addresses],
  ['Anna Berg (a@x.org)\nBen Cole (b@x.org)\nCy Diaz (c@x.org)', names],
  ['a@x.org,b@x.org,c@x.org', addresses],
  ['a@x.org, b@x.org,\nc@x.org', addresses],
  ['AB,a@x.org,Anna Berg\nBCole,b@x.org,Ben Cole\nC1,c@x.org,Cy Diaz', names],
  ['password,ab,a@x.org,Anna,Berg\npassword,bc,b@x.org,Ben Cole\npassword,cd,c@x.org,Cy Diaz', names],
  ['a@x.org\nb@x.org,ben\nc@x.org,cy,3', ['a@x.org', 'ben', 'cy']],
  ['a@x.org\nb@x.org\n\nc@x.org,,3', addresses],
  ['An: Anna Berg <a@x.org<mailto:a@x.org>>, Ben Cole [mailto:b@x.org]; Cy Diaz <c@x.org>', names],
  ['\'a@x.org\'; "b@x.org"; c@x.org<mailto:c@x.org>', addresses],
  [
    'To: =?utf-8?q?Berg=2C_J?=\n =?utf-8?q?=C3=B6rg?= <a@x.org>, =?ISO-8859-1?B?xXNh?= <b@x.org>, c@x.org',
    ['Berg, Jörg', 'Åsa', 'c@x.org'],
  ],
  ['> To: Board: Anna Berg <a@x.org>,\n> Ben Cole <b@x.org>;, Cy Diaz <c@x.org>', names],
  [
    'To: Anna Berg, PhD, MD <a@x.org>, Ben Cole <b@x.org>, Cy Diaz <c@x.org>',
    names.with(0, 'Anna Berg, PhD, MD'),
  ],
  ['3 Non-digested Members of Club:\n* a at x.org\n* (b at x.org)\n* c at x.org', addresses],
  ['Members of the club@x.org mailing list:\n  a@x.org\n  b@x.org\n  c@x.org', addresses],
]

for (const [text, expected] of lists)
  test(`each person has their own address in ${JSON.stringify(text)}`, () => {
    assert.deepEqual([column(text, 'name'), column(text, 'email')], [expected, addresses])
  })

test('an address that serves as a name is noted, and so is a damaged one', () => {
  assert.deepEqual(remarks('email\na@x.org\nb@x'), ['addressAsName 2', 'badAddress 3'])
  assert.deepEqual(remarks('Anna <a@x.org>, Ben <b@x>, Cy <c@x.org>'), ['noHeader', 'badAddress 2'])
})

test('a voter of Belenios has their weight, or else one vote', () => {
  refused('a@x.org,,12\nb@x.org,Bo,x\nc@x.org,,3', 'badWeight', { row: 2, value: 'x' })
  assert.deepEqual(column('a@x.org,,12\nb@x.org\nc@x.org,cy,3', 'weight'), ['12', '1', '3'])
})

test('no voter and no weight is lost in silence', () => {
  const many = Array.from({ length: 70 }, (_, n) => `v${n}@x.org\n`).join('')
  assert.deepEqual(column(`${many}z@x.org,,5`, 'weight').slice(-2), ['1', '5'])
  assert.deepEqual(column('a@x.org,Anna,2\nb@x.org,Ben,3\nc@x.org', 'weight'), ['2', '3', '1'])
  assert.deepEqual(column('To: Anna Berg; Ben Cole <b@x.org>; Cy Diaz <c@x.org>', 'name'), names)
  assert.ok(remarks('=?x?q?a?= <a@x.org>').includes('damagedLetters 1'))
  refused('a@x.org\nb@x.org, c@x.org', 'severalPeople', { row: 2 })
  refused('To: Anna Berg, Ben Cole <b@x.org>, Cy <c@x.org>', 'severalPeople', { row: 1 })
  refused('From: Di <d@x.org>\nTo: Anna <a@x.org>', 'wholeMail')
  refused('a@x.org\nb@x.co,uk\nc@x.org', 'tooManyCells')
})

test('a family and a table with mailboxes in it stay tables', () => {
  assert.equal(column('Berg,Al,a@x.org\nBerg,Bo,b@x.org\nBerg,Cy,c@x.org', 'name')[0], 'Berg Al')
  assert.deepEqual(column('7, Anna <a@x.org>\n8, Ben <b@x.org>', 'number'), ['7', '8'])
  assert.equal(read('Anna Berg, a@x.org, b@x.org').members.length, 1)
})

test('several people in one row are refused', () => {
  refused('Anna <a@x.org>\tBen <b@x.org>', 'severalPeople', { row: 1 })
  refused(addresses.join(' '), 'severalPeople', { row: 1 })
  refused('Name\tVotes\nAnna <a@x.org>, Ben <b@x.org>\t1', 'severalPeople', { row: 2 })
})

test('a cell with a value and a text is its text', () => {
  const cells = ['<v>12</v><is><t>12</t></is>', '<is><r><t>3</t></r><r><t>4</t></r></is><v>0</v>', '<v>5</v>']
  const rows = cells.map((cell, at) => [names[at], `<c t="inlineStr">${cell}</c>`])
  assert.deepEqual(column(workbookOf([rowsOf(['Name', 'Shares'], ...rows)]), 'weight'), ['12', '34', '5'])
})
