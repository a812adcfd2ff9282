// One set of cases for members and organisers, without a provider.
import assert from 'node:assert/strict'
import { suite, test, after } from 'node:test'
import { admitMember } from '../../../src/association/sign-in/members.ts'
import { admitOrganiser } from '../../../src/association/sign-in/organisers.ts'
import { githubVisitor } from '../../../src/association/sign-in/visitor.ts'
import { openAssociation } from '../../support/association.ts'

const club = await openAssociation({ after })
const issuer = 'https://provider.example'
const kinds = {
  member: {
    add: (account) => club.addMembers([{ name: account, account, email: `${account}@example.org` }]),
    admit: (tx, visitor) => admitMember(tx, issuer, visitor, null),
  },
  organiser: {
    add: (account) => club.db.sql`
      insert into plenum.organiser (name, link_hash, account, email)
      values (${account}, ${account}, ${account}, ${`${account}@example.org`})`,
    admit: (tx, visitor) => admitOrganiser(tx, issuer, visitor),
  },
}

for (const [kind, { add, admit }] of Object.entries(kinds))
  suite(`signing in as ${kind}`, () => {
    async function signIn(id: number, login: string, emails = []): Promise<string> {
      const result = await club.db.sql.begin((tx) => admit(tx, githubVisitor({ id, login }, emails)))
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

    test('an account that fits two people admits neither', async () => {
      await add('5')
      await add('cy')
      assert.equal(await signIn(5, 'cy'), 'shared')
    })
  })
