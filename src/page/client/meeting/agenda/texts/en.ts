import { speak } from '../../../kit/language.ts'

const { plural } = speak('en')

/** The keys are the server's agenda errors; # stands for a number. */
export const refusals = {
  'An item needs a title': 'An item needs a title.',
  'An amendment needs its motion': 'An amendment needs a motion that it would change.',
  'Too many items, at most #': 'There are too many items: at most #.',
  'The texts of all items are too long together, at most # characters':
    'The texts of the agenda are too long together: at most # characters.',
  'The notes of all items are too long together, at most # characters':
    'The notes of the agenda are too long together: at most # characters.',
  'There are too many proposals already: please tell the chair yours':
    'There are many proposals already: please tell the chair yours.',
  'Too many have an office, at most #': 'At most # people can have an office.',
  'The agenda can be replaced only before the opening': 'The agenda can be replaced only before the opening.',
  'There is no such item': 'This item is not on the agenda (any more).',
  'This item has been voted on and cannot be changed': 'There was a vote on this item: it cannot be changed.',
  'An amendment is to be put first: put it to the vote, or withdraw it':
    'There is an amendment: put that to the vote first, or withdraw it.',
  'An amendment was carried: confirm the text as amended first':
    'An amendment was carried: please write the new text of the motion first.',
  'Your other proposals wait for the chair': 'Your other proposals wait for the chair: please be patient.',
  'There is no election to come on this item': 'On this item nobody is to be elected (any more).',
  'Another candidate has this name':
    'Another candidate has this name: the chair can write it so that both can be told apart.',
  'Too many candidates, at most #': 'There are too many candidates: at most #.',
  '# does not stand for election':
    '# does not stand for election: record at the item that they do, or leave them out.',
}

export const en = {
  agenda: 'Agenda',
  nowAndNext: 'Now and next',
  now: 'Now:',
  next: 'Next:',
  noneNow: 'No item is under way.',
  movedBy: 'moved by',
  states: { done: 'done', withdrawn: 'withdrawn', postponed: 'postponed', now: 'now', planned: '' },
  proposed: 'proposed',
  voted: 'voted on',
  kinds: {
    other: 'Item',
    report: 'Report',
    motion: 'Motion',
    amendment: 'Amendment',
    election: 'Election',
  },
  kind: 'Kind',
  proposeIt: 'Propose an item',
  proposeMore: 'The chair sees it, and puts it on the agenda or not.',
  propose: 'Propose',
  title: 'Title',
  text: 'Text',
  mover: 'Moved by',
  add: 'Add to the agenda',
  amend: 'Add an amendment',
  amendmentTo: (title: string) => `Amendment to “${title}”`,
  paste: 'Or paste the invitation: you see its items before they are added.',
  understood: (n: number) => plural(n, 'One item was found.', '# items were found.'),
  leftOut: 'The other text is left out.',
  otherNumber: (n: number) => `${n} in the invitation`,
  quoted: (text: string) => `“${text}”`,
  several: (starts: string) =>
    `It is not clear where the agenda begins: ${starts}. Please paste only the agenda, numbered from 1 to its end.`,
  noAgenda:
    'No agenda was found in this text. Please put a line “Agenda” above the items, and number them, one to a line.',
  tooMuch: 'This is too much at once. Please paste it in parts.',
  instead: 'Instead of the present agenda',
  replace: 'Replace the agenda',
  replaceAsk: 'Replace the agenda?',
  keep: 'Keep it',
  removes: 'These items are removed, with their texts, questions, candidates and notes:',
  addItem: 'Add an item',
  empty: 'There are no items yet.',
  begin: 'Begin',
  beginIt: (title: string) => `Begin “${title}”`,
  close: 'Close this item',
  putIt: 'Put it to the vote',
  putItOf: (title: string) => `Put it to the vote: “${title}”`,
  question: 'Question to put',
  amendmentOrder: 'Put the amendments to the vote before the motion, the most far-reaching first.',
  draftMinutes: 'Draft minutes',
  notes: 'Notes for the minutes',
  saving: 'Saving …',
  saved: 'Saved',
  more: 'Text, question and notes',
  confirmText: 'An amendment was carried. Write here the text as amended, and confirm it:',
  confirm: 'Confirm the text',
  change: 'Save the text',
  takeUp: 'Take it up',
  postpone: 'Postpone',
  withdraw: 'Withdraw',
  up: (title: string) => `Move “${title}” up`,
  down: (title: string) => `Move “${title}” down`,
  upload: (n: number) =>
    plural(n, 'One question is prepared in this browser.', '# questions are prepared in this browser.'),
  uploadMore: 'On the agenda all chairs have them.',
  uploadIt: 'Put them on the agenda',
  offices: 'Offices',
  roles: { secretary: 'Secretary', teller: 'Teller', checker: 'Checker of the minutes', chair: 'Chair' },
  role: 'Office',
  person: 'Member',
  appoint: 'Appoint',
  dismiss: (name: string, role: string) => `${name} is no longer: ${role}`,
}

export type AgendaTexts = typeof en
export type AgendaRefusals = Record<keyof typeof refusals, string>
