import assert from 'node:assert/strict'
import { test } from 'node:test'
import { byLastName } from '../../../../meeting/model/last-name.ts'

test('what is added to a name does not move it on the paper', () => {
  const paper = [
    'Zoe Adler',
    'Cy Berg (Lund)',
    'Cy Berg 2',
    'Al Cole, Ystad',
    'Eve Dahl – Aarau',
    'Dan Moss III',
    'Ann Xi',
    'Ben Young Jr.',
  ]
  assert.deepEqual(paper.toReversed().sort(byLastName), paper)
})
