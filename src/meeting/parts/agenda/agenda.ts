import type * as v from 'valibot'
import { reading } from '../../../hub/json.ts'
import { isRejection, type Rejection } from '../../../hub/rejection.ts'
import { both, type Change } from '../../model/change.ts'
import { changeIn, type Part, type PartTelling } from '../../model/part.ts'
import type { Attendee, InAssembly, Meeting } from '../../model/view.ts'
import { hasOffice } from '../office/data.ts'
import type { AgendaData, ItemNews } from './data.ts'
import type { Floor } from '../floor/types.ts'
import type { Fact } from '../../model/facts.ts'
import type { MemberId } from '../../model/member.ts'
import { recordAcceptance } from './acceptance.ts'
import { officesUnder, repeatedTitle } from './offices.ts'
import { settleOvertaken, withOvertakenRestored } from './overtaken.ts'
import { amendmentAfter, amendmentOf, plainName } from './amendment.ts'
import { withNumbers } from './numbering.ts'
import { followUp } from './follow-up.ts'
import { withTieEnded } from './tie-withdrawal.ts'
import { changeCandidates } from './candidates.ts'
import { appendItems, replaceItems } from './import.ts'
import { newCandidacies, withPeople } from './import-people.ts'
import {
  AmendFields,
  AnnulFields,
  AcceptFields,
  GotoFields,
  ItemFields,
  ItemsFields,
  KeepOpenFields,
  MotionFields,
  NominateFields,
  ProposalFields,
  RemoveFields,
  RewordFields,
  StandFields,
  TaskFields,
} from './protocol.ts'
import {
  addItem,
  changedBy,
  changeItem,
  difference,
  goTo,
  hasProposedLittle,
  itemAsked,
  itemData,
  itemNow,
  itemOf,
  noItem,
  type Patch,
  proposeItem,
  removeItem,
  nextItemId,
} from './items.ts'
import { annul } from './annul.ts'
import { officersAfter } from './elected-office.ts'
import { changeOffices } from '../office/office.ts'
import type { Agenda, Amending, Changed, Count, Item } from './types.ts'
import { type SystemLine, systemLine } from '../../model/lines.ts'
import { refuse } from '../../model/rejections.ts'
import { isGuest, nameIn } from '../../voting/names.ts'
import { wordsIn } from '../../voting/words.ts'
import { erasesUnseen } from '../../../hub/base-stamps.ts'
import { notingLateChanges, withActs } from './acts.ts'
import { deskItems, deskNews, mayChangeTerms, stampRefusal, termsAtDesk } from './desk-data.ts'
import { votedOn, withResults } from './results.ts'
import { rivalsOf } from './standing/relations.ts'
import { descendantsOf } from './tree.ts'
import { lackOf } from '../../voting/verdict.ts'
import { withoutDirectionsIn } from '../../../hub/text.ts'
import { closeDemands } from './closing-demands.ts'
import { editOf } from './terms-acts.ts'

const notOpen = refuse('notOpen')
const noTitle = refuse('noTitle')
const enough = refuse('proposalsWaiting')
const isOpened = refuse('agendaFixed')
const isFixedItem = refuse('itemFixed')
const maxProposals = 3

/** Returns the change that turns the agenda into `after` and adds `lines` to the record. */
export function become(
  before: Agenda,
  after: Agenda | Rejection,
  lines: readonly SystemLine[] = [],
  wording?: v.InferOutput<typeof ItemsFields>['wording'],
): Change | Rejection {
  if (isRejection(after)) return after
  const changed = difference(before, withNumbers(withResults(after)))
  const { known, items, fields, order } = changed
  const write = { known, items, fields, order, ...(wording && { wording }) }
  if (items.length === 0 && !changed.isMoved) return changeIn('agenda', lines, wording && write)
  return changeIn('agenda', lines, write, { type: 'itemsChanged', ...changed })
}

/** Like `become`, and gives or takes the roles that follow from the elections on the agenda. */
export function withOffices(
  meeting: InAssembly,
  by: Pick<Attendee, 'id'>,
  { agenda, lines }: { agenda: Agenda; lines: SystemLine[] },
): Change | Rejection {
  const { parts } = meeting.assembly
  const changed = become(parts.agenda, agenda, lines)
  if (isRejection(changed)) return changed
  return both(changed, changeOffices(meeting, officersAfter(meeting, agenda), by.id))
}

