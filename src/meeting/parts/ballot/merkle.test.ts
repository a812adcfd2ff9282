import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { test } from 'node:test'
import { hexOf } from './check.ts'
import { buildTree, type Hash, headByPath, headOf, pathOf } from './merkle.ts'

const hash: Hash = async (data) => Uint8Array.from(createHash('sha256').update(data).digest())

test('the tree has the heads that Certificate Transparency publishes for its test leaves', async () => {
  const leaves = ['', '00', '10', '2021', '3031', '40414243', '5051525354555657']
    .concat('606162636465666768696a6b6c6d6e6f')
    .map((hex) => Uint8Array.from(Buffer.from(hex, 'hex')))
  const heads = []
  for (let size = 0; size <= leaves.length; size++)
    heads.push(hexOf(await headOf(hash, await buildTree(hash, leaves.slice(0, size)))))
  assert.deepEqual(heads, [
    'e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855',
    '6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d',
    'fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125',
    'aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77',
    'd37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7',
    '4e3bbb1f7b478dcfe71fb631631519a3bca12c9aefca1612bfce4c13a86264d4',
    '76e67dadbcdf1e10e1b74ddc608abd2f98dfb16fbce75277b5232a127f2087ef',
    'ddb89be403809e325750d3d263cd78929c2942b7942a34b77e122c9594a74c8c',
    '5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328',
  ])
})

test('at every size a path leads to the head from its own leaf and place, and from no other', async () => {
  for (let size = 0; size <= 34; size++) {
    const leaves = Array.from({ length: size }, (_, n) => Uint8Array.of(n))
    const tree = await buildTree(hash, leaves)
    const head = await headOf(hash, tree)
    assert.equal(await headByPath(hash, { leaf: Uint8Array.of(), index: size, size }, []), null)
    for (const [index, leaf] of leaves.entries()) {
      const [place, path] = [{ leaf, index, size }, pathOf(tree, index)]
      assert.deepEqual(await headByPath(hash, place, path), head, `${index} of ${size}`)
      assert.notDeepEqual(await headByPath(hash, { ...place, leaf: Uint8Array.of(99) }, path), head)
      assert.notDeepEqual(await headByPath(hash, { ...place, index: index ^ 1 }, path), head)
      assert.equal(await headByPath(hash, place, [...path, head]), null)
      if (size > 1) assert.equal(await headByPath(hash, place, path.slice(1)), null)
    }
  }
})
