import { currentEdition, type Minutes, type MinutesFacts, type Note } from '../../minutes/facts.ts'
import { isWriteUp } from '../../minutes/versions.ts'
import { type Block, type Fact, lines, written } from './block.ts'
import { draftText } from './long.ts'
import { checkCode, versionCode } from './proof.ts'
import type { MinutesTexts, Wording } from './wording.ts'
import { signingAs } from './officers.ts'
import { allRoles, type Role } from '../../parts/office/data.ts'

/** The lines of a meeting's approval. Only one that was typed up states when it was `held`. */
function approvalIn(text: string): { code: string; grounds: string; held: string | undefined } {
  const [code = '', grounds = '', held] = text.split('\n')
  return { code, grounds, held }
}

/** What the first page says of the time after the meeting: the version, whether there are corrections, and a later wording. */
export function laterChanges({ facts, notes }: Minutes, { t, times }: Wording, withGrounds = true): Fact[] {
  const writeUps = notes.filter(isWriteUp)
  const last = writeUps.at(-1)
  const count = notes.filter(({ kind }) => kind === 'correction').length
  const changes = [
    ...(last
      ? [
          t(writeUps.some(({ restated }) => restated) ? 'edited' : 'writtenUp', {
            number: writeUps.length + 1,
            name: last.name,
            at: times.moment(last.added),
          }),
        ]
      : []),
    ...notes.flatMap(({ kind, name, text, added }) =>
      kind === 'approval' && text !== ''
        ? [
            t('approvedAt', { name, day: times.day(approvalIn(text).held ?? added) }),
            withGrounds ? approvalIn(text).grounds : '',
          ].filter(Boolean)
        : [],
    ),
    ...(count > 0 ? [t('corrected', { count })] : []),
    ...notes.flatMap(({ incident, name, added }) =>
      incident ? [t('long.supplement', { name, at: times.moment(added) })] : [],
    ),
    ...((facts.edition ?? 0) < currentEdition ? [t('wordedLater')] : []),
  ]
  return [[t(facts.long ? 'long.afterwards' : 'afterwards'), changes.join(' ')]]
}

/** A correction that was stored with a meeting's approval bears that meeting's time. */
function timeOfCorrection({ name, added }: Pick<Note, 'name' | 'added'>, notes: readonly Note[]): string {
  const approval = notes.find((one) => one.kind === 'approval' && one.name === name && one.added === added)
  return approvalIn(approval?.text ?? '').held ?? added
}

/** What was added to the minutes after the meeting. */
export const corrections = (
  { notes }: Minutes,
  { t, times }: Wording,
  shown: readonly Note[] = notes,
): Block[] =>
  shown
    .filter((note) => !isWriteUp(note) && !note.incident)
    .flatMap(({ kind, name, text, added }) =>
      kind === 'approval'
        ? lines([
            text === ''
              ? t('approved', { name, at: times.moment(added) })
              : t('approvedByMeeting', {
                  name,
                  at: times.moment(approvalIn(text).held ?? added),
                  code: approvalIn(text).code,
                }),
          ])
        : written(`${times.moment(timeOfCorrection({ name, added }, notes))}, ${name}`, text),
    )

/** The lines to sign on, below the check code that they confirm. */
export const signatures = (minutes: Minutes, t: MinutesTexts): Block[] => [
  ...lines(
    minutes.wrong.length > 0
      ? [t('invalid')]
      : minutes.hash === null
        ? [draftText(minutes.facts, t)]
        : [...checkCode(minutes, t), ...(minutes.notes.some(isWriteUp) ? versionCode(minutes, t) : [])],
  ),
  { type: 'signatures', roles: signers(minutes.facts, t) },
]

type Signer = Readonly<{ role: Role | 'inCharge'; name: string | undefined }>

/** An edit can list several holders of an office in one text, which is no name to sign over. */
function namesSeveral({ restated, attendance }: MinutesFacts, role: Role): boolean {
  const text = restated?.changes.find(({ field }) => field === role)?.value ?? ''
  return /[,;]/.test(text) && attendance.every(({ name }) => name !== text)
}

/** The roles that must sign, each with a name if it is known. Every checker and signer has a line, whatever the rules ask for. */
export function signersOf(facts: MinutesFacts): Signer[] {
  const waiting = new Map(
    allRoles.map((role) => [role, namesSeveral(facts, role) ? [] : [...signingAs(facts, role)]]),
  )
  const byRules = (facts.rules.signatures ?? ['chair', 'secretary']).map((role): Signer => ({
    role: facts.long && role === 'chair' ? 'inCharge' : role,
    name: waiting.get(role)?.shift(),
  }))
  const further = (['checker', 'signer'] as const).flatMap((role) =>
    (waiting.get(role) ?? []).map((name) => ({ role, name })),
  )
  return [...byRules, ...further]
}

const signers = (facts: MinutesFacts, t: MinutesTexts): string[] =>
  signersOf(facts).map(({ role, name }) => [t(`role.${role}`), name].filter(Boolean).join(', '))
