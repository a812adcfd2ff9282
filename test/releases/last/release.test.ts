import assert from 'node:assert/strict'
import { test } from 'node:test'
import { chooseFiles } from './release.ts'

test('each pattern has to name a test of the release, and pages are left out', () => {
  const paths = ['test/a/one.test.ts', 'test/a/help.ts', 'test/a/browser/page.test.ts', 'test/b/two.test.ts']
  assert.deepEqual(chooseFiles(paths, ['test/a/']), ['test/a/one.test.ts'])
  for (const pattern of ['test/two.', 'help', 'page'])
    assert.throws(() => chooseFiles(paths, ['test/a/', pattern]), { message: new RegExp(`"${pattern}"`) })
})
