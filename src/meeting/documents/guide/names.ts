import { catalogue } from '../../../texts/catalogue.ts'
import ofDesk from '../../../texts/en/desk.json' with { type: 'json' }
import ofHall from '../../../texts/en/hall.json' with { type: 'json' }
import ofInvitations from '../../../texts/en/invitations.json' with { type: 'json' }
import ofMember from '../../../texts/en/member.json' with { type: 'json' }
import ofSheets from '../../../texts/en/sheets.json' with { type: 'json' }
import ofVote from '../../../texts/en/vote.json' with { type: 'json' }
import type { Language } from '../../../texts/languages.ts'

const deskIn = catalogue('desk', ofDesk)
const hallIn = catalogue('hall', ofHall)
const invitationsIn = catalogue('invitations', ofInvitations)
const memberIn = catalogue('member', ofMember)
const sheetsIn = catalogue('sheets', ofSheets)
const voteIn = catalogue('vote', ofVote)

/** The words of the screen that the guides quote, by their names in the catalogue `guide`. */
export function screenNames(language: Language): Record<string, string> {
  const [desk, hall, member, sheets, vote] = [
    deskIn(language),
    hallIn(language),
    memberIn(language),
    sheetsIn(language),
    voteIn(language),
  ]
  return {
    more: desk('more'),
    screen: desk('more.screen'),
    checkIn: desk('more.checkIn'),
    booth: hall('door.booth'),
    paper: hall('door.paper'),
    open: desk('do.open'),
    convened: desk('do.convened'),
    admit: desk('door.admit'),
    call: desk('floor.call'),
    amend: desk('do.amend'),
    put: desk('do.put'),
    start: desk('do.start'),
    extend: desk('do.extend', { n: 1 }),
    count: desk('do.count'),
    abort: desk('do.abort'),
    repeat: desk('do.repeat'),
    closeNominations: desk('do.closeNominations'),
    runOff: desk('do.runOff'),
    finish: desk('do.finish'),
    minutes: desk('do.minutes'),
    enter: invitationsIn(language)('join.enter'),
    now: member('tab.now'),
    raise: member('floor.raise'),
    spoken: member('floor.done'),
    move: member('amend.title'),
    stand: member('names.stand'),
    proxy: member('proxy.title'),
    read: sheets('end.minutes'),
    code: sheets('end.code'),
    cast: vote('voted.open', { n: 1 }),
    change: vote('voted.change', { n: 1 }),
    inBox: vote('secret.inBox', { n: 1 }),
  }
}
