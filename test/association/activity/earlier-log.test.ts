import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { openAssociation } from '../../support/association.ts'
import { addOrganiser } from '../../support/organisers.ts'

const club = await openAssociation({ after })
const [ada, bo] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }])
const meeting = await club.schedule(ada, { title: 'March' })
await club.db.sql`
  insert into plenum.link_log (action, meeting_id, member_id, organiser, done_at)
  values ('shown', ${meeting}, ${bo}, 'Quin', '2020-01-01')`
await club.db.sql`
  insert into plenum.link_log (action, done_at) select 'backup', '2020-01-02' from generate_series(1, 510)`
await club.call('GET', `/meetings/${meeting}/invitations/links.csv`)

const earlierIn = (entries) => entries.filter(({ act }) => act.startsWith('links.'))

test('the pages and the download have each entry from before the activity log once, and no later one twice', async () => {
  let page = await club.ok('GET', '/activity')
  const all = [...page.entries]
  while (page.hasMore) {
    page = await club.ok('GET', `/activity?before=${all.at(-1).id}`)
    all.push(...page.entries)
  }
  assert.deepEqual([all[0].act, earlierIn(all).length, all.at(-1).act], ['linksExported', 511, 'links.shown'])
  assert.equal((await club.call('GET', '/activity.csv')).text.match(/links\.\w+/g)?.length, 511)
})

test('the filters find an earlier entry, but not for the organiser of a group', async () => {
  for (const filter of ['actor=organiser:Quin', `meeting=${meeting}`, `member=${bo}`]) {
    const { entries } = await club.ok('GET', `/activity?${filter}`)
    assert.deepEqual(
      earlierIn(entries).map(({ actor, sentence, title }) => [actor, sentence, title]),
      [['Quin', '· The link of Bo was seen', 'March']],
    )
  }
  const { id: group } = await club.ok('POST', '/groups', { name: 'Racing', members: [ada] })
  const raj = await addOrganiser(club, { name: 'Raj', role: 'groupOrganiser', group })
  for (const path of ['/activity?actor=organiser:Quin', '/activity/actors', '/activity.csv']) {
    assert.match((await club.call('GET', path)).text, /Quin/)
    assert.doesNotMatch((await raj.call('GET', path)).text, /Quin/)
  }
})