function patchItem(
  { assembly, state, poll }: InAssembly,
  { item: id, base, itemStamp, keepsRivals, edited = [], ...patch }: v.InferOutput<typeof ItemFields>,
): Change | Rejection {
  const before = assembly.parts.agenda
  const isFixed = state !== 'pending'
  if (id === null)
    return patch.title === undefined
      ? noTitle
      : become(before, addItem(before, patch, null, isFixed, nextItemId(assembly)))
  const asked = itemAsked(before, poll, id)
  const known = itemOf(before, id)
  const outdated = stampRefusal(assembly, known, itemStamp)
  if (outdated) return outdated
  const declined = known?.proposed && patch.state === 'withdrawn' && { isDeclined: true }
  const after = changeItem(before, id, { ...patch, ...declined }, { asked, isFixed, keepsRivals })
  if (isRejection(after)) return after
  const item = itemOf(after, id)
  if (known && erasesUnseen(patch, known, base)) return refuse('textChanged')
  if (known && item && base && patch.draft !== undefined) {
    const saved = termsAtDesk({ ...assembly, parts: { ...assembly.parts, agenda: after } }, item)
    if (erasesUnseen(saved, termsAtDesk(assembly, known), base)) return refuse('textChanged')
  }
  const lines: SystemLine[] = []
  // Planning before the opening is not recorded.
  if (known && item && isFixed && !known.proposed) {
    if (known.amended && !item.amended) lines.push(systemLine('itemAmended', { item: item.label }))
    if (known.state !== item.state && item.state !== 'planned')
      lines.push(systemLine('itemLeft', { item: item.label, state: item.state }))
  }
  const isEdited = item && item.text !== known?.text && asked === null
  const change = become(before, isEdited ? withOvertakenRestored(after, item) : after, lines)
  return withActs(change, editOf(assembly, id, edited))
}

function importItems(
  meeting: InAssembly,
  by: Attendee,
  { items: given, parent, replace, wording }: v.InferOutput<typeof ItemsFields>,
): Change | Rejection {
  const before = meeting.assembly.parts.agenda
  const isFixed = meeting.state !== 'pending'
  if (replace && isFixed) return isOpened
  if (replace && parent !== undefined) return refuse('invalid', { field: 'parent' })
  const items = withPeople(given, (member) => nameIn(meeting, member))
  if (isRejection(items)) return items
  const firstId = nextItemId(meeting.assembly)
  const after = replace
    ? replaceItems(before, items, firstId)
    : appendItems(before, items, isFixed, firstId, parent)
  if (isRejection(after)) return after
  const offices = parent === undefined ? [] : officesUnder(after, { id: parent })
  const twice = repeatedTitle(
    offices.filter(({ id }) => id < firstId),
    offices.filter(({ id }) => id >= firstId),
  )
  if (twice) return refuse('officeTwice', { title: twice })
  return withActs(become(before, after, [], wording), newCandidacies(before, after, by.name))
}

/** The line that lists the candidates so far: none was recorded before the opening. */
function standingLine({ label, candidates }: Item): SystemLine[] {
  const names = candidates.flatMap(({ name, stands }) => (stands ? [name] : []))
  return names.length > 0 ? [systemLine('candidates', { item: label, people: names })] : []
}

/** A speech, and the closing of the list of speakers, belong to the debate on the item that is left. */
function leaveDebate({ speech, isOpen }: Floor, by: Attendee, reopens: boolean): Change | null {
  const opens = reopens && !isOpen
  if (!speech && !opens) return null
  return changeIn(
    'floor',
    [],
    {
      ...(speech && { ended: { requests: [speech.request.number], by: by.id } }),
      ...(opens && { isOpen: true }),
    },
    ...(speech ? [{ type: 'speechEnded' } as const] : []),
    ...(opens ? [{ type: 'listSet', isOpen: true } as const] : []),
  )
}

