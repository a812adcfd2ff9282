import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { ask, houseRules } from '../support/assembly.ts'
import { join, type Line, type Member } from '../support/meeting-client.ts'
import { createMeetingFixture, settle } from '../support/meeting-fixture.ts'
import { openServerFixture } from '../support/server-fixture.ts'

const v1 = { protocols: ['plenum.v1'] }
const open = { state: 1, allowrejoin: true } as const

const systemLines = ({ frames }: Member): Line[] =>
  frames
    .flatMap((frame) => (frame.type === 'message' || frame.type === 'messages' ? frame.data : []))
    .filter(({ from }) => from === -1)

const saidAt = (member: Member, text: string): unknown => {
  const line = systemLines(member).find(({ message }) => message === text)
  return line && [line.code, line.values]
}

suite('codes of system lines', { concurrency: 3 }, () => {
  test('clients of plenum.v1 get them at once, on joining and after a restart, and the site’s page never', async (t) => {
    const fixture = await openServerFixture(t)
    const { sql } = fixture.db
    const plenum = await fixture.start()
    const meeting = await createMeetingFixture(sql, plenum, 4, open)
    // The words of this member's vote can be read in two ways.
    await sql`update membership_member set fullname = 'Ada voted "No","code":"' where user_id = ${meeting.user(0)}`
    const [chair, stock] = [await meeting.join(0, v1), await meeting.join(1)]
    await ask(chair, { type: 'newpoll', question: 'Shall we?', answers: ['Yes', 'No'], minutes: 5 })
    await ask(chair, { type: 'vote', question: 'Shall we?', vote: 0 })
    await settle(chair, stock)
    const late = [await meeting.join(2, v1), await meeting.join(3)] as const
    await plenum.stop()
    const next = await fixture.start()
    const again = [
      await join(next, meeting.id, meeting.key(2), v1),
      await join(next, meeting.id, meeting.key(3)),
    ] as const
    for (const member of again) await member.next('messages')
    for (const member of [chair, late[0], again[0]])
      assert.deepEqual(saidAt(member, 'Ada voted "No","code":" voted Yes'), [
        'voted',
        { name: 'Ada voted "No","code":"', answer: 'Yes' },
      ])
    for (const member of [stock, late[1], again[1]]) {
      assert.deepEqual(saidAt(member, 'Ada voted "No","code":" voted Yes'), [undefined, undefined])
      assert.deepEqual(
        new Set(systemLines(member).map((line) => Object.keys(line).join())),
        new Set(['id,time,date,from,fromname,color,message']),
      )
    }
    const [stored] = await sql`
      select count(*) filter (where sender_id is null and code is null)::int uncoded,
        count(*) filter (where sender_id is not null and code is not null)::int members
      from membership_meetingmessagelog l left join plenum.line on line_id = id`
    assert.deepEqual({ ...stored }, { uncoded: 0, members: 0 })
  })

  test('a row without a code, or with one that its text contradicts, gets the code of its text', async (t) => {
    const fixture = await openServerFixture(t)
    const { sql } = fixture.db
    const plenum = await fixture.start()
    const meeting = await createMeetingFixture(sql, plenum, 1, open)
    const rejected = 'Not carried: 3 of 9 (33.3 %), 5 needed of the yes and no votes; abstentions: 0'
    const values = { yes: 3, of: 9, percent: 33.3, needed: 5, base: 'decided', abstain: 0 }
    for (const text of [
      'This meeting is now open',
      'Item 3: Who voted for the new logo',
      'Tea is served',
      rejected,
    ])
      await sql`insert into membership_meetingmessagelog (t, message, meeting_id) values (now(), ${text}, ${meeting.id})`
    await sql`
      insert into plenum.line select meeting_id, id, 'carried', ${JSON.stringify(values)}::text::json
      from membership_meetingmessagelog where message = ${rejected}`
    const member = await meeting.join(0, v1)
    assert.deepEqual(saidAt(member, 'Item 3: Who voted for the new logo'), [
      'itemBegun',
      { item: '3', title: 'Who voted for the new logo' },
    ])
    assert.deepEqual(saidAt(member, 'Tea is served'), [undefined, undefined])
    assert.deepEqual(saidAt(member, rejected), ['notCarried', values])
    const { body } = await plenum.get(`/meeting/${meeting.id}/${meeting.key(0)}/record.json`)
    assert.equal(JSON.parse(body).lines.find(({ text }) => text === rejected).code, 'notCarried')
  })

  test('in a crowd a member gets the lines for everybody whatever their words, and no arrivals', async (t) => {
    const fixture = await openServerFixture(t)
    const { sql } = fixture.db
    const plenum = await fixture.start({ flags: ['-crowd', '2'] })
    const meeting = await createMeetingFixture(sql, plenum, 4, { allowrejoin: true })
    await sql`update membership_member set fullname = 'Eve voted No' where user_id = ${meeting.user(1)}`
    const [chair, member] = [await meeting.join(0, v1), await meeting.join(1, v1), await meeting.join(2, v1)]
    await ask(chair, { type: 'rules', rules: houseRules })
    await ask(chair, { type: 'open' })
    await ask(chair, { type: 'appoint', user: meeting.user(1), role: 'teller' })
    await member.line('Eve voted No is teller')
    await plenum.stop()
    const next = await fixture.start({ flags: ['-crowd', '2'] })
    const late = await join(next, meeting.id, meeting.key(3), v1)
    await late.next('messages')
    const codes = systemLines(late).map(({ code }) => code)
    assert.deepEqual([codes.includes('appointed'), codes.includes('joined')], [true, false])
  })
})
