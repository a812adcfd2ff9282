// Where the manual explains each screen, and each entry of "Needs you".
import type { NeedKind } from '../../../association/home/data.ts'

/** By a place's section and tab, by its tab, or by its section. */
const screens: Readonly<Record<string, string>> = {
  name: 'organiser/starting#from-the-list-to-the-invitations',
  home: 'organiser/starting#your-first-page',
  members: 'organiser/members',
  board: 'organiser/members#groups',
  group: 'organiser/members#groups',
  kinds: 'organiser/votes',
  table: 'organiser/table#call-it',
  new: 'organiser/meetings#call-a-meeting',
  meeting: 'organiser/meetings',
  meetings: 'organiser/meetings',
  vote: 'organiser/votes',
  settings: 'organiser/activity',
  activity: 'organiser/activity#see-who-did-what',
  legal: 'organiser/privacy',
  decisions: 'organiser/meetings#find-a-decision',
  publish: 'organiser/votes#publish-a-result',
  '/prepare': 'chair/prepare',
  '/papers': 'organiser/meetings#add-papers',
  '/invitations': 'organiser/invitations',
  '/guests': 'chair/guests',
  '/advance': 'chair/advance#enter-the-forms',
  '/tellers': 'organiser/votes#hold-a-secret-vote',
  '/apologies': 'organiser/meetings#apologies',
  '/election': 'organiser/votes#elect-several-offices',
  '/paper': 'organiser/votes#enter-a-paper-answer',
  '/extend': 'organiser/votes#extend-the-time',
  '/correct': 'organiser/incidents#voters-and-candidates',
  '/add': 'organiser/incidents#voters-and-candidates',
  'vote/change': 'organiser/votes#choose-the-terms',
}

export function helpFor(place: string): string {
  const [section = '', , tab = ''] = place.split('/')
  return screens[`${section}/${tab}`] ?? screens[`/${tab}`] ?? screens[section] ?? 'organiser/starting'
}

const server = 'organiser/starting#when-the-server-needs-care'
const timedImport = 'organiser/members#when-the-server-imports-the-list'
const heldCount = 'organiser/incidents#the-count-is-held'
const outage = 'organiser/incidents#the-server-and-the-mail'

export const needHelp: Readonly<Record<NeedKind, string>> = {
  copy: outage,
  diskFull: server,
  noWrites: server,
  restored: outage,
  keyLost: server,
  certificate: server,
  diskLow: server,
  webhook: 'organiser/activity#connect-another-program',
  mailStuck: 'organiser/invitations#invite-by-e-mail',
  providerDown: 'organiser/members#let-members-sign-in',
  memberLockedOut: 'organiser/members#when-somebody-cannot-sign-in',
  organiserLockedOut: 'organiser/members#when-somebody-cannot-sign-in',
  unopened: outage,
  tellerRefused: 'organiser/incidents#a-secret-vote',
  held: heldCount,
  willHold: heldCount,
  tellers: 'organiser/incidents#a-secret-vote',
  paper: 'organiser/votes#enter-a-paper-answer',
  post: 'organiser/postal#count-them',
  countable: 'organiser/votes#count-early',
  result: 'organiser/votes#get-the-result',
  latecomers: 'organiser/incidents#the-voting-list-is-wrong',
  uninvited: 'organiser/invitations',
  notice: 'organiser/invitations#before-you-invite',
  letters: 'organiser/invitations#invite-on-paper',
  activity: 'organiser/activity#see-who-did-what',
  siteFailed: timedImport,
  importFailed: timedImport,
  importUndid: timedImport,
  importDropped: timedImport,
  importChanged: timedImport,
  importGuessed: timedImport,
  importAsks: timedImport,
  twins: 'organiser/members#somebody-is-stored-twice',
  reworded: 'chair/minutes#what-is-resolved',
  reread: 'chair/minutes#what-is-resolved',
  unsentMinutes: 'organiser/table#send-the-minutes',
  noChair: 'organiser/meetings#call-a-meeting',
  newBoard: 'organiser/members#offices-and-terms',
  motion: 'chair/prepare#write-the-agenda',
  mailSlow: 'organiser/invitations#invite-by-e-mail',
  undeletable: 'organiser/starting#keep-a-backup',
  oldData: 'organiser/starting#keep-a-backup',
  backups: 'organiser/starting#keep-a-backup',
  offsite: 'organiser/starting#keep-a-backup',
  noCopy: 'organiser/starting#keep-a-backup',
  organiserRefused: 'organiser/starting#share-the-work',
  organiserLeft: 'organiser/starting#share-the-work',
  noAddress: 'organiser/starting#share-the-work',
}