function go({ assembly, state, poll }: InAssembly, by: Attendee, id: number | null): Change | Rejection {
  if (state !== 'open') return notOpen
  const before = assembly.parts.agenda
  const now = itemNow(before)
  if (now && now.id === id) return changeIn('agenda', [])
  const after = goTo(before, id, poll !== null)
  if (isRejection(after)) return after
  const next = itemNow(after)
  const isClosed = now && itemOf(after, now.id)?.state === 'done'
  const gone = become(before, after, [
    ...(isClosed ? [systemLine('itemClosed', { item: now.label })] : []),
    ...(next
      ? [
          systemLine('itemBegun', {
            item: next.label,
            title: plainName(next, itemOf(after, next.parent)?.title),
          }),
          ...standingLine(next),
        ]
      : []),
  ])
  const left = leaveDebate(assembly.parts.floor, by, next !== undefined)
  if (isRejection(gone)) return gone
  const moved = left ? both(gone, left) : gone
  const closing = next && closeDemands(assembly, next)
  return closing ? both(moved, closing) : moved
}

/** Closes the current item when the meeting is finished. */
export function closeItem(meeting: InAssembly, by: Attendee): Change {
  const closed = go({ ...meeting, poll: null }, by, null)
  return isRejection(closed) ? changeIn('agenda', []) : closed
}

/** Makes the items that were begun planned again. */
export function rewind(before: Agenda): Change {
  const after = before.map((item) =>
    item.state === 'now' || (item.state === 'done' && !item.isTask)
      ? { ...item, state: 'planned' as const }
      : item,
  )
  const rewound = become(before, after)
  return isRejection(rewound) ? changeIn('agenda', []) : rewound
}

function propose({ assembly, state }: InAssembly, by: Attendee, patch: Patch): Change | Rejection {
  const before = assembly.parts.agenda
  const waiting = before.filter((item) => item.proposed && item.by === by.id && item.state === 'planned')
  // A motion or an amendment may have a deadline, so it must not depend on when the chair answers the earlier ones.
  const isExempt = patch.kind !== undefined && hasProposedLittle(before, by.id)
  if (waiting.length >= maxProposals && !isExempt) return enough
  const answered = before.filter(({ proposed }) => !proposed)
  if (!hasProposedLittle(answered, by.id)) return refuse('tooManyProposals')
  return become(
    before,
    proposeItem(before, { ...patch, mover: by.name }, by.id, state !== 'pending', nextItemId(assembly)),
  )
}

/** A member withdraws their own proposal, while it waits for the chair. */
function unpropose({ assembly, state }: InAssembly, by: Attendee, id: number): Change | Rejection {
  const before = assembly.parts.agenda
  if (!before.some((item) => item.id === id && item.proposed && item.by === by.id)) return noItem
  if (!hasProposedLittle(before, by.id)) return refuse('tooManyProposals')
  return become(
    before,
    changeItem(before, id, { state: 'withdrawn' }, { asked: null, isFixed: state !== 'pending' }),
  )
}

export const isAtDesk = ({ assembly }: Meeting, { id, admin }: Attendee): boolean =>
  admin || hasOffice(assembly?.parts.office ?? [], id, 'secretary')

/** A member's amendment waits for the chair. One that the desk enters is on the agenda at once. */
function amend(meeting: InAssembly, by: Attendee, moved: Amending): Change | Rejection {
  const { assembly, poll, state } = meeting
  const before = assembly.parts.agenda
  const amendment = amendmentOf(before, moved, itemAsked(before, poll, moved.item))
  if (isRejection(amendment)) return amendment
  const fields = { ...amendment, before: amendmentAfter(before, amendment) }
  if (!isAtDesk(meeting, by)) return propose(meeting, by, fields)
  const { mover = '', seconder } = moved
  return become(
    before,
    addItem(
      before,
      { ...fields, mover, ...(seconder && { seconder }) },
      null,
      state !== 'pending',
      nextItemId(assembly),
    ),
  )
}

/** The attendees who see notes and prepared questions. */
export const atDesk = (meeting: InAssembly): MemberId[] =>
  Array.from(meeting.attendees.values()).flatMap((one) => (isAtDesk(meeting, one) ? [one.id] : []))

export const mayChangeDesk = (fact: Fact): boolean =>
  fact.type === 'attendeesChanged' || (fact.type === 'part' && fact.part === 'office')

const eventOf = (data: AgendaData) => ({ type: 'agenda', data }) as const

