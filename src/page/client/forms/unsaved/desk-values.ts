// The desk's own fields have no "Save": notes, the table's decisions, and the words of a step. Each is a draft of one value.

import { joinWords } from '../../kit/drafts/changes.ts'
import type { Drafts, KeptDraft } from '../../kit/drafts/store.ts'
import type { Local } from '../../meeting/desk/phase.ts'
import type { TypedDecision } from '../../meeting/table/decision.tsx'
import type { NoteDrafts } from './note-draft.ts'

export type DeskValues = {
  notes: NoteDrafts
  'table.decisions': Readonly<Record<number, TypedDecision>>
  'table.unrecorded': readonly string[]
  desk: Local
}
export type DeskValueName = keyof DeskValues

export const decisionWords = ({ question, whole, correction }: TypedDecision): string =>
  joinWords([question, whole?.text, correction])

export const stepWords = ({ amending, dividing, wording, rewording }: Local): string =>
  joinWords([amending?.text, ...(dividing ?? []), wording, ...(rewording?.fields ?? [])])

const wordsOf: { [Name in DeskValueName]: (value: DeskValues[Name]) => readonly string[] } = {
  notes: (notes) => Object.values(notes).map((one) => (typeof one === 'string' ? one : one.text)),
  'table.decisions': (decisions) => Object.values(decisions).map(decisionWords),
  'table.unrecorded': (words) => words,
  desk: (local) => (local.isRescued ? [] : [stepWords(local)]),
}

export const isDeskValue = (name: string): name is DeskValueName => name in wordsOf

export const valueDraft = <Name extends DeskValueName>(name: Name, value: DeskValues[Name]): KeptDraft => ({
  changed: { deskValue: value },
  base: {},
  words: joinWords(wordsOf[name](value)),
})

export const valueIn = (draft: KeptDraft | null): unknown => draft?.changed['deskValue']

export const readValue = <Name extends DeskValueName>(
  drafts: Drafts,
  name: Name,
): DeskValues[Name] | undefined => valueIn(drafts.read(name)) as DeskValues[Name] | undefined

/** Whether it only says where a desk was, so that nobody would miss it. */
export const isOnlyPlace = (draft: KeptDraft): boolean => valueIn(draft) !== undefined && draft.words === ''
