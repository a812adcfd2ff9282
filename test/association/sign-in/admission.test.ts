// One set of cases for members and organisers, without a provider.
import assert from 'node:assert/strict'
import { suite, test, after } from 'node:test'
import { admitMember } from '../../../src/association/sign-in/members.ts'
import { admitOrganiser } from '../../../src/association/sign-in/organisers.ts'
import { githubVisitor } from '../../../src/association/sign-in/visitor.ts'
import { openAssociation } from '../../support/association.ts'

const club = await openAssociation({ after })
const usualScope = {
  issuer: 'https://provider.example',
  client: 'plenum',
  claim: 'sub',
  matchesAddresses: true,
}
const kinds = {
  member: {
    add: (account) => club.addMembers([{ name: account, account, email: `${account}@example.org` }]),
    admit: (tx, scope, visitor) => admitMember(tx, scope, visitor, null),
  },
  organiser: {
    add: (account) => club.db.sql`
      insert into plenum.organiser (name, link_hash, account, email)
      values (${account}, ${account}, ${account}, ${`${account}@example.org`})`,
    admit: (tx, scope, visitor) => admitOrganiser(tx, scope, visitor),
  },
}

for (const [kind, { add, admit }] of Object.entries(kinds))
  suite(`signing in as ${kind}`, () => {
    async function signIn(id: number, login: string, emails = [], scope = usualScope): Promise<string> {
      const result = await club.db.sql.begin((tx) => admit(tx, scope, githubVisitor({ id, login }, emails)))
      return result.secret ? 'admitted' : result
    }

    test('a renamed account stays in, and whoever takes its former name stays out', async () => {
      await add('ada')
      assert.equal(await signIn(1, 'Ada'), 'admitted')
      assert.equal(await signIn(1, 'ada-l'), 'admitted')
      assert.equal(await signIn(2, 'ada'), 'otherAccount')
    })

    test('neither an address nor a name of digits stands in for a listed account', async () => {
      await add('3')
      assert.equal(await signIn(4, '3', [{ email: '3@example.org', verified: true }]), 'unknown')
      assert.equal(await signIn(3, 'bo'), 'admitted')
    })

    for (const [n, setting] of ['issuer', 'client', 'claim'].entries())
      test(`a binding does not hold for another ${setting}, and a mistyped one ends none`, async () => {
        const other = { ...usualScope, [setting]: 'other' }
        await add(setting)
        assert.equal(await signIn(10 + n, setting), 'admitted')
        assert.equal(await signIn(10 + n, 'eve', [], other), 'unknown')
        assert.equal(await signIn(10 + n, 'eve'), 'admitted')
        assert.equal(await signIn(20 + n, setting, [], other), 'admitted')
        assert.equal(await signIn(10 + n, 'eve'), 'unknown')
      })

    test('an account that fits two people admits neither', async () => {
      await add('5')
      await add('cy')
      assert.equal(await signIn(5, 'cy'), 'shared')
    })
  })