/** The question on an item that this fact ends, or whose tie it breaks. An election that was stopped does not count. */
function countEndedBy(fact: Fact, { result }: InAssembly): Count | null {
  const isEnd = fact.type === 'pollEnded' || (fact.type === 'assembly' && fact.fact.type === 'tieBroken')
  if (!isEnd || !result?.kind || !result.census || result.item === undefined) return null
  const { id: poll, item, kind, answers, question, outcome = null } = result
  const { subjects: _, correction: __, ...words } = wordsIn(result)
  if (!outcome && !words.purpose) return null
  return {
    ...{ poll, item, question, kind, answers, ...words },
    repeats: result.repeats ?? null,
    ...(result.declared && { declared: result.declared }),
    carried: outcome?.carried ?? null,
    winner: outcome?.winner ?? null,
    elected: outcome?.election?.elected ?? null,
    bloc: result.bloc ?? null,
    office: result.office ?? null,
    ...lackOf(result.census, outcome),
    isAnnulled: !outcome,
    ...(!outcome && { isStopped: true }),
  }
}

/** The items whose state a vote can have changed. */
function itemsConcerned(agenda: Agenda, { item, items = [] }: Count): Item[] {
  const own = agenda.filter(({ id }) => id === item || items.includes(id))
  const below = own.flatMap(({ id }) => descendantsOf(agenda, id))
  const rivals = own
    .flatMap((one) => rivalsOf(agenda, one))
    .flatMap((one) => [one, ...descendantsOf(agenda, one.id)])
  const parent = itemOf(agenda, item)?.parent
  return agenda.filter((one) => one.id === parent || [own, below, rivals].some((list) => list.includes(one)))
}

/** A vote changes no text, and a motion's amendments together can have megabytes. */
function resultNews(item: Item): ItemNews {
  const {
    text: _text,
    original: _original,
    background: _background,
    presentWording: _present,
    ...news
  } = itemData(item)
  return news
}

function tellItems(meeting: InAssembly, changed: Changed): PartTelling[] {
  const { order, isMoved, shown } = changed
  const forDesk = deskNews(meeting.assembly, changed)
  const isSeen = isMoved || shown.length > 0
  const forAll = eventOf({ items: shown, ...(isMoved && { order }) })
  return [
    ...(isSeen ? [{ to: 'everyone', event: forAll } as const] : []),
    ...(forDesk.length > 0 ? [{ to: atDesk(meeting), event: eventOf({ items: forDesk }) }] : []),
  ]
}

function tell(meeting: InAssembly, fact: Fact): PartTelling[] {
  const { agenda } = meeting.assembly.parts
  if (fact.type === 'part' && fact.part === 'agenda') return tellItems(meeting, fact.fact)
  const count = countEndedBy(fact, meeting)
  if (count)
    return [{ to: 'everyone', event: eventOf({ items: itemsConcerned(agenda, count).map(resultNews) }) }]
  return (mayChangeDesk(fact) && agenda.length > 0) || mayChangeTerms(agenda, fact)
    ? [{ to: atDesk(meeting), event: eventOf({ items: deskItems(meeting.assembly) }) }]
    : []
}

