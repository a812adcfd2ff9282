// The activity log stores rows by their columns' names, so those that a rule reads are a stored format. They are all here.

const text = ''
const flag = false

/** A sample of each column gives its type. `changes.test.ts` holds that the tables have these columns. */
export const loggedColumns = {
  assembly: {},
  group_member: {},
  item: { candidates: [] as unknown[] },
  long_vote: { until: text },
  mail_server: { host: text, port: 0, username: text },
  meeting_group: {},
  member: {
    email: text,
    account: text,
    weight: 0,
    entitled: flag,
    is_voteless: flag,
    is_unlisted: flag,
    left_on: text,
    joined_on: text,
    born_on: text,
  },
  member_group: { is_board: flag },
  membership_meeting: { allmembers: flag, dateandtime: text },
  membership_meeting_members: {},
  membership_member: { fullname: text },
  organiser: { name: text, email: text, account: text },
  weight: { weight: 0 },
}

/** The name of a watched table. */
export type Subject = keyof typeof loggedColumns

/** An edit keeps only the columns that differ, and a column that was null is absent. */
export type LoggedRow<Name extends Subject> = Readonly<Partial<(typeof loggedColumns)[Name]>>
