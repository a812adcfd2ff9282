// The only way to what minutes say of officers.

import { isDeepStrictEqual } from 'node:util'
import type { Act } from '../../minutes/acts/data.ts'
import { isOfClass } from '../../minutes/acts/kinds.ts'
import { hasBallotPapers, isDecided } from '../../minutes/acts/of-polls.ts'
import type { MinutesFacts } from '../../minutes/facts.ts'
import type { Vote } from '../minutes/votes.ts'
import { boxesAt } from './boxes.ts'
import { actSentences, actTexts, type ActWording, doneBy, groupedBy } from './sentences.ts'
import type { Notes, NoteWording, WarningReader } from './warning.ts'

const inAll = <Note>([first = [], ...others]: Note[][]): Note[] =>
  first.filter(
    (note) =>
      others.length > 0 && others.every((theirs) => theirs.some((one) => isDeepStrictEqual(one, note))),
  )

const repeated = (sentences: readonly string[]): string[] =>
  sentences.filter((one, n) => sentences.indexOf(one) < n)

/** Such an act is done once, and bears on every later vote. */
const isLasting = ({ kind, isBeforeOpening }: Act): boolean =>
  kind === 'movedFromPhone' ||
  kind === 'movedFromOffline' ||
  (kind === 'proxyEntered' && isBeforeOpening === true)

/** The full version has these with the figures of their vote. */
const isInCount = ({ kind }: Act): boolean => kind === 'papersCounted' || kind === 'advanceReplaced'

/** The full version tells these among its incidents or circumstances, and not at each decision again. A box reads the same everywhere. */
const isToldApart = ({ incident, polls, items }: Act): boolean => incident !== undefined || !(polls ?? items)

function otherActs(acts: readonly Act[], wording: ActWording): string[] {
  const { facts, t } = wording
  const untold = acts
    .filter((act) => act.incident === undefined && !act.boxedAt && (isToldApart(act) || !act.toldAt))
    .filter((act) => (act.toldAt ?? !isOfClass(act.kind, 'irregular')) && !isInCount(act))
  const numberOf = ({ member, former, polls }: Act): number | undefined =>
    member === undefined
      ? facts.polls.find(({ id }) => id === (former ?? polls?.[0]))?.decision?.number
      : undefined
  return groupedBy(untold, (act) => String(numberOf(act))).flatMap((group) => {
    const number = numberOf(group[0])
    return actSentences(group, wording).map((text) => (number ? t('inVote', { number, text }) : text))
  })
}

function actReader(
  facts: MinutesFacts,
  acts: readonly Act[],
  { t, times, reader }: NoteWording,
): WarningReader {
  const wording = { facts, t: actTexts(t.language), times, reader: reader ?? ('full' as const) }
  const isToldHere = (act: Act): boolean => reader !== undefined || !(isInCount(act) || isToldApart(act))
  const notesAt = ({ poll }: Vote, among: readonly Act[]): Notes => ({
    sentences: actSentences(
      among.filter((act) => act.toldAt?.includes(poll.id) && isToldHere(act)),
      wording,
    ),
    warnings: boxesAt(poll, among, wording),
  })
  const ofKind = (kind: Act['kind']): Act[] => acts.filter((act) => act.kind === kind)
  return {
    at: (vote) => notesAt(vote, acts),
    atAll(votes) {
      const decided = votes.filter(({ poll }) => isDecided(poll))
      // Two acts may read alike, and still belong each to its own decision. So does a box that goes by the margin.
      const shared = acts.filter(
        ({ kind, toldAt = [], boxedAt = [] }) =>
          toldAt.length > 1 || (boxedAt.length > 1 && isOfClass(kind, 'irregular')),
      )
      const notes =
        decided.length > 1 ? decided.flatMap((vote) => [notesAt(vote, acts), notesAt(vote, shared)]) : []
      const onPaper = decided.filter(({ poll }) => hasBallotPapers(poll))
      const lasting = acts.filter(isLasting)
      const sentences = [
        ...decided.slice(0, 1).flatMap((vote) => notesAt(vote, ofKind('noneInvited')).sentences),
        ...inAll(onPaper.map((vote) => notesAt(vote, ofKind('papersCounted')).sentences)),
        ...inAll(notes.map((one) => one.sentences)),
        ...repeated(decided.flatMap((vote) => notesAt(vote, lasting).sentences)),
      ]
      return {
        sentences: [...new Set(sentences)],
        warnings: inAll(notes.map((one) => one.warnings)),
      }
    },
    divisions: () => [...new Set(actSentences(ofKind('divided'), wording))],
    otherActs: () => otherActs(acts, wording),
    doneBy: (place) =>
      doneBy(
        acts.filter(({ incident }) => incident === place),
        wording,
      ),
  }
}

/** A missing invitation gets its box back once the minutes no longer say that all were present. */
function actsInForce(facts: MinutesFacts): readonly Act[] {
  const { sealed = facts, changes = [], about = null } = facts.restated ?? {}
  const hasAbsence =
    about !== null || changes.some((one) => one.field === 'presence' && one.sealed === 'present')
  return (sealed.acts ?? []).map((act) =>
    hasAbsence && act.kind === 'noneInvited' && act.toldAt ? { kind: act.kind, boxedAt: act.toldAt } : act,
  )
}

/** It reads the facts as they were sealed, so that no edit of a title, a name or the attendance removes a note. */
export const warningReader = (facts: MinutesFacts, wording: NoteWording): WarningReader =>
  actReader(facts.restated?.sealed ?? facts, actsInForce(facts), wording)