/** The agenda: the meeting's items, their order and their states. */
export const agenda: Part<'agenda'> = {
  commands: {
    item: { for: 'secretary', read: reading(ItemFields, (fields) => ({ type: 'item', fields })) },
    items: { for: 'secretary', read: reading(ItemsFields, (fields) => ({ type: 'items', ...fields })) },
    goto: { for: 'secretary', read: reading(GotoFields, ({ item }) => ({ type: 'goto', item })) },
    task: { for: 'secretary', read: reading(TaskFields, (task) => ({ type: 'task', ...task })) },
    keepopen: { for: 'secretary', read: reading(KeepOpenFields, (kept) => ({ type: 'keepopen', ...kept })) },
    propose: {
      for: 'everybody',
      read: reading(ProposalFields, (proposal) => ({ type: 'propose', ...proposal })),
    },
    motion: { for: 'everybody', read: reading(MotionFields, (moved) => ({ type: 'motion', ...moved })) },
    amend: { for: 'everybody', read: reading(AmendFields, (moved) => ({ type: 'amend', ...moved })) },
    reword: { for: 'chair', read: reading(RewordFields, (words) => ({ type: 'reword', ...words })) },
    fall: { for: 'chair', read: reading(RemoveFields, ({ item }) => ({ type: 'fall', item })) },
    unpropose: { for: 'everybody', read: reading(RemoveFields, ({ item }) => ({ type: 'unpropose', item })) },
    removeitem: {
      for: 'secretary',
      read: reading(RemoveFields, ({ item }) => ({ type: 'removeitem', item })),
    },
    nominate: {
      for: 'everybody',
      read: reading(NominateFields, (person) => ({ type: 'nominate', ...person })),
    },
    stand: { for: 'everybody', read: reading(StandFields, (person) => ({ type: 'stand', ...person })) },
    accept: { for: 'secretary', read: reading(AcceptFields, (answer) => ({ type: 'accept', ...answer })) },
    annul: { for: 'chair', read: reading(AnnulFields, (asked) => ({ type: 'annul', ...asked })) },
  },
  decide: notingLateChanges((meeting, by, command) => {
    switch (command.type) {
      case 'item':
        return patchItem(meeting, command.fields)
      case 'items':
        return importItems(meeting, by, command)
      case 'goto':
        return go(meeting, by, command.item)
      case 'task':
      case 'keepopen': {
        const changed = meeting.state === 'open' ? followUp(meeting, by, command) : notOpen
        if (isRejection(changed)) return changed
        return become(meeting.assembly.parts.agenda, changed.agenda, changed.lines)
      }
      case 'propose':
        return propose(meeting, by, { title: command.title, text: command.text })
      case 'motion':
        if (isGuest(meeting.assembly, by.id)) return refuse('notOnRoll')
        if (meeting.state !== 'pending' || meeting.assembly.parts.details.motions?.isOver)
          return refuse('motionTooLate')
        return propose(meeting, by, {
          kind: 'motion',
          title: command.title,
          text: command.text,
          ...(command.background && { background: command.background }),
        })
      case 'unpropose':
        return unpropose(meeting, by, command.item)
      case 'amend':
        return amend(meeting, by, command)
      case 'reword':
      case 'fall': {
        const before = meeting.assembly.parts.agenda
        const asked = itemAsked(before, meeting.poll, command.item)
        const changed = meeting.state === 'open' ? settleOvertaken(before, command, asked) : notOpen
        return isRejection(changed) ? changed : become(before, changed.agenda, changed.lines)
      }
      case 'removeitem': {
        const before = meeting.assembly.parts.agenda
        return meeting.state === 'pending' ? become(before, removeItem(before, command.item)) : isFixedItem
      }
      case 'accept': {
        const changed = meeting.state === 'open' ? recordAcceptance(meeting, command) : notOpen
        if (isRejection(changed)) return changed
        return withOffices(meeting, by, changed)
      }
      case 'annul': {
        const annulled = meeting.state === 'open' ? annul(meeting, by, command) : notOpen
        if (isRejection(annulled)) return annulled
        const changed = withOffices(meeting, by, annulled)
        return isRejection(changed) ? changed : both(annulled.change, changed)
      }
      case 'nominate':
      case 'stand': {
        const changed = changeCandidates(meeting, by, command, isAtDesk(meeting, by))
        if (isRejection(changed)) return changed
        const change = withActs(
          become(meeting.assembly.parts.agenda, changed.agenda, changed.lines),
          changed.acts,
        )
        return isRejection(change)
          ? change
          : withTieEnded(meeting, command, { after: changed.agenda, change })
      }
    }
  }),
  build: (stored = []) => withResults(withoutDirectionsIn(stored)),
  pack: (items) => items,
  apply(meeting, fact) {
    const { assembly } = meeting
    const { parts } = assembly
    const count = countEndedBy(fact, meeting)
    if (count) parts.agenda = votedOn(parts.agenda, count)
    if (fact.type !== 'part' || fact.part !== 'agenda') return
    const gone = parts.agenda.map(({ id }) => id).filter((id) => !fact.fact.order.includes(id))
    if (gone.length > 0) assembly.deletedItem = Math.max(assembly.deletedItem ?? 0, ...gone)
    parts.agenda = changedBy(parts.agenda, fact.fact)
    assembly.revision = ++meeting.revision
  },
  tell,
  greet(meeting) {
    const items = meeting.assembly.parts.agenda
    const order = items.map(({ id }) => id)
    const whole = [eventOf({ items: items.map(itemData), order })]
    const desk = [...whole, eventOf({ items: deskItems(meeting.assembly) })]
    const seers = new Set(atDesk(meeting))
    return (member) => (member !== null && seers.has(member) && items.length > 0 ? desk : whole)
  },
}
