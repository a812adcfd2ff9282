import { useState } from 'preact/hooks'
import type { Person } from '../../../../association/data.ts'
import type { Named } from '../../../../meeting/long/data.ts'
import { joinWords } from '../../kit/drafts/changes.ts'
import type { DraftHandle, WordsOf } from '../../kit/drafts/use-draft.ts'
import { useDraft, useOwnDrafts } from '../hooks.ts'
import type { Edited } from './edited.ts'

type VoteDraft = Readonly<{
  draft: DraftHandle
  entered: Edited
  update: (change: (before: Edited) => Edited) => void
  /** Makes it the draft of the vote that the server has just made. */
  moveTo: (id: number) => void
}>

export const voteFormName = ({ id, madeAs }: Pick<Edited, 'id' | 'madeAs'>): string => `vote ${id ?? madeAs}`

const wordsOf: WordsOf<Edited> = ({ title, text, questions = [] }) => [
  title,
  ...questions.flatMap((one) => [one.terms.question, one.text]),
  text,
]

function withNomineesNamed(edited: Edited, nameOf: (member: number) => string): Edited {
  const named = (one: Named): Named => (one.member === null ? one : { ...one, name: nameOf(one.member) })
  const questions = edited.questions.map(({ nominations, ...question }) => ({
    ...question,
    nominations: nominations && { ...nominations, nominees: nominations.nominees.map(named) },
  }))
  return { ...edited, questions }
}

const asKept = ({ seen: _seen, ...edited }: Edited): Edited => withNomineesNamed(edited, () => '')

/** The state of a vote's form. `opened` counts only as it is at first, as its questions get new keys at each reading. */
export function useVoteDraft(opened: Edited, people: readonly Person[]): VoteDraft {
  const drafts = useOwnDrafts()
  const [first] = useState(opened)
  const [made, setMade] = useState<number | null>(null)
  const start = asKept({ ...first, id: made ?? first.id })
  // A vote that was just made has none of the form's defaults yet, so all fields count as changed.
  const draft = useDraft<Partial<Edited>>(drafts, voteFormName(start), made === null ? start : {}, wordsOf)
  const nominees = first.questions.flatMap(({ nominations }) => nominations?.nominees ?? [])
  const nameOf = (member: number): string =>
    (nominees.find((one) => one.member === member) ?? people.find(({ id }) => id === member))?.name ??
    `#${member}`
  const whole = (fields: Partial<Edited>): Edited => withNomineesNamed({ ...start, ...fields }, nameOf)
  // Such a draft has no base when it is restored.
  const seen = Object.fromEntries(Object.entries(draft.seen).filter(([, value]) => value !== undefined))
  return {
    draft: made === null ? draft : { ...draft, found: null },
    entered: { ...whole(draft.values), ...(first.id !== null && { seen: whole(seen) }) },
    update: (change) => draft.change((before) => asKept(change(whole(before)))),
    moveTo(id) {
      const changed = { ...draft.values, id }
      drafts.write(voteFormName({ id }), { changed, base: {}, words: joinWords(wordsOf(changed)) })
      draft.end()
      setMade(id)
    },
  }
}
