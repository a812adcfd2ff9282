import {
  edit,
  goTo,
  hold,
  item,
  motion,
  open,
  put,
  testMeetings,
} from '../../../../test/support/meeting-rows.ts'

const task = (more?) => ({ type: 'task', title: 'Call', ...more })
const keep = (more?) => ({ type: 'keepopen', item: 1, ...more })
const carry = hold({ item: 1, purpose: 'motion' }, 0)
const due = '2030-01-02'

testMeetings(
  'a task has its place, its owner and its day',
  [motion('dig'), open],
  [
    [
      task(),
      {
        ...item(2, { isTask: true, state: 'done', parent: null, followUp: { by: 'Ada', status: 'open' } }),
        codes: ['keptOpen'],
      },
    ],
    [goTo(1), task(), item(2, { parent: 1, label: '1.1' })],
    [task({ parent: 1 }), task({ parent: 2 }), item(3, { parent: 1 })],
    [motion('a', { parent: 1 }), motion('b', { parent: 2 }), task({ parent: 3 }), item(4, { parent: 2 })],
    [task({ parent: 7 }), 'noItem'],
    [task({ user: 77 }), 'noMember'],
    [
      task({ user: 4, due }),
      {
        lines: {
          keptOpen: { item: '2', by: 'Ada', title: 'Call' },
          itemOwner: { item: '2', name: 'Dan' },
          itemDue: { item: '2', day: due },
        },
      },
    ],
    [
      task({ user: 4, due }),
      keep({ item: 2, status: 'done' }),
      {
        ...item(2, { followUp: { user: 4, owner: 'Dan', due, by: 'Ada', status: 'done' } }),
        codes: ['notKeptOpen'],
      },
    ],
    [
      task({ user: 4, due }),
      keep({ item: 2, owner: 'Jo', due: null }),
      item(2, { followUp: { owner: 'Jo', by: 'Ada', status: 'open' } }),
    ],
  ],
)

testMeetings('an item stays open by postponing it, or after its vote', motion('dig'), [
  [keep(), 'notOpen'],
  [open, keep(), item(1, { state: 'postponed', followUp: { by: 'Ada' } })],
  [open, keep(), keep({ status: null }), item(1, { state: 'planned' })],
  [open, keep({ status: 'done' }), item(1, { state: 'done' })],
  [open, goTo(1), keep({ status: 'done' }), item(1, { state: 'now' })],
  [open, carry, keep(), { ...item(1, { state: 'planned' }), codes: ['keptOpen'] }],
  [open, carry, keep({ status: 'reading' }), { codes: ['secondReading'] }],
  [open, keep({ status: 'reading' }), 'noFirstReading'],
  [open, put({ item: 1, purpose: 'motion' }), keep({ status: 'done' }), 'voteUnderWay'],
  [open, edit(1, { state: 'withdrawn' }), keep(), 'cannotStayOpen'],
  [open, { type: 'amend', item: 1, text: 'No' }, keep({ item: 2 }), 'cannotStayOpen'],
  [open, keep({ item: 7 }), 'noItem'],
])
