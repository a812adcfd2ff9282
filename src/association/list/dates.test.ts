import assert from 'node:assert/strict'
import { test } from 'node:test'
import { column, refused, remarks } from '../../../test/support/lists.ts'

const listOf = (heading: string, ...cells: string[]): string =>
  [`Name;${heading}`, ...cells.map((cell, at) => `${['Ada', 'Bo'][at]} Berg;${cell}`)].join('\n')

test('six digits are read in the only order that their column allows', () => {
  assert.deepEqual(column(listOf('Born', '550203', '100203'), 'born'), ['1955-02-03', '2010-02-03'])
  assert.deepEqual(column(listOf('Joined', '230265', '010203'), 'joined'), ['1965-02-23', '2003-02-01'])
})

test('six digits that allow several orders wait for the answer', () => {
  const list = listOf('Joined', '030321')
  assert.deepEqual([column(list, 'joined'), remarks(list)], [[undefined], ['joiningOrder 2']])
  assert.deepEqual(column(list, 'joined', { dates: 'ymd' }), ['2003-03-21'])
})

test('a last day of six digits takes no vote away by a guess', () => {
  for (const cells of [['270301'], ['991231'], ['31/12/2027', '270301']])
    refused(listOf('Austritt', ...cells), 'whichDateOrder')
  refused(listOf('Austritt', '50301', '270301'), 'badDate')
  refused(listOf('Austritt', '999999'), 'badDate')
  const list = listOf('Austritt', '270301', '240630')
  assert.deepEqual(column(list, 'left', { dates: 'ymd' }), ['2027-03-01', '2024-06-30'])
  assert.deepEqual(column(list, 'entitled', { dates: 'dmy' }), [false, true])
})
