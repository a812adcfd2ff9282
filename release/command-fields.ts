import * as v from 'valibot'
import * as assembly from '../src/meeting/assembly/protocol.ts'
import { RulesFields } from '../src/meeting/assembly/rules.ts'
import { decisionFields, wordFields } from '../src/meeting/assembly/terms.ts'
import * as meeting from '../src/meeting/commands/protocol.ts'
import { meetingTable } from '../src/meeting/http/table.ts'
import { SleepFields } from '../src/meeting/assembly/asleep.ts'
import * as agenda from '../src/meeting/parts/agenda/protocol.ts'
import { ActingFields, BoothFor, SetBooth } from '../src/meeting/parts/booth/protocol.ts'
import { DemandFields } from '../src/meeting/parts/declared/demand.ts'
import { ConvenedFields, DetailsFields } from '../src/meeting/parts/details/protocol.ts'
import { fields as floor } from '../src/meeting/parts/floor/protocol.ts'
import * as hall from '../src/meeting/parts/hall/protocol.ts'
import { Admit } from '../src/meeting/parts/lobby/lobby.ts'
import { Appoint } from '../src/meeting/parts/office/protocol.ts'
import { WeightsFields } from '../src/meeting/parts/shares/protocol.ts'
import { WasAdjournedFields } from '../src/meeting/parts/sittings/silence.ts'
import { HandsFields, NoteFields } from '../src/meeting/parts/timed-notes/timed-notes.ts'
import { VisitorFields } from '../src/meeting/parts/visitors/visitors.ts'
import { ElectionFields, PollFields } from '../src/meeting/voting/poll-fields.ts'
import { Fields as presence } from '../src/presence/protocol.ts'
import { Subscription } from '../src/topic/protocol.ts'
import { describeSharedTypes, listFields } from './schema-fields.ts'

/** The schemas by their commands. A command that is read by two schemas may be named twice. */
type Commands = Record<string, v.GenericSchema>

const ofMeeting: Commands = {
  'any command of plenum.v1': meeting.CommandId,
  message: meeting.Message,
  vote: v.object(v.entriesFromObjects([meeting.V1Vote, meeting.VoteInPoll, assembly.VoteForFields])),
  newpoll: PollFields,
  kick: meeting.KickFields,
  earlier: meeting.EarlierFields,
  present: meeting.PresentFields,
  sleep: SleepFields,
  endpoll: assembly.EndFields,
  'openurn, gone': hall.GoneField,
  'endpoll, abortpoll, extendpoll, openurn': assembly.PollField,
}

const ofAssembly: Commands = {
  ...assembly.fields,
  rules: v.object({ rules: RulesFields }),
  'newpoll (further fields)': v.object({
    ...decisionFields,
    ...wordFields,
    ...assembly.PurposeField.entries,
    ...assembly.AnywayFields.entries,
    ...hall.GoneField.entries,
  }),
  'newpoll (in an election)': v.pick(ElectionFields, ['answers']),
  'members, holders, nominees': v.pick(meeting.PresentFields, ['search']),
  admit: Admit,
  wasadjourned: WasAdjournedFields,
  demandcount: DemandFields,
  minute: NoteFields,
  'minute (a show of hands)': HandsFields,
  paper: assembly.paperFields,
  sealurn: assembly.sealFields,
  countersign: assembly.countersignFields,
  weights: WeightsFields,
  annul: agenda.AnnulFields,
  appoint: Appoint,
  details: DetailsFields,
  convened: ConvenedFields,
  item: agenda.ItemFields,
  items: agenda.ItemsFields,
  goto: agenda.GotoFields,
  'propose, motion': agenda.ProposalFields,
  amend: agenda.AmendFields,
  reword: agenda.RewordFields,
  fall: agenda.RemoveFields,
  'unpropose, removeitem': agenda.RemoveFields,
  task: agenda.TaskFields,
  keepopen: agenda.KeepOpenFields,
  nominate: agenda.NominateFields,
  stand: agenda.StandFields,
  accept: agenda.AcceptFields,
  raise: floor.raise,
  lower: floor.lower,
  call: floor.call,
  enqueue: floor.enqueue,
  'enqueue (a guest in the hall)': floor.enqueueGuest,
  pause: floor.pause,
  queue: floor.queue,
  speakingtime: floor.speakingtime,
  'hands (to ask)': floor.hands,
  'hands (to respond)': floor.hand,
  checkin: hall.CheckIn,
  byhand: hall.ByHand,
  door: hall.DoorFields,
  papercount: hall.EnterCount,
  confirmcount: hall.ConfirmCount,
  'adopt, object': hall.Assent,
  setbooth: SetBooth,
  'openbooth, closebooth': BoothFor,
  'any command of a booth': ActingFields,
  visitor: VisitorFields,
}

const ofLongVote: Commands = Object.fromEntries(
  meetingTable.flatMap(({ path, body }) => (typeof body === 'object' ? [[path, body]] : [])),
)

const ofPresence: Commands = {
  hello: presence.hello,
  'watch, unwatch': presence.watch,
  link: presence.link,
  unlink: presence.unlink,
  peer: presence.peer,
  'peer (with an offer or an answer)': v.object({ sdp: presence.sdp }),
  action: presence.action,
  got: presence.got,
  token: presence.token,
}

function sectionsOf(commands: Commands): string {
  return Object.entries(commands)
    .flatMap(([name, schema]) => {
      const lines = listFields(schema).filter((line) => !line.startsWith('- `type`'))
      return lines.length > 0 ? [`### ${name}\n\n${lines.join('\n')}`] : []
    })
    .join('\n\n')
}

/** Generates docs/reference/command-fields.md from the schemas that read the commands. */
export function commandFieldsDocument(): string {
  return `# Fields of commands

\`npm run docs\` makes this page from the schemas. A command may leave out the fields with a \`?\`. [The errors](errors.md) name further checks.
A range such as \`(1..200)\` includes both ends, and limits a number or the length of a string or an array.
Where a type is \`unknown\`, the page that explains the command says what the field takes.

## Any meeting

[The meeting's protocol](../clients/protocol.md) and [plenum.v1](../clients/plenum-v1.md) say what these fields mean.

${sectionsOf(ofMeeting)}

## An assembly

The pages on [assemblies](../clients/assembly-protocol.md), [the agenda](../clients/agenda-protocol.md) and [the hall](../clients/hall-protocol.md) say what these fields mean.

${sectionsOf(ofAssembly)}

## A vote without a meeting

These are the bodies of [its requests](../clients/long-votes.md#routes).

${sectionsOf(ofLongVote)}

## Presence

[The page on presence](../clients/presence.md#for-pages) says what these fields mean.

${sectionsOf(ofPresence)}

## Topics

[The page on topics](../clients/topic.md#plenumv1) says what these fields mean.

${sectionsOf({ 'subscribe, unsubscribe': Subscription })}

## Shared types

${describeSharedTypes()}
`
}
